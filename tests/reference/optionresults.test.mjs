// Exact results of options. The colour schemes and date patterns are compared with Grafana's libraries; the rest follows its source.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { it } from 'node:test'
import { rgb } from 'd3-color'
import * as chromatic from 'd3-scale-chromatic'
import schemes from '../../resources/data/colourschemes.json' with { type: 'json' }
import { runnerImport } from '../../server/web/node_modules/vite/dist/node/index.js'
import { data } from './grafana.mjs'
import { queriesReturning, TO, useNode } from './kit.mjs'
import { minutesAgo, numbers, seededRandom, strings } from './panels.mjs'

const node = useNode()
const viewOf = async (type, fields, options, defaults) =>
  (await node.preview({ type, options, fieldConfig: { defaults }, ...queriesReturning([{ refId: 'A', fields }]) })).view
const RANGE = { min: -100, max: 100, thresholds: { steps: [{ color: 'green' }, { color: 'red', value: 0 }] } }
const gaugeOf = async (value, options) =>
  (await viewOf('gauge', [minutesAgo(2, 1), numbers('a', [0, value])], options, RANGE)).stats.items[0]

it('samples each heatmap scheme evenly', () => {
  for (const [name, { stops }] of Object.entries(schemes)) {
    const interpolate = chromatic[`interpolate${name}`] ?? chromatic[`interpolate${name}Default`]
    assert.equal(
      stops,
      Array.from({ length: 21 }, (_, i) =>
        rgb(interpolate(i / 20))
          .formatHex()
          .slice(1),
      ).join(''),
    )
  }
})

it("draws a gauge's bar between the neutral value and its own", async () => {
  assert.deepEqual((await gaugeOf(-50, { neutral: 0 })).arcs.at(-1), { from: 0.25, to: 0.5, colour: 'green' })
  assert.deepEqual((await gaugeOf(500, { neutral: 0 })).arcs.at(-1), { from: 0.5, to: 1, colour: 'red' })
})

it('lights each segment in the colour of its start', async () => {
  assert.deepEqual(
    (await gaugeOf(10, { segmentCount: 4 })).arcs.map((arc) => arc.colour),
    ['green', 'green', 'red', undefined],
  )
})

it('gives a sparkline only to gauges of Grafana 13', async () => {
  assert.deepEqual(
    [(await gaugeOf(1, {})).spark, (await gaugeOf(1, { shape: 'gauge' })).spark.values.filter((value) => value !== null)],
    [undefined, [0, 1]],
  )
})

for (const [custom, expected] of [
  [{}, '50-45 40-35 10-0'],
  [{ spanNulls: true }, '50-0'],
  [{ spanNulls: 15 * 60_000 }, '50-35 10-0'],
  [{ insertNulls: 2 * 60_000 }, '50-48 40-38 10-8'],
]) {
  it(`ends the states of a timeline with ${JSON.stringify(custom)}`, async () => {
    const { spans } = await viewOf(
      'state-timeline',
      [minutesAgo(50, 45, 40, 35, 10), strings('a', ['up', null, 'up', null, 'up'])],
      {},
      { custom },
    )
    assert.equal(spans.rows[0].spans.map(({ from, to }) => `${(TO - from) / 60_000}-${(TO - to) / 60_000}`).join(' '), expected)
  })
}

it('writes date patterns as Grafana does, in the browser and on the server', async () => {
  const { patternText } = (await runnerImport(join(import.meta.dirname, '../../server/web/src/dashboards/time/pattern.ts'))).module
  const format = '[at] YYYY YY Q MMMM MMM MM Mo DDDD DDD DD Do dddd ddd dd d E GGGG WW gggg w HH h kk mm s SSS S A a Z ZZ X x'
  const random = seededRandom(1)
  const times = Array.from({ length: 200 }, (_, i) => Date.UTC(2000 + (i % 30), 11, 25) + Math.floor(random() * (i % 2 ? 1e9 : 3e10)))
  for (const timeZone of ['Europe/Berlin', 'America/St_Johns']) {
    const expected = times.map((at) => data.dateTimeFormat(at, { format, timeZone }))
    const panel = {
      type: 'table',
      fieldConfig: { defaults: { unit: `time:${format}` } },
      ...queriesReturning([{ refId: 'A', fields: [numbers('a', times)] }]),
    }
    assert.deepEqual(
      times.map((at) => patternText(at, timeZone, format)),
      expected,
    )
    assert.deepEqual(
      (await node.preview(panel, { dashboard: { timezone: timeZone } })).view.table.rows.map(([cell]) => cell.t),
      expected,
    )
  }
})
