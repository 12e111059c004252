// Panels and values with which each implemented option has a visible effect.
import { queriesReturning } from './kit.mjs'
import { minutesAgo, numbers, strings } from './panels.mjs'

const frame = (refId, ...fields) => ({ refId, fields })
const TIME = minutesAgo(40, 30, 20, 10)
const A = numbers('a', [1, 1.5, 40.25, 50])
const B = numbers('b', [2, 3, 20, 85])
const C = numbers('c', [9, 9, null, 4])
const NAME = strings('name', ['DE', 'US', 'FR', 'NG'])
const STATS = ['mainstat', 'secondarystat'].map((name) => ({ ...A, name }))
const FRAMES = {
  table: [frame('A', TIME, A, B, C, strings('note', ['*a*', 'b', 'c', 'd'])), frame('B', NAME)],
  trend: [frame('A', A, B, C)],
  xychart: [frame('A', A, C, B, { ...A, name: 'd' })],
  candlestick: [frame('A', TIME, ...['open', 'high', 'low', 'close', 'volume'].map((name) => ({ ...A, name })), B, C)],
  logs: [frame('A', TIME, strings('message', ['one 1', 'one 1', 'one 2', 'two']))],
  geomap: [frame('A', { ...A, name: 'lat' }, { ...A, name: 'lon' }, B, NAME, strings('hash', ['u1', 'u2', 'u3', 'u4']))],
  nodeGraph: [
    frame('A', { ...NAME, name: 'id' }, ...STATS, B, C),
    frame('B', { ...NAME, name: 'id' }, { ...NAME, name: 'source' }, strings('target', ['US', 'FR', 'NG', 'DE']), ...STATS),
  ],
}

const byName = (options) => ({ matcher: { id: 'byName', options } })
const CHART = {
  'legend.calcs': ['max'],
  'custom.drawStyle': 'bars',
  'custom.lineStyle.fill': 'dash',
  'custom.stacking.mode': 'normal',
  'custom.scaleDistribution.type': 'symlog',
}
const ROWS = { 'reduceOptions.values': true }
const BUCKETS = { calculate: true, 'calculation.xBuckets.value': '5', 'calculation.yBuckets.value': '5' }
const element = (constraint, size) => ({
  'root.elements': [
    { type: 'rectangle', name: 'first', constraint, connections: [{ size, vertices: [{ x: 0, y: 0 }] }] },
    { type: 'rectangle', name: 'b' },
  ],
})

/** Options that others depend on. Each object makes one panel. */
const CONTEXTS = {
  timeseries: [CHART],
  trend: [CHART],
  candlestick: [{ ...CHART, includeAllFields: true }],
  barchart: [{ ...CHART, orientation: 'horizontal' }],
  xychart: [
    { ...CHART, 'custom.show': 'lines' },
    {
      mapping: 'manual',
      series: [
        { x: byName('a'), y: byName('c'), size: byName('d'), color: byName('d'), frame: { matcher: { id: 'byRefId', options: 'A' } } },
      ],
    },
  ],
  stat: [ROWS, { showPercentChange: true }],
  gauge: [
    { ...ROWS, sizing: 'manual', barShape: 'rounded' },
    { shape: 'circle', segmentCount: 9 },
  ],
  logs: [{ wrapLogMessage: true, showControls: true }],
  bargauge: [{ ...ROWS, sizing: 'manual', 'legend.showLegend': true }],
  piechart: [ROWS],
  histogram: [{ bucketSize: 10 }],
  table: [
    { 'custom.cellOptions.type': 'gauge', 'sortBy.*.displayName': 'a' },
    { 'custom.cellOptions': { type: 'sparkline', drawStyle: 'bars', lineStyle: { fill: 'dash' } } },
    { 'custom.cellOptions.type': 'sparkline' },
  ],
  text: [{ content: '*a* <b>b</b>' }],
  heatmap: [
    { ...BUCKETS, color: { mode: 'opacity', scale: 'exponential' } },
    { ...BUCKETS, 'calculation.yBuckets.scale.type': 'log' },
  ],
  geomap: [
    {
      'view.id': 'coords',
      'layers.*': { location: { mode: 'coords', latitude: 'lat', longitude: 'lon' }, filterData: { id: 'byRefId', options: 'A' } },
    },
    { 'layers.*.location': { mode: 'lookup', lookup: 'name' } },
    { 'layers.*.location': { mode: 'geohash', geohash: 'hash' } },
  ],
  nodeGraph: [{ 'nodes.arcs.*': { field: 'c', color: 'red' } }],
  canvas: [element({}, {}), element({ horizontal: 'right', vertical: 'bottom' }, { field: 'c' }), element({}, { field: 'a' })],
}

