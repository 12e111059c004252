// Holds the options of the panel editor to the engine: each is set on a panel that a real node draws.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { after, before, describe, it } from 'node:test'
import { runnerImport } from '../../server/web/node_modules/vite/dist/node/index.js'
import { startNode } from './node.mjs'

const { KINDS, TRANSFORMATIONS, settingsOf, withShown, withValue } = (await runnerImport(join(import.meta.dirname, 'panelforms.mjs')))
  .module

const minute = (n) => `2024-01-01T00:${10 + n}:00Z`
const timed = (head, ...rows) => [`time,${head}`, ...rows.map((row, n) => `${minute(n)},${row}`)].join('\n')
const SERIES = timed('a,b,c,none', '1,90,7,', '1,,8,', '40.25,20,9,', '0,55,2,', '12,95,3,')
const PLAIN = 'a,b,c,name\n1,10,7,p\n2,20,,q\n40.25,90,3,r'
const DATA = {
  barchart: [PLAIN],
  trend: [PLAIN],
  xychart: [PLAIN],
  table: [SERIES, PLAIN],
  candlestick: [timed('open,high,low,close,volume,b', '10,90,1,50,100,3', '5,60,2,20,200,4', '40,70,3,30,,5')],
  geomap: ['lat,lon,b\n50,8,1\n40,-70,90\n10,10,'],
  nodeGraph: ['id,mainstat\np,1\nq,2\nr,3', 'id,source,target,mainstat\ne,p,q,5\nf,p,r,6'],
  logs: [timed('message', 'one', 'two')],
}
const element = (field) => ({
  type: 'metric-value',
  config: { text: { field } },
  background: { color: { field } },
  placement: { width: 50, height: 50 },
})
const layer = { type: 'markers', config: { style: { color: { field: 'b' }, text: { field: 'b' } } } }
const OPTIONS = {
  text: { content: '*a* <b>b</b>' },
  canvas: { root: { elements: ['a', 'b', 'none'].map(element) } },
  geomap: { layers: [layer] },
}

/** Values to try, by the end of the path or else by the kind of field. One of them must show. */
const TRIED = {
  text: ['b', '3', '2m'],
  code: ['b'],
  numeric: [3, 0.3, 1, 50],
  colour: ['purple'],
  unit: ['bytes'],
  several: [['b']],
  steps: [[{ color: 'blue', value: null }]],
  mappings: [[{ type: 'range', options: { from: 0, to: 1000, result: { text: 'mapped', color: 'purple' } } }]],
  links: [[{ title: 'link', url: '/d/other' }]],
  series: [[{ x: { matcher: { id: 'byName', options: 'b' } } }]],
  layers: [[{ type: 'heatmap' }]],
  elements: [[element('c')]],
  alertInstanceLabelFilter: ['{a="b"}'],
}

/** Many options show only beside others. */
const SURROUNDINGS = [
  {},
  {
    'options.legend.calcs': ['last'],
    'fieldConfig.defaults.custom.cellOptions.type': 'gauge',
    'options.sortBy.0.displayName': 'b',
    'options.calculation.xBuckets.value': '3',
    'options.calculation.yBuckets.value': '3',
    'options.series': TRIED.series[0],
  },
  {
    'fieldConfig.defaults.color.mode': 'thresholds',
    'fieldConfig.defaults.custom.cellOptions.type': 'color-text',
    'fieldConfig.defaults.max': 13,
    'fieldConfig.defaults.custom.thresholdsStyle.mode': 'line',
    'options.includeAllFields': true,
  },
  { 'fieldConfig.defaults.color.mode': 'continuous-GrYlRd', 'fieldConfig.defaults.custom.cellOptions.type': 'color-text' },
  { 'targets.0.csvContent': timed('1', '5', '7'), 'options.groupBy': ['b'] },
  { targets: [{ refId: 'A', scenarioId: 'no_data_points' }], 'options.layers': undefined, 'options.root': undefined },
  { 'fieldConfig.overrides': [{ matcher: { id: 'byName', options: 'a' }, properties: [{ id: 'custom.cellOptions', value: {} }] }] },
]

