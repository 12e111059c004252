// Explore, traces and the forms on a laptop's screen.
import assert from 'node:assert/strict'
import { after, afterEach, before, describe, it } from 'node:test'
import { PHONE, axe, picture } from '../support.mjs'
import { startTraceStage, traceOf } from '../traceserver.mjs'

const LAPTOP = { width: 1280, height: 720 }
const LONG_NAME = 'oteldemo.RecommendationService/ListRecommendations'
const SERIES = { metric: { __name__: 'up' }, values: [0, 15, 30, 45].map((second) => [1_700_000_000 + second, String(second)]) }
const RESPONSES = {
  '/api/v1/query': '{"status":"success","data":{"resultType":"scalar","result":[1,"2"]}}',
  '/api/echo': 'echo',
  '/select/logsql/query': '',
  '/api/traces/ab': traceOf('ab', 40).replace('step 13', LONG_NAME),
  '/api/v1/query_range': JSON.stringify({ status: 'success', data: { resultType: 'matrix', result: [SERIES] } }),
}
let stage, page
const role = (kind, name, within = page) => within.getByRole(kind, { name, exact: typeof name === 'string' })
const boxOf = (locator) => locator.boundingBox()
const foldedLine = (within = page) => role('button', /^Edit queries/, within)
const code = () => page.locator('.cm-content')

async function isInSight(locator) {
  const { y, height } = await boxOf(locator)
  return y >= 0 && y + height <= (await boxOf(page.locator('footer.status'))).y
}

before(async () => {
  stage = await startTraceStage(RESPONSES)
  page = stage.page
  await page.setViewportSize(LAPTOP)
  await stage.api('datasources', { uid: 'prom', name: 'prom', type: 'prometheus', access: 'proxy', url: stage.url, isDefault: true })
})
afterEach(async () => assert.deepEqual([...stage.errors.splice(0), ...(await axe(page))], []))
after(() => stage.stop())

describe('Explore', () => {
  it('gives the result 60 % of the height, with its legend in sight, for any number of queries and in split view', async () => {
    await stage.explore('prom', { expr: 'up' }, { expr: 'up * 2' }, { expr: 'up * 3' }, { expr: 'up * 4' })
    await role('button', 'Split').click()
    const right = role('region', 'Right pane')
    await right.locator('.legend').waitFor()
    await picture(page, 'fit-split')
    assert.ok((await boxOf(right.locator('.explore-body'))).height >= 0.6 * LAPTOP.height)
    assert.ok(await isInSight(right.locator('.legend')))
  })

  it('folds the editors after a run, and opens them at the cursor when the user types on', async () => {
    await stage.explore('prom')
    await code().pressSequentially('up + 1')
    await page.keyboard.press('Control+Enter')
    await foldedLine().and(page.locator(':focus')).waitFor()
    await page.keyboard.type('0 / 2')
    assert.equal(await code().textContent(), 'up + 10 / 2')
    await page.keyboard.press('Control+Enter')
    await foldedLine().getByText('up + 10 / 2').waitFor()
    await page.keyboard.press('Enter')
    await code().and(page.locator(':focus')).waitFor()
  })

  it('opens the editors of a query that fails', async () => {
    await stage.explore('jaeger', { query: 'cd' })
    await role('button', 'Add query').waitFor()
  })
})

describe('a trace', () => {
  const timeline = () => boxOf(page.locator('.span-time').first())

  it('shows whole span names, and does not count its cells as points', async () => {
    await stage.explore('jaeger', { query: 'ab' })
    assert.ok(await page.getByText(LONG_NAME).evaluate((name) => name.scrollWidth <= name.clientWidth))
    await foldedLine().click()
    await page.getByText(/^Took \d+ ms/).waitFor()
    await role('button', 'Queries').click()
  })

  it('shortens the operation, not the service, and leaves a phone room for both', async () => {
    await page.setViewportSize(PHONE)
    for (const whole of [page.getByText('step 4', { exact: true }), role('treeitem', /Recommendation/).locator('b')])
      await page.waitForFunction((text) => text.scrollWidth <= text.clientWidth, await whole.elementHandle())
    await picture(page, 'fit-trace-phone')
    await page.setViewportSize(LAPTOP)
    await page.reload()
  })

  it('keeps the width of its timeline, and most rows, when details open', async () => {
    const [{ width }, { height }] = [await timeline(), await boxOf(role('tree', 'Spans'))]
    await role('treeitem', /step 4 /).click()
    await role('link', 'Logs: logs').waitFor()
    await picture(page, 'fit-trace')
    assert.equal((await timeline()).width, width)
    assert.ok((await boxOf(role('tree', 'Spans'))).height > 0.55 * height)
  })

  it('has a divider for the pointer and the keyboard', async () => {
    const [divider, fitted] = [role('separator', 'Width of the span names'), await timeline()]
    await divider.hover()
    await page.mouse.down()
    await page.mouse.move(200, 400)
    await page.mouse.up()
    const dragged = await timeline()
    assert.ok(dragged.width > fitted.width)
    await divider.press('ArrowRight')
    assert.ok((await timeline()).width < dragged.width)
    await divider.press('Enter')
    assert.equal((await timeline()).width, fitted.width)
  })
})