const plainCells = { ...byName('a'), properties: [{ id: 'custom.cellOptions', value: { type: 'auto' } }] }
const exemplars = { ...frame('A', TIME, { ...A, name: 'Value' }), name: 'exemplar', meta: { custom: { resultType: 'exemplar' } } }
/** For options that depend on more than other options. */
const FURTHER_PANELS = {
  table: [
    { transformations: [{ id: 'timeSeriesTable' }], ...queriesReturning([frame('A', TIME, A)]) },
    { fieldConfig: { defaults: { custom: { cellOptions: { type: 'color-background' } } }, overrides: [plainCells] } },
  ],
  heatmap: [{ options: { calculate: true }, ...queriesReturning([frame('A', TIME, A), exemplars]) }],
}

/** @type {(panel: object, path: string, value: any) => object} */
export function withOption(panel, path, value) {
  const set = (outer, [name, ...rest]) => {
    if (name === undefined) return value
    return name === '*' ? [set(outer?.[0], rest), ...(outer ?? []).slice(1)] : { ...outer, [name]: set(outer?.[name], rest) }
  }
  return set(panel, `${path.startsWith('custom.') ? 'fieldConfig.defaults' : 'options'}.${path}`.split('.'))
}

/** @type {(type: string) => object[]} */
export function panelsOf(type) {
  const thresholds = { steps: [{ color: 'green' }, { color: 'red', value: 30 }] }
  const plain = { type, fieldConfig: { defaults: { thresholds } }, ...queriesReturning(FRAMES[type] ?? [frame('A', TIME, A, B, C)]) }
  // In a canvas without elements, any option of an element would add one.
  const contexts = [...(type === 'canvas' ? [] : [{}]), ...(CONTEXTS[type] ?? [])]
  const withContext = (context) => Object.entries(context).reduce((panel, [path, value]) => withOption(panel, path, value), plain)
  return [...contexts.map(withContext), ...(FURTHER_PANELS[type] ?? []).map((own) => ({ ...plain, ...own }))]
}

/** Values by path. Any other string is the name of a field. */
const EXAMPLES = [
  [/(calcs|reducers)\.\*$/, 'min'],
  [/legend\.sortBy$/, 'Name'],
  [/legend\.width$/, '30%'],
  [/unit$/i, 'bytes'],
  [/(color(\.fixed|\.fill)?|colors\.\w+)$/, 'purple'],
  [/xBuckets\.value$/, '10m'],
  [/yBuckets\.value$/, '3'],
  [/^(frameIndex|xTickLabelMaxLength)$/, 1],
  [/(frame\.matcher|filterData)\.id$/, 'byName'],
  [/matcher\.id$/, 'byType'],
  [/\.config$/, { showLegend: false, size: 30 }],
]

/** @type {(option: import('./schemaoptions.mjs').Option) => any[]} */
export const examplesOf = ({ path, values }) =>
  values.map((value) => EXAMPLES.find(([pattern]) => pattern.test(path))?.[1] ?? (value === 'other' ? 'b' : value))

/** Patterns for `type path=value`. */
const WITHOUT_EFFECT = [
  // Functions and components, which a dashboard cannot store
  /^logs (on[A-Z]|isFilterLabelActive|setDisplayedFields|log\w+Menu)/,
  // Only for Grafana's editor, or with only one value
  /^canvas (showAdvancedTypes|root\.(name|type)|.*\.((source|target)Original|path=))/,
  /^geomap basemap\.name/,
  // Values that describe how the panel is always drawn here
  /^canvas (inlineEditing|panZoom|zoomToContent)=false/,
  /(axis|name)Placement=left/,
  /^timeseries orientation=horizontal/,
  /^heatmap (rowsFrame\.layout=unknown|showValue=never)/,
  /^candlestick tooltip\.mode=multi/,
  // Only a number is a threshold
  /insertNulls=true/,
]

/** @type {(type: string, path: string, value: any) => boolean} */
export const hasNoEffect = (type, path, value) => WITHOUT_EFFECT.some((pattern) => pattern.test(`${type} ${path}=${value}`))
