// Sample panels for tests that set each option of the panel editor, and a node that runs them.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { runnerImport } from '../../server/web/node_modules/vite/dist/node/index.js'
import { startNode } from './node.mjs'

export const { KINDS, TRANSFORMATIONS, settingsOf, under, withShown, withValue } = (
  await runnerImport(join(import.meta.dirname, 'panelforms.mjs'))
).module

const minute = (n) => `2024-01-01T00:${10 + n}:00Z`
export const timed = (head, ...rows) => [`time,${head}`, ...rows.map((row, n) => `${minute(n)},${row}`)].join('\n')
const SERIES = timed('a,b,c,none', '1,90,7,', '1,,8,', '40.25,20,9,', '0,55,2,', '12,95,3,')
const PLAIN = 'a,b,c,name\n1,10,7,p\n2,20,,q\n40.25,90,3,r'
const DATA = {
  barchart: [PLAIN],
  trend: [PLAIN],
  xychart: [PLAIN],
  table: [SERIES, PLAIN],
  candlestick: [timed('open,high,low,close,volume,b', '10,90,1,50,100,3', '5,60,2,20,200,4', '40,70,3,30,,5')],
  geomap: ['lat,lon,b,country\n50,8,1,DE\n40,-70,90,US\n10,10,,NG'],
  nodeGraph: ['id,mainstat,secondarystat,b\np,1,4,0.5\nq,2,5,1\nr,3,6,0', 'id,source,target,mainstat,secondarystat\ne,p,q,5,1\nf,p,r,6,2'],
  logs: [timed('message', 'one', 'two')],
}
const EXEMPLARS = {
  schema: {
    name: 'exemplar',
    meta: { custom: { resultType: 'exemplar' } },
    fields: [
      { name: 'Time', type: 'time' },
      { name: 'Value', type: 'number' },
    ],
  },
  data: { values: [[Date.parse(minute(1))], [5]] },
}
const element = (field) => ({
  type: 'metric-value',
  name: field,
  config: { text: { field } },
  background: { color: { field } },
  placement: { width: 50, height: 50 },
})
const layer = { type: 'markers', config: { style: { color: { field: 'b' }, text: { field: 'b' } } } }
const OPTIONS = {
  gauge: { sparkline: false, effects: { gradient: false } }, // a shape would switch them on
  text: { content: '*a* <b>b</b>' },
  canvas: { root: { elements: ['a', 'b', 'none'].map(element) } },
  geomap: { layers: [layer] },
  nodeGraph: { nodes: { arcs: [{ field: 'b', color: 'red' }] } },
}

/** Test values, by path suffix or else by field type. At least one of them must change the output. */
const TEST_VALUES = {
  text: ['b', '3', '2m'],
  choice: ['b', 'A', 'B'],
  code: ['b'],
  numeric: [3, 0.3, 1, 50],
  colour: ['purple'],
  unit: ['bytes'],
  several: [['b']],
  thresholds: [[{ color: 'blue', value: null }]],
  mappings: [[{ type: 'range', options: { from: 0, to: 1000, result: { text: 'mapped', color: 'purple' } } }]],
  links: [[{ title: 'link', url: '/d/other' }]],
  dateFormat: ['X'],
  timezone: ['Asia/Tokyo'],
  regExp: ['/(?<digit>\\d)/'],
  alertInstanceLabelFilter: ['{a="b"}'],
}