describe('the forms for links', () => {
  const edit = (uid) => page.goto(`${stage.node.url}/connections/datasources/edit/${uid}`)
  const previews = (card = page) => role('list', 'Preview with example values', card)

  async function save(uid) {
    await Promise.all([page.waitForResponse(/\/health/), role('button', /^Save/).click()])
    await page.locator('.source-form .banner').waitFor()
    await page.evaluate(() => scrollTo(0, 0))
    const { jsonData, warnings = [] } = await stage.api(`datasources/uid/${uid}`)
    assert.deepEqual(warnings, [])
    return jsonData
  }

  it('link exemplars to traces', async () => {
    await edit('prom')
    await role('button', 'Add link').click()
    await role('combobox', 'Data source').selectOption('tempo')
    await previews()
      .getByText(/tempo → 4bf92f/)
      .waitFor()
    assert.deepEqual((await save('prom')).exemplarTraceIdDestinations, [{ name: 'trace_id', datasourceUid: 'tempo' }])
  })

  it('try a regular expression on a log line', async () => {
    await edit('logs')
    await role('combobox', 'Match against').selectOption('regex')
    await previews().getByText('finds nothing').waitFor()
    await role('textbox', 'Regular expression').fill('id=(\\w+)')
    await role('textbox', 'Example log line').fill('paid id=abc123')
    await previews().getByText('jaeger → abc123').waitFor()
    await picture(page, 'fit-log-links')
    assert.equal((await save('logs')).derivedFields[0].matcherRegex, 'id=(\\w+)')
  })

  for (const type of ['loki', 'victoriametrics-logs-datasource', 'elasticsearch']) {
    it(`preview the queries that the server writes for a span, to ${type}`, async () => {
      await stage.api('datasources', { uid: type, name: type, type, access: 'proxy', url: stage.url })
      await edit('tempo')
      const logs = role('region', 'Link from spans to logs')
      await role('combobox', 'Data source', logs).selectOption(type)
      for (const name of ['Filter by trace ID', 'Filter by span ID']) await role('checkbox', name).check()
      await role('combobox', 'Data source', role('region', 'Links from spans to metrics')).selectOption('prom')
      const shown = await previews().locator('code').allTextContents()
      await save('tempo')
      const span = { traceId: '4bf92f3577b34da6a3ce929d0e0e4736', spanId: '00f067aa0ba902b7', service: 'checkout', name: 'pay', tags: {} }
      const links = await stage.api('datasources/uid/tempo/span-links', { ...span, start: 1, duration: 1 })
      const queries = links.map(({ url }) => Object.values(JSON.parse(new URL(url, stage.url).searchParams.get('panes')))[0].queries[0])
      assert.deepEqual(
        shown,
        queries.map(({ expr, query }) => expr ?? query),
      )
    })
  }
})

it('finds a type to add by search, beside its form', async () => {
  await page.goto(`${stage.node.url}/datasources/new`)
  assert.ok(await isInSight(role('textbox', 'URL')))
  await picture(page, 'fit-add-source')
  for (const [search, name] of Object.entries({ thanos: /^Prometheus/, mimir: /^Prometheus/, timescale: /^PostgreSQL/ })) {
    await role('searchbox', 'Search types').fill(search)
    await role('radio', name).waitFor()
  }
  await role('searchbox', 'Search types').fill('maria')
  await page.keyboard.press('Enter')
  await page.getByRole('radio', { name: /^MySQL/, checked: true }).waitFor()
  assert.equal(await page.getByRole('radio').count(), 1)
  await role('textbox', 'Name').and(page.locator(':focus')).waitFor()
})

it('leaves the format of a new SQL query to its result, until one is chosen', async () => {
  await stage.api('datasources', {
    uid: 'sql',
    name: 'sql',
    type: 'postgres',
    access: 'proxy',
    url: new URL(stage.url).host,
    user: 'reader',
  })
  await stage.explore('sql')
  assert.equal(await role('combobox', 'Format').inputValue(), 'auto')
  await role('combobox', 'Format').selectOption('time_series')
  await role('button', 'Run').click()
  await page.waitForURL(/time_series/)
  assert.doesNotMatch(page.url(), /autoFormat/)
})

it("starts a new panel in its query, and shows an option's help on focus", async () => {
  await stage.api('dashboards/db', { dashboard: { uid: 'fit', title: 'Fit', panels: [] } })
  await page.goto(`${stage.node.url}/d-edit/fit`)
  await role('button', /^Add panel/)
    .first()
    .click()
  await page.locator('.data-pane .step-body :focus').first().waitFor()
  await picture(page, 'fit-new-panel')
  await page.locator('.options-pane .setting[data-tip] :is(input, select)').first().focus()
  await page.locator('.control-tip').waitFor()
  await picture(page, 'fit-help')
})
