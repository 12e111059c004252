// Checks the panel editor's options against the panel engine by setting each one on a panel that a real node renders.
import assert from 'node:assert/strict'
import { after, before, describe, it } from 'node:test'
import {
  CONTEXTS,
  fieldsOf,
  KINDS,
  panelsOf,
  settingsOf,
  startSampleNode,
  timed,
  TRANSFORMATIONS,
  under,
  valuesOf,
} from '../optionsamples.mjs'
import { variants } from '../repetitions.mjs'

const rows = (csvContent) => ({ targets: [{ refId: 'A', scenarioId: 'csv_content', csvContent }] })
const walk = (refId, stringInput, labels) => ({ refId, scenarioId: 'csv_metric_values', stringInput, labels })
const INPUTS = [
  rows(timed('a,b,name,code', '5,90,x=1 b,DE', '1,20,y=2 q,US', '40.25,20,x=1 b,NG', '0,55,"{""b"":1,""c"":2}",DE', '12,95,z,DE')),
  {},
  { targets: [walk('A', '1,5,2', 'b=1,c=2,d=3'), walk('B', '3,4', 'b=2,c=2,d=4')] },
]
const above = (fieldName, value) => ({ fieldName, config: { id: 'greater', options: { value } } })
/** The options that a transformation needs before its other options have an effect. */
const NEEDED = {
  calculateField: {
    binary: { left: 'a', right: 'a' },
    unary: { fieldName: 'a' },
    cumulative: { field: 'a' },
    window: { field: 'a', windowSize: 0.6 },
  },
  filterByValue: { filters: [above('a', 20), above('b', 92)] },
  joinByLabels: { value: 'd' },
  sortBy: { sort: [{ field: 'a' }] },
  convertFieldType: { conversions: [{ targetField: 'a', destinationType: 'string' }] },
  extractFields: { source: 'name', jsonPaths: [{ path: 'c' }] },
  formatTime: { timeField: 'time' },
  formatString: { stringField: 'name' },
  groupingToMatrix: { columnField: 'name', rowField: 'code', valueField: 'a' },
  rowsToFields: { mappings: [{ fieldName: 'b', handlerKey: 'max' }] },
  partitionByValues: { fields: ['code'] },
  configFromData: { configRefId: 'B', mappings: [{ fieldName: 'b', handlerKey: 'max' }] },
  heatmap: { xBuckets: { value: '3' }, yBuckets: { value: '3' } },
  fieldLookup: { lookupField: 'code' },
  spatial: { source: { mode: 'coords', latitude: 'a', longitude: 'a', lookup: 'code' } },
}

let node

/** For each test case, whether any of its values changes the output. */
async function shows(type, testCases, context) {
  const groups = panelsOf(type, testCases, context)
  const views = await node.viewsOf(groups.flat(), 'transformations' in context)
  return groups.map((group) => new Set(group.map((panel) => views.get(panel))).size > 1)
}

/** The paths of the settings that have no effect in any of the contexts. */
async function withoutEffect(type, settings, contexts) {
  let idle = settings.flatMap(fieldsOf).map((setting) => ({ setting, values: valuesOf(setting) }))
  for (const context of contexts) {
    if (idle.length === 0) break
    const shown = await shows(type, idle, context)
    idle = idle.filter((_, at) => !shown[at])
  }
  return pathsOf(idle)
}

const pathsOf = (testCases) => testCases.map(({ setting }) => setting.path).join(' ')

before(async () => {
  node = await startSampleNode()
})
after(() => node?.stop())

describe('the panel editor', () => {
  it('offers only panel types and transformations that the server supports', async () => {
    const { panels, transformations } = (await (await node.send('api/frontend/settings')).json()).dashboardCapabilities
    const lacking = (offered, known) => [...offered.keys()].filter((id) => !known.includes(id))
    assert.deepEqual([...lacking(KINDS, panels), ...lacking(TRANSFORMATIONS, transformations)], [])
  })

  for (const [id, { form, initial }] of variants([...TRANSFORMATIONS].filter(([, { form }]) => Array.isArray(form) && form.length > 0))) {
    it(`offers only options of the transformation ${id} that change its result`, async () => {
      const context = INPUTS.map((input) => ({ ...input, transformations: [{ id, options: { ...initial, ...NEEDED[id] } }] }))
      assert.equal(await withoutEffect('table', under('transformations.0.options', form), context), '')
    })
  }

  for (const type of variants([...KINDS.keys()])) {
    it(`offers only options of ${type} that change the output`, async () => {
      assert.equal(await withoutEffect(type, settingsOf(type), CONTEXTS), '')
    })

    it(`shows the engine's default for each absent option of ${type}`, async () => {
      const testCases = settingsOf(type).flatMap((setting) =>
        setting.defaultValue === undefined ? [] : [{ setting, values: [setting.defaultValue] }],
      )
      const shown = await shows(type, testCases, {})
      assert.ok(!shown.includes(true), `the engine takes another value: ${pathsOf(testCases.filter((_, at) => shown[at]))}`)
    })
  }
})
