// The transformations of `@grafana/data`: names, refIds and values of every frame that they return.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { data } from './grafana.mjs'
import { queriesReturning, useNode } from './kit.mjs'
import { minutesAgo, numbers, strings, transformedByGrafana } from './panels.mjs'

const { preview } = useNode()
const frame = (refId, ...fields) => ({ refId, fields })
const legend = (name, labels) => ({ labels, config: { displayNameFromDS: name } })
const instant = (refId, pods, values, ...more) =>
  frame(refId, minutesAgo(...pods.map(() => 0)), strings('pod', pods), ...more, numbers(`Value #${refId}`, values))
const many = Array.from({ length: 300 }, (_, i) => i)

const INPUTS = {
  shop: [
    frame(
      'A',
      minutesAgo(4, 3, 2, 1, 0),
      strings('item', ['pear', 'Fig', 'élan', 'fig10', 'Fig']),
      strings('till', ['north', 'south', 'north', 'north', 'south']),
      numbers('sold', [4, 0, 7.5, 12, 3]),
      numbers('kept', [2, 8, 1, 6, 6]),
    ),
  ],
  holes: [
    frame(
      'A',
      minutesAgo(4, 3, 2, 1, 0),
      strings('item', ['pear', null, '', '9', 'pear']),
      strings('till', ['north', 'south', 'north', 'north', 'south']),
      numbers('sold', [4, null, -2, 0, 3]),
      numbers('kept', [null, null, 1, 6, 0]),
    ),
  ],
  pods: [
    instant('A', ['x', 'y', 'z'], [1, 2, 3], strings('ns', ['p', 'q', 'p'])),
    instant('B', ['w', 'z', 'x'], [4, 5, 6], strings('ns', ['p', 'p', 'p'])),
  ],
  'equal repeated keys': [instant('A', ['x', 'x', 'y'], [99, 2, 3]), instant('B', ['x', 'x', 'y'], [4, 5, 6])],
  'other repeated keys': [instant('A', ['y', 'x', 'y'], [1, 2, 3]), instant('B', ['y', 'y', 'w'], [4, 5, 6]), instant('C', ['w'], [7])],
  'numbers as keys': [instant('A', ['10', '9'], [1, 2]), instant('B', ['9', '2'], [4, 5])],
  'an empty query': [instant('A', ['y', 'x'], [1, 2]), frame('B')],
  labelled: ['a', 'b'].map((dc, i) => frame('A', minutesAgo(2, 1, 0), numbers('Value', [1 + i, 5, 9 * i], { labels: { dc, job: 'db' } }))),
  gaps: [
    frame('A', minutesAgo(5, 4, 3, 2, 1), numbers('Value', [1, 2, 3, NaN, 5], legend('sold', { dc: 'a' }))),
    frame('B', minutesAgo(5, 3, 2, 0), numbers('Value', [10, 20, 40, null], legend('kept', { dc: 'b' }))),
  ],
  'named frames': [
    { ...frame('A', minutesAgo(1, 0), numbers('Value', [1, 2])), name: 'sold' },
    { ...frame('B', minutesAgo(1, 0), numbers('mean', [3, 4])), name: 'kept' },
  ],
  'many rows of one time': [
    frame('A', minutesAgo(...many.map(() => 0)), numbers('id', many), numbers('a', many)),
    frame('B', minutesAgo(0), numbers('id', [299]), numbers('b', [1])),
    frame('C', { ...minutesAgo(), values: [] }),
  ],
}
const TABLES = ['shop', 'holes']
const KEYED = ['pods', 'equal repeated keys', 'other repeated keys', 'numbers as keys', 'an empty query']
const SERIES = ['labelled', 'gaps', 'named frames']
const ALL = [...TABLES, ...KEYED, ...SERIES]

const key = { operation: 'groupby', aggregations: [] }
const aggregate = (...aggregations) => ({ operation: 'aggregate', aggregations })
const condition = (fieldName, id, options = {}) => ({ fieldName, config: { id, options } })
const CONDITIONS = [
  ...['greater', 'greaterOrEqual', 'lower', 'lowerOrEqual', 'equal', 'notEqual'].flatMap((id) =>
    [0, '3', ''].map((value) => condition('sold', id, { value })),
  ),
  ...['equal', 'substring', 'notSubstring', 'regex'].flatMap((id) => ['Fig', 'É', ''].map((value) => condition('item', id, { value }))),
  condition('sold', 'between', { from: -1, to: '4' }),
  condition('kept', 'isNull'),
  condition('kept', 'isNotNull'),
]
const binary = (left, operator, right, more) => ({ mode: 'binary', binary: { left, operator, right }, ...more })
const everyNumber = { matcher: { id: 'byType', options: 'number' } }