let node
async function api(path, body) {
  const headers = { Authorization: `Basic ${btoa('admin:admin')}`, 'Content-Type': 'application/json' }
  const answer = await fetch(`${node.url}/api/${path}`, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) })
  assert.ok(answer.ok, `${path}: ${answer.status}`)
  return answer.text()
}

function panelOf(type, setting, surroundings) {
  const targets = (DATA[type] ?? [SERIES]).map((csvContent, at) => ({ refId: 'AB'[at], scenarioId: 'csv_content', csvContent }))
  const members = [...Object.entries(surroundings), ...(setting.when ? [setting.when] : [])]
  return members.reduce((panel, [path, value]) => withValue(panel, path, value), {
    type,
    datasource: { uid: 'test' },
    targets,
    options: OPTIONS[type] ?? {},
  })
}

/** For each trial, whether one of its values changes what is drawn. */
async function shows(type, trials, surroundings) {
  const variants = trials.map(({ setting, values }) => {
    const plain = panelOf(type, setting, surroundings)
    return [plain, ...values.map((value) => withShown(setting, plain, value))].map((panel) => JSON.stringify(panel))
  })
  const distinct = [...new Set(variants.flat())]
  const panels = distinct.map((panel, at) => ({ ...JSON.parse(panel), id: at + 1, gridPos: { x: 0, y: at * 8, w: 12, h: 8 } }))
  const answer = await api('panels/preview', {
    dashboard: { schemaVersion: 41, panels },
    from: Date.parse(minute(0)),
    to: Date.parse(minute(5)),
  })
  const lines = answer
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  const views = new Map(lines.filter((line) => line.view).map(({ id, view }) => [distinct[id - 1], JSON.stringify(view)]))
  assert.equal(views.size, distinct.length)
  return variants.map((group) => new Set(group.map((panel) => views.get(panel))).size > 1)
}

function valuesOf({ kind, path, usual, alternatives }) {
  if (kind === 'flag') return [!usual]
  return alternatives?.map(([value]) => (kind === 'several' ? [value] : value)) ?? TRIED[path.split('.').at(-1)] ?? TRIED[kind]
}

const pathsOf = (trials) => trials.map(({ setting }) => setting.path).join(' ')

before(async () => {
  node = await startNode()
  await api('datasources', { uid: 'test', name: 'Test', type: 'testdata', access: 'proxy' })
})
after(() => node?.stop())

describe('the panel editor', () => {
  it('offers only kinds and transformations that the node has', async () => {
    const { panels, transformations } = JSON.parse(await api('frontend/settings')).dashboardCapabilities
    const lacking = (offered, known) => [...offered.keys()].filter((id) => !known.includes(id))
    assert.deepEqual([...lacking(KINDS, panels), ...lacking(TRANSFORMATIONS, transformations)], [])
  })

  for (const type of KINDS.keys()) {
    it(`offers only options of ${type} that change what is drawn`, async () => {
      let idle = settingsOf(type).map((setting) => ({ setting, values: valuesOf(setting) }))
      for (const surroundings of SURROUNDINGS) {
        if (idle.length === 0) break
        const shown = await shows(type, idle, surroundings)
        idle = idle.filter((_, at) => !shown[at])
      }
      assert.ok(idle.length === 0, `without effect: ${pathsOf(idle)}`)
    })

    it(`shows for an absent option of ${type} what the engine takes`, async () => {
      const trials = settingsOf(type).flatMap((setting) => (setting.usual === undefined ? [] : [{ setting, values: [setting.usual] }]))
      const shown = await shows(type, trials, {})
      assert.ok(!shown.includes(true), `the engine takes another value: ${pathsOf(trials.filter((_, at) => shown[at]))}`)
    })
  }
})
