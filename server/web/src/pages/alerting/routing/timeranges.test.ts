import { expect, it } from 'vitest'
import { parseTimes, splitAtMidnight } from './timeranges'

const DAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday']
const clock = (hour: number) => `${String(hour % 24).padStart(2, '0')}:00`
function covers(range: string, day: number) {
  const [first = 0, last = first] = range.split(':').map((name) => DAYS.indexOf(name))
  return (day - first + 7) % 7 <= (last - first + 7) % 7
}
const WEEK = Array.from({ length: 168 }, (_, hour) => hour)

it.each(['saturday', 'sunday', 'monday:friday', 'thursday:saturday', 'friday:monday'])(
  'mutes the hours that follow a start on %s',
  (range) => {
    for (const [start, length] of [
      [22, 8],
      [9, 8],
      [18, 6],
      [7, 24],
      [0, 24],
    ] as const) {
      const stored = splitAtMidnight([{ weekdays: [range], times: parseTimes(`${clock(start)}-${clock(start + length)}`) }])!
      const isMuted = (hour: number) =>
        stored.some(
          ({ weekdays, times }) =>
            weekdays!.some((one) => covers(one, Math.floor(hour / 24))) &&
            times!.some((one) => one.start_time <= clock(hour) && clock(hour) < one.end_time),
        )
      const isMeant = (hour: number) => DAYS.some((_, day) => covers(range, day) && (hour + 168 - day * 24 - start) % 168 < length)
      expect(WEEK.filter(isMuted)).toEqual(WEEK.filter(isMeant))
    }
  },
)

it.each([{ days_of_month: ['-1'] }, { months: ['may'] }, { years: ['2030'] }])('refuses a night on %j', (days) => {
  expect(splitAtMidnight([{ ...days, times: parseTimes('22:00-06:00') }])).toBeUndefined()
})