/** By transformation: inputs, and the options that are tried on each. */
const CASES = {
  merge: [[[...ALL, 'many rows of one time'], {}]],
  joinByField: [
    [KEYED, {}, { byField: 'pod' }, { byField: 'pod', mode: 'inner' }, { byField: 'ns' }, { byField: 'none' }],
    [KEYED.filter((name) => name !== 'numbers as keys'), { byField: 'pod', mode: 'outerTabular' }],
    [SERIES, {}, { mode: 'inner' }],
  ],
  concatenate: [[ALL, {}, { frameNameMode: 'label' }, { frameNameMode: 'drop' }]],
  ensureColumns: [[ALL, {}]],
  organize: [
    [ALL, { excludeByName: { Time: true, pod: false }, indexByName: { kept: 0, pod: 1 }, renameByName: { sold: 'Sold', 'Value #B': 'b' } }],
    [TABLES, { includeByName: { item: true, kept: true } }, { orderByMode: 'auto', orderBy: [{ type: 'name', desc: true }] }],
  ],
  filterFieldsByName: [
    [
      ALL,
      { include: { names: ['Value', 'item', 'pod'] } },
      { exclude: { pattern: 'Val|ill' } },
      { byVariable: true, include: { variable: '{sold,pod}' } },
    ],
  ],
  filterByRefId: [[['other repeated keys'], { include: 'B|C' }, { include: '.' }, { exclude: '/[AB]/' }]],
  renameByRegex: [[ALL, {}, { regex: '(.*) #(.*)', renamePattern: '$2 $1' }, { regex: '/l/g', renamePattern: 'L' }]],
  sortBy: [[TABLES, ...['item', 'sold', 'kept', 'none'].flatMap((field) => [false, true].map((desc) => ({ sort: [{ field, desc }] })))]],
  limit: [[['shop'], {}, { limitField: '2' }, { limitField: -3 }, { limitField: 0 }]],
  filterByValue: [
    [TABLES, ...CONDITIONS.map((one) => ({ filters: [one] }))],
    [
      TABLES,
      ...['any', 'all'].flatMap((match) =>
        ['include', 'exclude'].map((type) => ({ type, match, filters: [CONDITIONS[0], CONDITIONS.at(-1)] })),
      ),
    ],
    [['pods'], { filters: [condition('Value #B', 'greater', { value: 4 })] }],
  ],
  groupBy: [
    [
      TABLES,
      { fields: { item: key, sold: aggregate('sum', 'mean', 'count'), till: aggregate('last', 'distinctCount'), Time: aggregate('max') } },
    ],
    [TABLES, { fields: { till: { ...key, aggregations: ['count'] } } }, { fields: { sold: aggregate('sum') } }, { fields: { none: key } }],
    [KEYED, { fields: { pod: key, 'Value #A': aggregate('max') } }],
    [SERIES, { fields: { Time: key, Value: aggregate('sum') } }],
  ],
  reduce: [
    [
      SERIES,
      {},
      { reducers: ['last', 'avg', 'count'] },
      { reducers: ['sum'], labelsToFields: true },
      { reducers: ['max'], includeTimeField: true },
    ],
    [TABLES, { reducers: ['min', 'sum'] }],
    [ALL, { mode: 'reduceFields', reducers: ['first', 'max'] }, { mode: 'reduceFields', reducers: ['last'], includeTimeField: true }],
  ],
  labelsToFields: [
    [SERIES, {}, { valueLabel: 'dc' }, { valueLabel: 'dc', keepLabels: ['job'] }, { mode: 'rows' }, { mode: 'rows', keepLabels: ['job'] }],
  ],
  seriesToRows: [[ALL, {}]],
  calculateField: [
    [
      [...TABLES, ...SERIES],
      ...[...'+-*/'].map((operator) => binary('sold', operator, 'kept')),
      binary('sold', '/', '4', { replaceFields: true, alias: 'part' }),
    ],
    [[...TABLES, ...SERIES], binary(everyNumber, '*', { fixed: '8' }), binary(everyNumber, '-', { fixed: '1' }, { replaceFields: true })],
    [
      [...TABLES, ...SERIES],
      {},
      ...['mean', 'count', 'lastNotNull', 'range'].map((reducer) => ({ reduce: { reducer }, replaceFields: true })),
    ],
    [
      ['shop'],
      binary('item', '+', 'till'),
      { reduce: { reducer: 'firstNotNull', include: ['item', 'till'] } },
      { mode: 'index', replaceFields: true },
    ],
    [
      [...TABLES, 'gaps'],
      ...['abs', 'ln', 'ceil', 'percent'].map((operator) => ({ mode: 'unary', unary: { operator, fieldName: 'sold' } })),
    ],
    [[...TABLES, 'gaps'], ...[{}, { field: 'kept', reducer: 'mean' }].map((cumulative) => ({ mode: 'cumulativeFunctions', cumulative }))],
    [
      ['shop'],
      ...['mean', 'variance'].flatMap((reducer) =>
        ['trailing', 'centered'].map((windowAlignment) => ({
          mode: 'windowFunctions',
          window: { reducer, windowAlignment, windowSize: 0.7 },
        })),
      ),
    ],
    [['equal repeated keys'], binary('Value #A', '/', 'Value #B')],
  ],
  convertFieldType: [
    [
      TABLES,
      ...[
        ['item', 'number'],
        ['sold', 'string'],
        ['sold', 'boolean'],
        ['Time', 'number'],
      ].map(([targetField, destinationType]) => ({ conversions: [{ targetField, destinationType }] })),
    ],
    [['shop'], { conversions: [{ targetField: 'Time', destinationType: 'string', dateFormat: 'HH:mm Z', timezone: 'Asia/Kolkata' }] }],
  ],
  formatTime: [
    [['shop'], ...['utc', 'US/Pacific'].map((timezone) => ({ timeField: 'Time', outputFormat: 'ddd [week] W, h:mm a', timezone }))],
  ],
  formatString: [[TABLES, ...['Upper', 'Sentence', 'Snake'].map((kind) => ({ stringField: 'item', outputFormat: `${kind} Case` }))]],
  groupingToMatrix: [
    [TABLES, ...['null', 'zero'].map((emptyValue) => ({ rowField: 'item', columnField: 'till', valueField: 'sold', emptyValue }))],
  ],
  transpose: [[[...TABLES, 'pods', 'labelled'], {}, { firstFieldName: 'of', restFieldsName: 'at', emptyValue: 'null' }]],
  histogram: [[[...TABLES, 'gaps'], {}, { bucketSize: 2.5 }, { bucketSize: '4', bucketOffset: 1, combine: true }]],
}

