// Display names, overrides, value mappings and thresholds.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { queriesReturning, useNode } from './kit.mjs'
import { minutesAgo, numbers, statsOfGrafana, statsOfNode, strings, tableOfGrafana, tableOfNode } from './panels.mjs'

const { preview } = useNode()
const steps = (...pairs) => [{ color: 'blue', value: null }, ...pairs.map(([color, value]) => ({ color, value }))]
const rule = (id, options, set) => ({
  matcher: { id, options },
  properties: Object.entries(set).map(([key, value]) => ({ id: key, value })),
})
const series = (refId, name, field) => ({ refId, name, fields: [minutesAgo(1, 0), field] })

async function compareTable(defaults, overrides, fields) {
  const base = { thresholds: { mode: 'absolute', steps: steps(['red', 5]) }, custom: { cellOptions: { type: 'color-text' } } }
  const [fieldConfig, frames] = [{ defaults: { ...base, ...defaults }, overrides }, [{ refId: 'A', fields }]]
  const { view } = await preview({ type: 'table', fieldConfig, ...queriesReturning(frames) })
  assert.deepEqual(tableOfNode(view), tableOfGrafana(fieldConfig, frames), JSON.stringify({ defaults, overrides }))
}

async function compareStats(reduceOptions, overrides, frames) {
  const fieldConfig = { defaults: {}, overrides }
  const { view } = await preview({ type: 'stat', options: { reduceOptions }, fieldConfig, ...queriesReturning(frames) })
  assert.deepEqual(
    statsOfNode(view),
    statsOfGrafana(reduceOptions, fieldConfig, frames),
    JSON.stringify({ reduceOptions, overrides, frames }),
  )
}

test('series are named by frame, field and labels', async () => {
  const labelPairs = [[], [{}, {}], [{ room: 'a' }, { room: 'b' }], [{ room: 'a' }, { floor: '1' }], [{ room: '' }, { room: 'b' }]]
  for (const names of [[], ['hall', 'hall'], ['hall', 'attic'], ['hall']])
    for (const labels of labelPairs)
      for (const name of ['Value', 'heat'])
        await compareStats(
          { calcs: ['last'] },
          [],
          [0, 1].map((i) => series('AB'[i], names[i], numbers(name, [1, 2], { labels: labels[i] }))),
        )
})

test('fields with equal names are numbered unless they were given a name', () =>
  compareTable(
    {},
    [],
    [numbers('n', [1], { config: { displayName: 'n' } }), numbers('n', [2]), numbers('n', [3], { labels: { a: 'x' } }), numbers('n', [4])],
  ))

test('every matcher finds the same fields', async () => {
  const fields = [
    { ...minutesAgo(9, 0), name: 'seen' },
    numbers('disk_free', [1, 2], { labels: { __name__: 'disk_free' }, config: { displayNameFromDS: 'free (sda)' } }),
    numbers('used_disk', [0, 0]),
    numbers('spare', [null, null]),
  ]
  const matchers = [
    ...['free (sda)', 'disk_free', 'Value', 'Time', 'Spare'].map((name) => ['byName', name]),
    ...['free|disk', 'used', '/used/', '/SPARE/i', '.*\\(sda\\)', ''].map((pattern) => ['byRegexp', pattern]),
    ...['include', 'exclude'].map((mode) => ['byNames', { mode, names: ['spare', 'disk_free'] }]),
    ['byRegexpOrNames', { pattern: '/^used/', names: ['disk_free'] }],
    ...['number', 'time', 'string'].map((type) => ['byType', type]),
    ...['A', 'B'].map((refId) => ['byFrameRefID', refId]),
    ...['eq', 'neq', 'gt', 'gte', 'lt', 'lte'].map((op) => ['byValue', { reducer: 'min', op, value: 1 }]),
    ...['allIsNull', 'allIsZero'].map((reducer) => ['byValue', { reducer }]),
  ]
  for (const [id, options] of matchers) await compareTable({}, [rule(id, options, { displayName: 'found' })], fields)
  await compareTable(
    {},
    [{ ...rule('byType', 'number', { unit: 'percent' }), matcher: { id: 'byType', options: 'number', scope: 'nested' } }],
    fields,
  )
})

const MIXED = [
  numbers('number', [0, 1, 7.25, -3, null, NaN]),
  strings('string', ['1', '7 days', 'true', '', null, 'idle']),
  { name: 'boolean', type: 'boolean', values: [true, false, true, false, true, false] },
]

test('values are shown by their type, unit and decimals', async () => {
  for (const defaults of [{}, { noValue: 'none' }, { unit: 'bytes', decimals: 1 }, { unit: 'string' }, { unit: 'bool_on_off' }])
    await compareTable(defaults, [], MIXED)
})

test('the first matching value mapping applies, and those of an override come first', async () => {
  const result = { text: 'mapped', color: 'purple' }
  const values = { type: 'value', options: { 0: { text: '' }, 1: { text: 'one' }, idle: { color: 'yellow' }, false: { text: 'off' } } }
  const others = [
    ...['null', 'nan', 'null+nan', 'true', 'false', 'empty'].map((match) => ({ type: 'special', options: { match, result } })),
    ...[
      [1, 7],
      [null, 0],
      [7, null],
    ].map(([from, to]) => ({ type: 'range', options: { from, to, result } })),
    { type: 'regex', options: { pattern: '(\\d) (.*)', result: { text: '$2: $1' } } },
  ]
  for (const mapping of others) {
    await compareTable({ mappings: [values, mapping], noValue: 'none' }, [], MIXED)
    await compareTable({ mappings: [values] }, [rule('byRegexp', '/.*/', { mappings: [mapping] })], MIXED)
  }
  await compareTable({ mappings: [values] }, [rule('byName', 'number', { mappings: null })], MIXED)
})

test('thresholds are applied in their stored order', async () => {
  const fields = [numbers('low', [-5, 0, 20, 40, 60]), numbers('high', [70, 100, 150, 300, 300]), numbers('flat', [9, 9, 9, 9, 9])]
  const lists = [
    steps(['orange', 20], ['red', 60]),
    steps(['orange', 60], ['red', 20]),
    steps(['orange', 20], ['red', undefined], ['purple', 100]),
    steps(['orange', 20], ['red', null]),
    steps(['orange', null], ['red', 120]),
  ]
  for (const list of lists)
    for (const mode of ['absolute', 'percentage'])
      for (const limits of [{}, { min: 0, max: 200 }, { min: 200, max: 0 }, { max: 100 }, { fieldMinMax: true }])
        await compareTable({ thresholds: { mode, steps: list }, ...limits }, [], fields)
})

test('a stat chooses the same values', async () => {
  const flags = { name: 'on', type: 'boolean', values: [true, false] }
  const table = { refId: 'A', fields: [strings('city', ['Oslo', null]), numbers('rain', [3, null]), numbers('sun', [8, 9]), flags] }
  const choices = [
    { calcs: [] },
    { limit: 1 },
    { calcs: ['max', 'min'] },
    { values: true },
    { values: true, limit: 3 },
    { fields: '/.*/' },
    { fields: 'city' },
  ]
  for (const choice of choices) await compareStats({ calcs: ['lastNotNull'], ...choice }, [], [table])
  const renamed = { refId: 'A', fields: [table.fields[0], numbers('rain', [3, 4], { config: { displayName: 'Rain' } })] }
  await compareStats({ calcs: [], values: true }, [], [renamed])
  const frames = ['a', 'b'].map((room) => series('A', room, numbers('heat', [1, 2])))
  await compareStats({ calcs: [], values: true }, [], frames)
})
