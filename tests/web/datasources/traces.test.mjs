// The trace view, and the editors and settings of the data sources whose queries are forms.
import assert from 'node:assert/strict'
import { after, afterEach, before, it } from 'node:test'
import { axe, picture } from '../support.mjs'
import { startTraceStage, traceOf } from '../traceserver.mjs'

const FOUND_IN_TEMPO = [
  ['2f3e0cee77ae5dc9c17ade3689eb2e54', 'shop', 'GET /cart', '563d623c76514f8e'],
  ['91b3c0a7e5d24f6688aa01c2d3e4f5a6', 'bank', 'POST /charge', '7a1c44e09b2d3f58'],
].map(([traceID, rootServiceName, rootTraceName, spanID], at) => {
  const startTimeUnixNano = `170000000${at}000000000`
  const spans = [{ spanID, startTimeUnixNano, durationNanos: '446979497' }]
  return { traceID, rootServiceName, rootTraceName, startTimeUnixNano, durationMs: 557, spanSets: [{ spans, matched: 1 }] }
})
const RESPONSES = {
  '/api/search': JSON.stringify({ traces: FOUND_IN_TEMPO }),
  '/api/services': '{"data":["shop"]}',
  '/api/traces': traceOf('ab', 1),
  '/api/traces/ab': traceOf('ab', 2000),
  '/select/logsql/query': '{"_time":"2023-11-14T22:13:20Z","_msg":"card declined","trace_id":"ab"}',
  '/select/logsql/field_names': '{"values":[{"value":"service.name"}]}',
  '/api/v2/search/tags': '{"scopes":[{"name":"span","tags":["http.route"]}]}',
  '/api/v2/alerts': '[{"labels":{"severity":"critical"}}]',
  '/sql': '{"meta":[{"name":"a","type":"String"}],"data":[["orders"]]}',
  '/orders': '[{"shop":"north"}]',
  '/meters': '[{"kwh":"1,234"}]',
  '/aws':
    '<ListMetricsResponse><ListMetricsResult><Metrics><member><Namespace>Shop</Namespace></member></Metrics></ListMetricsResult></ListMetricsResponse>',
}
let stage, page
const role = (kind, name) => page.getByRole(kind, { name, exact: typeof name === 'string' })
const isSelected = (name, state) => page.getByRole('treeitem', { name, selected: true, ...state }).waitFor()
const isSuggested = (value) =>
  page.locator(`datalist option[value="${value}"]`).or(role('option', value)).first().waitFor({ state: 'attached' })

before(async () => {
  stage = await startTraceStage(RESPONSES)
  page = stage.page
})
afterEach(async () => assert.deepEqual([...stage.errors.splice(0), ...(await axe(page))], []))
after(() => stage.stop())

it('leads from a search to a trace', async () => {
  await stage.explore('jaeger')
  await role('combobox', 'Service').click()
  await isSuggested('shop')
  await role('combobox', 'Service').fill('shop')
  await page.keyboard.press('Control+Enter')
  await role('link', 'ab').click()
  await role('treeitem', /step 0/).waitFor()
  await picture(page, 'trace-search')
})

it('lists the traces that a Tempo search finds', async () => {
  await stage.explore('tempo', { queryType: 'traceql', query: '{ duration > 100ms }' })
  for (const { traceID } of FOUND_IN_TEMPO) await role('link', traceID).waitFor()
  await picture(page, 'tempo-search')
})

it('is read with the keyboard, and has only the rows in view', async () => {
  await stage.explore('jaeger', { query: 'ab' })
  await role('tree', 'Spans').focus()
  for (const [key, name, state] of [
    ['ArrowDown', /step 0 /],
    ['ArrowRight', /step 1 /],
    ['ArrowLeft', /step 1 .*Error in a hidden span/, { expanded: false }],
    ['ArrowDown', /step 2 /],
    ['ArrowUp', /step 1 /],
    ['ArrowLeft', /step 0 /],
    ['End', /step 1092 /],
  ]) {
    await page.keyboard.press(key)
    await isSelected(name, state)
  }
  assert.ok((await page.getByRole('treeitem').count()) < 100)
  await role('searchbox', 'Find spans').fill('http.route=/step/1234')
  await page.keyboard.press('Enter')
  await isSelected(/step 1234 /)
})

