// Calendar days as strings such as `2026-11-24`. They have no time zone and sort lexicographically.
import { addTime } from './timetext'
import { dateText } from './zone'

const DAY_MS = 86_400_000

export const dateOf = (day: string): Date => new Date(`${day}T00:00Z`)
export const addDays = (day: string, days: number): string => new Date(dateOf(day).getTime() + days * DAY_MS).toISOString().slice(0, 10)

/** The day is clamped to the last day of a shorter month. */
export const addMonths = (day: string, months: number): string => dateText(addTime(dateOf(day).getTime(), months, 'M', 'UTC'), 'UTC')

/** `weekStart`: 0 is Sunday. */
export const startOfWeek = (day: string, weekStart: number): string => addDays(day, -((dateOf(day).getUTCDay() - weekStart + 7) % 7))

/** Always returns six weeks, so that the calendar's height is constant. */
export function weeksAround(day: string, weekStart: number): string[][] {
  const first = startOfWeek(`${day.slice(0, 8)}01`, weekStart)
  return Array.from({ length: 6 }, (_, week) => Array.from({ length: 7 }, (__, weekday) => addDays(first, week * 7 + weekday)))
}

/** The day that a key moves the focus to, as in the date picker of the ARIA Authoring Practices. */
export function dayAfterKey(day: string, { key, shiftKey }: { key: string; shiftKey: boolean }, weekStart: number): string | undefined {
  const days = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -7, ArrowDown: 7 }[key]
  if (days) return addDays(day, days)
  const months = { PageUp: -1, PageDown: 1 }[key]
  if (months) return addMonths(day, shiftKey ? months * 12 : months)
  const weekday = { Home: 0, End: 6 }[key]
  return weekday === undefined ? undefined : addDays(startOfWeek(day, weekStart), weekday)
}
