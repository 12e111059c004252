// The time range of a dashboard, compared with dateTimeParse() of @grafana/data.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { data } from './grafana.mjs'
import { useNode } from './kit.mjs'

const node = useNode()

function endsInGrafana(context, { text, now, zone, weekStart, fiscalStart }) {
  data.setWeekStart(weekStart)
  const clock = context.mock.method(Date, 'now', () => Date.parse(now))
  const ends = [false, true].map((roundUp) => data.dateTimeParse(text, { roundUp, timeZone: zone, fiscalYearStartMonth: fiscalStart }))
  clock.mock.restore()
  return ends.map((end) => end.toISOString())
}

test('the vectors that server and browser share match Grafana', (context) => {
  const { math } = JSON.parse(readFileSync(new URL('../vectors/times.json', import.meta.url), 'utf8'))
  assert.ok(math.length > 0)
  for (const one of math) assert.deepEqual([one.from, one.to], endsInGrafana(context, one), JSON.stringify(one))
})

const CALENDARS = [
  { now: '2023-12-31T23:59:30Z', zone: 'utc', weekStart: 'monday', fiscalStart: 0 },
  { now: '2025-03-30T10:15:00Z', zone: 'Europe/London', weekStart: 'sunday', fiscalStart: 3 },
  { now: '2025-11-02T20:00:00Z', zone: 'US/Pacific', weekStart: 'saturday', fiscalStart: 9 },
  { now: '2025-05-31T14:45:00Z', zone: 'Australia/Adelaide', weekStart: 'monday', fiscalStart: 6 },
]
const UNITS = ['s', 'm', 'h', 'd', 'w', 'M', 'Q', 'y']
const TEXTS = [
  ...UNITS.flatMap((unit) => [`now-3${unit}`, `now/${unit}`, `now+1${unit}/${unit}`]),
  'now/fQ',
  'now/fy',
  'now-2Q/fQ',
  'now-1w/w+2d+9h',
  '2025-07-04 18:05:00',
]

for (const calendar of CALENDARS)
  test(`date math in ${calendar.zone}`, async (context) => {
    const dashboard = { timezone: calendar.zone, weekStart: calendar.weekStart, fiscalYearStartMonth: calendar.fiscalStart }
    for (const text of TEXTS) {
      const request = { from: text, to: text, reuse: true, now: Date.parse(calendar.now) }
      const { range } = await node.preview({ type: 'text' }, { request, dashboard })
      const ends = [range.from, range.to].map((end) => new Date(end).toISOString())
      assert.deepEqual(ends, endsInGrafana(context, { ...calendar, text }), text)
    }
  })