it('links to a span, from it to its logs, and back', async () => {
  await stage.explore('jaeger', { query: 'ab' })
  await role('button', 'Next error (1)').click()
  await role('button', 'Copy link to span').click()
  await page.getByText('Link copied').waitFor()
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()))
  await isSelected(/step 4 /)
  await role('link', 'Logs: logs').click()
  await page.getByText('card declined').click()
  await page.goto(await role('link', 'jaeger').evaluate((link) => link.href))
  await role('treeitem', /step 0/).click()
  await role('link', 'Logs: logs').waitFor()
})

it('leads a Viewer from a line of a saved panel to its trace', async () => {
  const datasource = { uid: 'logs' }
  const panels = [{ id: 1, type: 'logs', datasource, targets: [{ refId: 'A', expr: '*' }], gridPos: { w: 24, h: 16 } }]
  await stage.api('dashboards/db', { dashboard: { uid: 'lines', title: 'Lines', panels } })
  await stage.api('admin/users', { login: 'reader', password: 'reader' })
  const tab = await stage.openAs('reader', '/d/lines')
  await tab.page.getByText('card declined').click()
  await tab.page.getByRole('link', { name: /trace_id/ }).click()
  await tab.page.getByRole('treeitem', { name: /step 0/ }).click()
  await picture(tab.page, 'trace-of-viewer')
  assert.deepEqual([...tab.errors, ...(await axe(tab.page))], [])
})

for (const [uid, typed, word] of [
  ['logs', 'serv', 'service.name'],
  ['tempo', '{span.h', 'span.http.route'],
  ['alerts', 'sev', 'severity'],
  ['clickhouse', 'SELECT 1 FROM o', 'orders'],
]) {
  it(`completes a query of ${uid}`, async () => {
    await stage.explore(uid)
    await page.locator('.cm-content').pressSequentially(typed)
    await role('option', word).waitFor()
    await picture(page, `editor-${uid}`)
    await page.keyboard.press('Escape')
  })
}

it('builds the requests of Infinity, JSON API and CloudWatch', async () => {
  for (const [uid, field] of [
    ['infinity', 'shop'],
    ['json', '$[*].shop'],
  ]) {
    await stage.explore(uid)
    await page.getByLabel('URL', { exact: true }).fill('/orders')
    if (uid === 'infinity') await role('button', 'Add column').click()
    await page.getByLabel('Field', { exact: true }).fill(field)
    await page.keyboard.press('Control+Enter')
    await page.locator('.table-scroll').getByText('north').waitFor()
    await picture(page, `editor-${uid}`)
  }
  await stage.explore('aws')
  await role('button', 'Add filter').click()
  await role('combobox', 'Namespace').click()
  await isSuggested('Shop')
  await picture(page, 'editor-aws')
})

it('reads an ambiguous number with the chosen decimal mark', async () => {
  await stage.explore('infinity')
  await page.getByLabel('URL', { exact: true }).fill('/meters')
  await role('button', 'Add column').click()
  await page.getByLabel('Field', { exact: true }).fill('kwh')
  await page.getByLabel('Type', { exact: true }).last().selectOption('number')
  await page.getByLabel('Decimal mark', { exact: true }).selectOption('1,234.5')
  await page.getByLabel('Field', { exact: true }).press('Control+Enter')
  await page.locator('.table-scroll').getByText('1234').waitFor()
})

it('saves nested settings and lists, and keeps what the form does not show', async () => {
  async function save(uid, values) {
    await page.goto(`${stage.node.url}/connections/datasources/edit/${uid}`)
    for (const [label, value] of Object.entries(values)) await page.getByLabel(label, { exact: true }).fill(value)
    await Promise.all([page.waitForResponse((response) => response.request().method() === 'PUT'), role('button', /^Save/).click()])
    await picture(page, `settings-${uid}`)
    return (await stage.api(`datasources/uid/${uid}`)).jsonData
  }
  assert.deepEqual(await save('jaeger', { 'Shift the end': '1m' }), {
    tracesToLogsV2: { datasourceUid: 'logs', filterByTraceID: true, tags: [{ key: 'service.name' }], spanEndTimeShift: '1m' },
  })
  const allowedHosts = [`${stage.url}/a`, `${stage.url}/b`]
  assert.deepEqual(await save('infinity', { URL: '', 'Allowed hosts': allowedHosts.join(', ') }), { allowedHosts })
  assert.equal((await save('clickhouse', { 'Default database': 'shop' })).defaultDatabase, 'shop')
  assert.equal((await save('aws', { 'Default region': 'us-east-1' })).defaultRegion, 'us-east-1')
  await page.goto(`${stage.node.url}/connections/datasources`)
  await role('row', /infinity/i)
    .getByText('Not tested')
    .waitFor()
})
