import assert from 'node:assert/strict'
import { test } from 'node:test'
import { data } from './grafana.mjs'
import { FROM, queriesReturning, TO, useNode } from './kit.mjs'
import { minutesAgo, numbers, seededRandom, statsOfGrafana, statsOfNode } from './panels.mjs'

const { preview } = useNode()
const random = seededRandom(11)
const noise = (odd) => Array.from({ length: 40 }, (_, row) => (odd !== undefined && row % 7 === 3 ? odd : Math.floor(random() * 500) / 4))
const COLUMNS = {
  noise: noise(),
  'noise with nulls': noise(null),
  'noise with NaN': noise(NaN),
  single: [12],
  zeros: [0, null, 0],
  'below zero': [-8, -3, -1],
  'rising from zero': [0, 2, 2, 9],
  'nulls around': [null, 5, 6, null],
  nulls: [null, null, null],
  NaN: [NaN],
  infinity: [3, Infinity],
}

/** Intentional differences: see docs/reference/grafana-compatibility.md. */
function differsOnPurpose(reducer, values) {
  const present = values.filter((value) => value !== null && !Number.isNaN(value))
  if (reducer === 'delta') return present.some((value, row) => value < present[row - 1])
  if (reducer === 'logmin') return !present.some((value) => value > 0 && value < Infinity)
  return /^(p\d+|median)$/.test(reducer) && present.length > 0 && values.includes(NaN)
}

for (const [name, values] of Object.entries(COLUMNS))
  test(`every reducer returns Grafana's value for ${name}`, async () => {
    const calcs = data.fieldReducers.list().flatMap(({ id }) => (differsOnPurpose(id, values) ? [] : [id]))
    const [frames, fieldConfig] = [[{ refId: 'A', fields: [numbers('n', values)] }], { defaults: { decimals: 5 } }]
    const { view } = await preview({ type: 'stat', options: { reduceOptions: { calcs } }, fieldConfig, ...queriesReturning(frames) })
    const byReducer = (stats) => Object.fromEntries(stats.map(([, text], i) => [calcs[i], text]))
    assert.deepEqual(byReducer(statsOfNode(view)), byReducer(calcs.flatMap((id) => statsOfGrafana({ calcs: [id] }, fieldConfig, frames))))
  })

for (const [name, before] of Object.entries({ ended: [60, 50, 40], 'started late': [20, 10, 0], 'has a gap': [60, 30, 0] }))
  test(`the legend of a series that ${name} counts its missing points`, async () => {
    const calcs = ['first', 'last', 'lastNotNull', 'countAll']
    const frame = {
      refId: 'A',
      fields: [{ ...minutesAgo(...before), config: { interval: 600_000 } }, numbers('n', [1, 2, 3], { config: {} })],
    }
    const { view } = await preview({ type: 'timeseries', options: { legend: { calcs } }, ...queriesReturning([frame]) })
    const filled = data.applyNullInsertThreshold({ frame: data.createDataFrame(frame), refFieldPseudoMin: FROM, refFieldPseudoMax: TO })
    const reduced = data.reduceField({ field: filled.fields[1], reducers: calcs })
    assert.deepEqual(
      view.timeseries.series[0].legend,
      calcs.map((id) => String(reduced[id] ?? '')),
    )
  })
