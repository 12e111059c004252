// Times of day in mute timings. The server, like Alertmanager, accepts no range over midnight.
import type { TimeInterval } from '../../../api/alertrouting'

export type Times = NonNullable<TimeInterval['times']>

const WEEKDAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday']

export function parseTimes(text: string): Times | undefined {
  const times: Times = []
  for (const part of text.split(',').filter((one) => one.trim())) {
    const [from, to] =
      /^\s*(\d\d?:\d\d)\s*[-–]\s*(\d\d?:\d\d)\s*$/
        .exec(part)
        ?.slice(1)
        .map((time) => time.padStart(5, '0')) ?? []
    if (!from || !to) return undefined
    times.push({ start_time: from, end_time: to === '00:00' ? '24:00' : to })
  }
  return times
}

/** An invalid range is kept, so that the server can explain it. */
function daysAfter(range: string): string[] {
  const [first = -1, last = first] = range.split(':').map((name) => WEEKDAYS.indexOf(name.trim().toLowerCase()))
  return first < 0 || last < 0 ? [range] : [...WEEKDAYS, ...WEEKDAYS].slice(first + 1, last + (last < first ? 9 : 2))
}

const crossesMidnight = (one: Times[number]): boolean => one.end_time <= one.start_time

/** Gives the part after midnight to the next day. Undefined if an interval cannot express that day. */
export function splitAtMidnight(intervals: TimeInterval[]): TimeInterval[] | undefined {
  const split: TimeInterval[] = []
  for (const interval of intervals) {
    const { times = [], weekdays = [], days_of_month: days, months, years } = interval
    const mornings = times.filter(crossesMidnight).map((one) => ({ start_time: '00:00', end_time: one.end_time }))
    const rest = times.map((one) => ({ start_time: one.start_time, end_time: crossesMidnight(one) ? '24:00' : one.end_time }))
    if (mornings.length === 0) split.push(interval)
    else if (days?.length || months?.length || years?.length) return undefined
    else if (weekdays.length === 0) split.push({ ...interval, times: [...rest, ...mornings] })
    else split.push({ ...interval, times: rest }, { ...interval, times: mornings, weekdays: weekdays.flatMap(daysAfter) })
  }
  return split
}
