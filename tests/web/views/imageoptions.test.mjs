// Each option that changes what the browser gets also changes the panel's image, unless the editor declares that it does not.
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { after, before, it } from 'node:test'
import { CONTEXTS, dashboardOf, fieldsOf, KINDS, panelsOf, RANGE, settingsOf, startSampleNode, timed, valuesOf } from '../optionsamples.mjs'
import { variants } from '../repetitions.mjs'

/** Longer lists, such as calculations and colour schemes, are resolved by the server. */
const MOST_VALUES_TESTED_ALONE = 8

const CUSTOM = 'fieldConfig.defaults.custom'
const sparkline = (style) => ({
  'targets.1': { refId: 'B', scenarioId: 'csv_content', csvContent: timed('d', 1, 9, 4, 6) },
  'transformations.0.id': 'timeSeriesTable',
  [`${CUSTOM}.cellOptions`]: { type: 'sparkline', fillOpacity: 50, ...style },
})
/** In these, options become visible that already change the view in the other contexts. */
const DRAWING_CONTEXTS = [
  {
    'options.legend': { showLegend: true, displayMode: 'table', calcs: ['last'], sortBy: 'Name' },
    'options.includeAllFields': true,
    'options.displayLabels': ['value'],
    [CUSTOM]: { fillOpacity: 50, show: 'lines', lineStyle: { fill: 'dash' } },
  },
  {
    'options.includeAllFields': true,
    'fieldConfig.defaults.color.mode': 'thresholds',
    'fieldConfig.defaults.thresholds.steps': [{ color: 'green' }, { color: 'red', value: 30 }],
    'options.series.0.color.field': 'b',
    'targets.0.csvContent': timed('open,high,low,close,b', '1,9,1,5,40', '2,6,2,2,', '4,7,3,3,2', '4,7,3,3,20', '4,7,3,3,50'),
  },
  {
    'options.legend': { showLegend: true, displayMode: 'table', calcs: ['last'] },
    [`${CUSTOM}.stacking.mode`]: 'normal',
    'options.includeAllFields': true,
    'targets.0.csvContent': timed('open,high,low,close,b,c', '1,9,1,5,4,2', '2,6,2,2,3,1'),
    'fieldConfig.overrides': [
      { matcher: { id: 'byName', options: 'c' }, properties: [{ id: 'custom.stacking', value: { mode: 'normal', group: 'b' } }] },
    ],
  },
  { 'targets.0.csvContent': 'a,b\n1,1\n2,2' },
  {
    'fieldConfig.defaults.color.mode': 'continuous-GrYlRd',
    'options.root.elements': [
      {
        type: 'metric-value',
        config: { text: { field: 'a' } },
        background: { color: { field: 'a' } },
        placement: { width: 50, height: 50 },
      },
    ],
  },
  sparkline({ lineStyle: { fill: 'dash' }, showPoints: 'always', lineInterpolation: 'stepAfter' }),
  sparkline({ drawStyle: 'bars' }),
]

let node
const imagesByView = new Map()

/** `data` is the table that replaces a drawing for screen readers. */
const drawnPartOf = (view) => JSON.stringify(JSON.parse(view), (key, value) => (key === 'data' ? undefined : value))

/** By the JSON of each panel, a hash of its image. */
async function imagesOf(panels, views) {
  const unknown = [...new Map(panels.filter((panel) => !imagesByView.has(views.get(panel))).map((panel) => [views.get(panel), panel]))]
  const dashboard = { ...dashboardOf(unknown.map(([, panel]) => panel)), uid: 'options', title: 'Options' }
  await node.send('api/dashboards/db', { dashboard, overwrite: true })
  for (const [at, [view]] of unknown.entries()) {
    const image = await node.send(`render/d-solo/options?${new URLSearchParams({ ...RANGE, panelId: at + 1, width: 500, height: 300 })}`)
    imagesByView.set(
      view,
      createHash('sha256')
        .update(Buffer.from(await image.arrayBuffer()))
        .digest('hex'),
    )
  }
  return new Map(panels.map((panel) => [panel, imagesByView.get(views.get(panel))]))
}

function testCasesOf(setting) {
  const values = valuesOf(setting)
  const isShortChoice = setting.kind === 'choice' && setting.options?.length && values.length <= MOST_VALUES_TESTED_ALONE
  // `auto` comes out as one of the other values.
  if (!isShortChoice || values.includes('auto')) return [{ setting, values }]
  return values.slice(1).map((value) => ({ setting, values: [values[0], value], value }))
}

/** The test cases that change the view in some context, and those that change the image. */
async function effectsOf(type, testCases) {
  const [inBrowser, inImages] = [new Set(), new Set()]
  for (const context of [...CONTEXTS, ...DRAWING_CONTEXTS]) {
    const open = testCases.filter((each) => !inImages.has(each))
    const groups = panelsOf(type, open, context).map((group, at) => ('value' in open[at] ? group.slice(1) : group))
    const views = new Map([...(await node.viewsOf(groups.flat()))].map(([panel, view]) => [panel, drawnPartOf(view)]))
    const differ = (results, group) => new Set(group.map((panel) => results.get(panel))).size > 1
    const images = await imagesOf(groups.filter((group) => differ(views, group)).flat(), views)
    for (const [at, group] of groups.entries()) {
      if (differ(views, group)) inBrowser.add(open[at])
      if (differ(views, group) && differ(images, group)) inImages.add(open[at])
    }
  }
  return { inBrowser, inImages }
}

before(async () => {
  node = await startSampleNode()
  await node.send('api/dashboards/db', { dashboard: { uid: 'options', title: 'Options' } })
  await node.send('api/annotations', {
    dashboardUID: 'options',
    time: RANGE.from + 30_000,
    timeEnd: RANGE.from + 90_000,
    text: 'Deployment',
  })
})
after(() => node?.stop())

const nameOf = ({ setting, value }) => (value === undefined ? setting.path : `${setting.path}=${value}`)
const isDeclared = ({ setting: { notInImages }, value }) => notInImages === true || (value !== undefined && notInImages === value)

for (const type of variants([...KINDS.keys()])) {
  it(`draws each option of ${type} in images, except those that are declared as notInImages`, async () => {
    const testCases = settingsOf(type).flatMap(fieldsOf).flatMap(testCasesOf)
    const { inBrowser, inImages } = await effectsOf(type, testCases)
    const forgotten = testCases.filter((each) => inBrowser.has(each) && !inImages.has(each) && !isDeclared(each))
    const drawnAfterAll = testCases.filter((each) => inImages.has(each) && isDeclared(each))
    assert.deepEqual({ forgotten: forgotten.map(nameOf), drawnAfterAll: drawnAfterAll.map(nameOf) }, { forgotten: [], drawnAfterAll: [] })
  })
}