/** Many options have an effect only in combination with others. */
export const CONTEXTS = [
  {},
  {
    'options.legend.calcs': ['last'],
    'fieldConfig.defaults.custom.cellOptions.type': 'gauge',
    'options.sortBy.0.displayName': 'b',
    'options.calculation.xBuckets.value': '3',
    'options.calculation.yBuckets.value': '3',
    'options.series': [{ size: { field: 'c' } }, { x: { field: 'b' } }],
    'options.layers.0.config': {},
    'options.root.elements.0': { connections: [{ targetName: 'none' }] },
  },
  {
    'fieldConfig.defaults.color.mode': 'thresholds',
    'fieldConfig.defaults.custom.cellOptions.type': 'color-text',
    'fieldConfig.defaults.max': 13,
    'fieldConfig.defaults.custom.thresholdsStyle.mode': 'line',
    'options.includeAllFields': true,
    'options.series.0.color.field': 'b',
    'options.layers.0.config.style.size.field': 'b',
    'options.layers.0.location': { latitude: 'lat', longitude: 'lon', lookup: 'country' },
  },
  { 'fieldConfig.defaults.color.mode': 'continuous-GrYlRd', 'fieldConfig.defaults.custom.cellOptions.type': 'color-text' },
  { 'targets.0.csvContent': timed('1', '5', '7'), 'options.groupBy': ['b'] },
  { targets: [{ refId: 'A', scenarioId: 'no_data_points' }], 'options.layers': undefined, 'options.root': undefined },
  { 'fieldConfig.overrides': [{ matcher: { id: 'byName', options: 'a' }, properties: [{ id: 'custom.cellOptions', value: {} }] }] },
  { 'options.calculate': true, 'options.root.elements.0.connections': [{ size: { field: 'a' } }] },
  { 'options.calculate': true, 'targets.1': { refId: 'B', scenarioId: 'raw_frame', rawFrameContent: JSON.stringify([EXEMPLARS]) } },
  {
    'options.segmentCount': 9,
    'options.legend': { showLegend: true, calcs: ['last'] },
    'fieldConfig.defaults.custom.cellOptions.type': 'sparkline',
  },
  { 'targets.1': { refId: 'B', scenarioId: 'csv_content', csvContent: SERIES }, 'transformations.0.id': 'timeSeriesTable' },
]

function panelOf(type, setting, context) {
  const targets = (DATA[type] ?? [SERIES]).map((csvContent, at) => ({ refId: 'AB'[at], scenarioId: 'csv_content', csvContent }))
  const fields = [...Object.entries(context), ...(setting.when ? [setting.when] : [])]
  return fields.reduce((panel, [path, value]) => withValue(panel, path, value), {
    type,
    datasource: { uid: 'test' },
    targets,
    options: OPTIONS[type] ?? {},
  })
}

export function valuesOf({ kind, path, defaultValue, options }) {
  if (kind === 'flag') return [!defaultValue]
  if (kind === 'gap') return [1000, 600_000]
  if (options?.length) return options.map(([value]) => (kind === 'several' ? [value] : value))
  return TEST_VALUES[path.split('.').at(-1)] ?? TEST_VALUES[kind]
}

/** A list is tested through the fields of its first element. */
export const fieldsOf = (setting) =>
  setting.items && !setting.path.startsWith('fieldConfig')
    ? under(`${setting.path}.0`, setting.items).flatMap((item) =>
        fieldsOf({ when: setting.when, notInImages: setting.notInImages, ...item }),
      )
    : [setting]

/** For each test case, the JSON of a panel without its setting, and then with each of its values. */
export const panelsOf = (type, testCases, context) =>
  testCases.map(({ setting, values }) => {
    const plain = panelOf(type, setting, context)
    return [plain, ...values.map((value) => withShown(setting, plain, value))].map((panel) => JSON.stringify(panel))
  })

export const RANGE = { from: Date.parse(minute(0)), to: Date.parse(minute(5)) }
/** The ids of its panels count from 1. */
export const dashboardOf = (panels) => ({
  schemaVersion: 41,
  panels: panels.map((panel, at) => ({ ...JSON.parse(panel), id: at + 1, gridPos: { x: 0, y: at * 8, w: 12, h: 8 } })),
})

export async function startSampleNode() {
  const node = await startNode()
  async function send(path, body) {
    const headers = { Authorization: `Basic ${btoa('admin:admin')}`, 'Content-Type': 'application/json' }
    const response = await fetch(`${node.url}/${path}`, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) })
    assert.ok(response.ok, `${path}: ${response.status}`)
    return response
  }
  /** By the JSON of each panel, that of its view, or with `stages` that of its transformed data. */
  async function viewsOf(panels, stages = false) {
    const distinct = [...new Set(panels)]
    const response = await send('api/panels/preview', { dashboard: dashboardOf(distinct), ...RANGE, stages })
    const lines = (await response.text())
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    assert.equal(lines.filter((line) => line.view).length, distinct.length)
    for (const { view } of lines) view?.list?.states?.sort()
    const results = lines.filter((line) => (stages ? line.stages : line.view))
    return new Map(results.map((line) => [distinct[line.id - 1], JSON.stringify(line.view ?? line.stages[1])]))
  }
  await send('api/datasources', { uid: 'test', name: 'Test', type: 'testdata', access: 'proxy' })
  return { send, viewsOf, stop: () => node.stop() }
}