const step = (id, options = {}, filter = undefined) => ({ id, options, filter })
const joinByPod = step('joinByField', { byField: 'pod' })
const CHAINS = {
  'a renamed field is not numbered again': ['pods', joinByPod, step('renameByRegex', { regex: '(.*) 1', renamePattern: '$1' })],
  'a field keeps its number after its twin is removed': [
    'pods',
    joinByPod,
    step('filterFieldsByName', { exclude: { names: ['ns 1'] } }),
    step('organize', { renameByName: { 'ns 2': 'Namespace' } }),
  ],
  'a matrix keeps a renaming': [
    'shop',
    step('organize', { renameByName: { item: 'Fruit' } }),
    step('groupingToMatrix', { rowField: 'Fruit', columnField: 'till', valueField: 'sold', emptyValue: 'zero' }),
  ],
  'a row that a merge leaves empty is not calculated with 0': [
    'pods',
    step('merge'),
    step('calculateField', binary('Value #A', '-', 'Value #B')),
  ],
  'a merged frame has a new refId': ['pods', step('merge'), step('filterByRefId', { include: 'merge-A-B' })],
  'numbers alone are transposed with row numbers': [
    'shop',
    step('filterFieldsByName', { include: { names: ['sold', 'kept'] } }),
    step('transpose'),
  ],
  ...Object.fromEntries(
    ['', 'A', 'B', 'C', 'A|C'].map((options) => [
      `the filter "${options}" chooses frames`,
      ['other repeated keys', step('limit', { limitField: 1 }, { id: 'byRefId', options })],
    ]),
  ),
}

const comparable = (value) => (typeof value === 'number' ? String(Number(value.toPrecision(12))) : (value ?? null))

function outline(frames, nameOf) {
  const columns = (one) => one.fields.map((field) => [nameOf(field, one), ...Array.from(field.values.slice(0, 100), comparable)])
  return frames.filter((one) => one.length > 0).map((one) => ({ refId: one.refId || undefined, columns: columns(one) }))
}

async function compare(input, transformations) {
  const { stages } = await preview({ type: 'table', transformations, ...queriesReturning(INPUTS[input]) }, { request: { stages: true } })
  const frames = await transformedByGrafana(transformations, INPUTS[input])
  const ours = outline(stages.at(-1).map(data.dataFrameFromJSON), (field) => field.config.displayName)
  const theirs = outline(frames, (field, one) => data.getFieldDisplayName(Object.assign(field, { state: null }), one, frames))
  assert.deepEqual({ input, transformations, frames: ours }, { input, transformations, frames: theirs })
}

for (const [id, groups] of Object.entries(CASES))
  test(`${id} returns the frames that Grafana returns`, async () => {
    for (const [inputs, ...choices] of groups)
      for (const input of inputs) for (const options of choices) await compare(input, [{ id, options }])
  })

test('sortBy breaks ties with its later fields, which Grafana does from 13.3', async () => {
  const sort = [{ field: 'missing' }, { field: 'till' }, { field: 'sold', desc: true }, { field: 'till', desc: true }]
  const { view } = await preview({ type: 'table', transformations: [step('sortBy', { sort })], ...queriesReturning(INPUTS.shop) })
  assert.equal(view.table.rows.map((row) => row[3].v).join(' '), '12 7.5 4 3 0')
})

for (const [name, [input, ...steps]] of Object.entries(CHAINS)) test(name, () => compare(input, steps))
