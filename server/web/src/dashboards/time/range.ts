// A time range as it stands in the URL, and what one can do with it.
import { isRelative, resolveTime, type TimeContext, type Unit } from './timetext'
import { clockText, configuredDates, dateText } from './zone'

/** Texts of the URL: relative (`now-6h`), a date, or epoch ms. */
export type RangeText = { from: string; to: string }
export type Instants = { from: number; to: number }

export function resolveRange(range: RangeText, context: TimeContext): Instants | null {
  const from = resolveTime(range.from, context)
  const to = resolveTime(range.to, context, true)
  return from === null || to === null || from >= to ? null : { from, to }
}

/** Which part of a typed range cannot be understood; null when it can. */
export function rangeProblem(range: RangeText, context: TimeContext): 'from' | 'to' | 'order' | null {
  const from = resolveTime(range.from, context)
  const to = resolveTime(range.to, context, true)
  if (from === null) return 'from'
  if (to === null) return 'to'
  return from < to ? null : 'order'
}

/** The range for an address that others open: dates become moments, which are the same in every zone. */
export function shareable({ from, to }: RangeText, context: TimeContext): RangeText {
  const fixed = (text: string, end: boolean) => (isRelative(text) ? text.replace(/\s/g, '') : String(resolveTime(text, context, end) ?? text))
  return { from: fixed(from, false), to: fixed(to, true) }
}

export const absoluteText = ({ from, to }: Instants): RangeText => ({ from: String(Math.round(from)), to: String(Math.round(to)) })

const limit = { least: 1000, most: 100 * 366 * 86_400_000 }

/** Twice as wide, same middle; never beyond now when it ended at or before now. */
export function zoomOut(range: Instants, factor = 2, now = Infinity): Instants {
  const span = Math.min(Math.max((range.to - range.from) * factor, limit.least), limit.most)
  const middle = (range.from + range.to) / 2
  const to = range.to <= now ? Math.min(middle + span / 2, Math.max(now, range.to)) : middle + span / 2
  return { from: to - span, to }
}

/** Moves by half its width, as the arrow chords do; stops at now. */
export function shift(range: Instants, direction: -1 | 1, now: number): Instants {
  const step = (range.to - range.from) / 2 * direction
  const over = direction > 0 && range.to <= now ? Math.max(0, range.to + step - now) : 0
  return { from: range.from + step - over, to: range.to + step - over }
}

/** The range between two points of a chart in either order, at least a second wide. */
export function between(a: number, b: number): Instants {
  const from = Math.min(a, b)
  return { from, to: Math.max(a, b, from + limit.least) }
}

/** `{n: 6, unit: 'h'}` of `now-6h … now`; null when the range is of another form. */
export function lastSpan(range: RangeText): { n: number; unit: Unit } | null {
  const match = /^now\s*-\s*(\d+)\s*([smhdwMQy])$/.exec(range.from.trim())
  return match?.[2] && range.to.trim() === 'now' ? { n: Number(match[1]), unit: match[2] as Unit } : null
}

/** `11:05 – 12:05` today, else with as much of the dates as it takes. */
export function instantsText(range: Instants, zone: string, now: number): string {
  const configured = [range.from, range.to].map((at) => configuredDates.text?.('fullDate', at, zone))
  if (configured[0]) return configured.join(' – ')
  const [first, last, today] = [dateText(range.from, zone), dateText(range.to, zone), dateText(now, zone)]
  const precision = range.to - range.from < 120_000 ? 'second' : 'minute'
  const [from, to] = [clockText(range.from, zone, precision), clockText(range.to, zone, precision)]
  if (first === last) return first === today ? `${from} – ${to}` : `${first} ${from} – ${to}`
  const wholeDays = clockText(range.from, zone, 'ms') === '00:00:00.000' && clockText(range.to, zone, 'ms') === '23:59:59.999'
  return wholeDays ? `${first} – ${last}` : `${first} ${from} – ${last} ${to}`
}
