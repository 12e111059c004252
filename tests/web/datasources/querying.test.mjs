// Explore and the panel editor against a real node, a real Prometheus, and mocks of the other data sources.
import assert from 'node:assert/strict'
import { after, afterEach, before, describe, it } from 'node:test'
import { startNode } from '../node.mjs'
import { startPrometheus } from '../prometheus.mjs'
import { startSources } from '../sources.mjs'
import { PHONE, axe, launch, open, picture, ready, setColorScheme } from '../support.mjs'

const WIDE = { width: 1440, height: 900 }
let browser, node, prometheus, sources, page, errors

async function api(path, data) {
  const response = await page.request.fetch(`${node.url}/api/${path}`, { method: data ? 'POST' : 'GET', data })
  assert.ok(response.ok(), await response.text())
  return response.json()
}

const role = (kind, name, within = page) => within.getByRole(kind, { name, exact: typeof name === 'string' })
const field = (name, within = page) => within.getByLabel(name, { exact: true })
const press = (name, within) => role('button', name, within).click()
const unfold = (within) => press(/^Edit queries/, within)
const waitForText = (words, within = page.locator('main')) => within.getByText(words).first().waitFor()
const code = (within = page) => within.locator('.cm-content[aria-label="Query"]')
const panes = () => Object.values(JSON.parse(new URL(page.url()).searchParams.get('panes')))

async function pick(button, option, within) {
  await press(button, within)
  await role('option', option, page.locator('.popover')).click()
}

async function complete(typed, offered) {
  await page.keyboard.type(typed)
  await page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)').getByText(offered, { exact: true }).click()
}

async function explore(query = '') {
  await page.goto(`${node.url}/explore?${query}`)
  await ready(page, 'explore')
}

async function followLink(menuItem) {
  await press('Share')
  await role('menuitem', menuItem).click()
  await waitForText('Link copied', page)
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()))
  await ready(page, 'explore')
  return panes()
}

async function checkAppearance(name, viewport = WIDE, colorScheme = 'light') {
  await page.setViewportSize(viewport)
  await setColorScheme(page, colorScheme)
  await page.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth)
  errors.push(...(await axe(page)))
  await picture(page, name)
  await page.setViewportSize(WIDE)
}

/** Selects by keyboard. fill() can insert its text before the editor has noticed the selection. */
async function replaceCode(text) {
  await code().press('Control+a')
  await page.keyboard.insertText(text)
}

before(async () => {
  ;[browser, node, prometheus, sources] = await Promise.all([launch(), startNode(), startPrometheus(), startSources()])
  ;({ page, errors } = await open({ browser, mock: node }, '/explore', {
    viewport: WIDE,
    permissions: ['clipboard-read', 'clipboard-write'],
  }))
  const add = (uid, type, more) => api('datasources', { uid, name: uid, type, access: 'proxy', ...more })
  await add('prom', 'prometheus', { url: prometheus.url, isDefault: true, jsonData: { timeInterval: '1s' } })
  await add('logs', 'loki', { url: sources.url })
  for (const type of ['graphite', 'elasticsearch', 'influxdb']) await add(type, type, { url: sources.url, database: 'shop' })
  await add('test', 'testdata')
})
afterEach(() => assert.deepEqual(errors.splice(0), []))
after(() => Promise.all([browser?.close(), node?.stop(), prometheus?.remove(), sources?.stop()]))

describe('Explore', () => {
  it('completes metrics, labels and values, and shows the result as a graph and as a table', async () => {
    await explore('from=now-5m')
    await code().click()
    await complete('go_gorout', 'go_goroutines')
    await complete('{j', 'job')
    await complete('="', 'itself')
    await page.keyboard.press('Control+Enter')
    await role('application', /go_goroutines/).waitFor()
    assert.equal(panes()[0].queries[0].expr, 'go_goroutines{job="itself"}')
    await press('Table')
    await role('cell', 'itself').waitFor()
    await page.goBack()
    await role('application', /go_goroutines/).waitFor()
  })

  it('finds a metric in the metrics browser of a second pane, which follows the range of the first', async () => {
    await press('Split')
    const right = role('region', 'Right pane')
    await role('application', /go_goroutines/, right).waitFor()
    await unfold(right)
    await press('Metrics browser', right)
    await role('textbox', 'Metrics').fill('cpu process')
    await role('listbox', 'Metrics').selectOption('process_cpu_seconds_total')
    await role('listbox', 'Labels').selectOption('job')
    await role('listbox', 'Values of job').selectOption('itself')
    await waitForText('Total user and system CPU time')
    await checkAppearance('explore-browser')
    await press('Use as rate')
    await role('button', /^Time range/, right).click()
    await press('Last 15 minutes')
    await role('application', /rate\(process_cpu_seconds_total\{job="itself"\}/, right).waitFor()
    assert.deepEqual(
      panes().map(({ range }) => range.from),
      ['now-15m', 'now-15m'],
    )
    await checkAppearance('explore-split', WIDE, 'dark')
  })

  it('shares both panes by a short link', async () => {
    const shared = panes()
    assert.deepEqual(await followLink('Copy short link'), shared)
    await role('region', 'Right pane').waitFor()
  })

  it('shares the style and the range that are on the screen, in sync, however late the link is copied', async () => {
    const left = role('region', 'Left pane')
    await role('application', /rate/, role('region', 'Right pane')).waitFor()
    await field('Style', left).selectOption('bars')
    const asked = page.waitForRequest((request) => request.postData()?.includes('requestId'))
    await press('Run', left)
    const { now } = (await asked).postDataJSON()
    await left.locator('[aria-busy=false]').waitFor()
    const [a, b] = await followLink(/^Copy link with/)
    const range = { from: String(now - 15 * 60_000), to: String(now) }
    assert.deepEqual([a.range, b.range], [range, range])
    assert.equal(await field('Style', left).inputValue(), 'bars')
  })

  it("shows the data source's error for an invalid query, and runs a query from the history instead", async () => {
    await explore('source=prom&query=rate((&from=now-5m')
    await waitForText('parse error')
    await press('History')
    const entry = page.getByRole('listitem').filter({ hasText: 'go_goroutines' })
    await press('Starred', entry)
    await entry.locator('[aria-pressed=true]').waitFor()
    await checkAppearance('explore-history', PHONE)
    await press('Run', entry)
    await role('application', /go_goroutines/).waitFor()
  })

  it('completes LogQL, and shows logs that can be filtered', async () => {
    await unfold()
    await field('Data source').selectOption('logs')
    await code().click()
    await complete('{', 'app')
    await complete('="s', 'shop')
    await page.keyboard.press('Shift+Enter')
    await waitForText('<b>card</b> declined')
    assert.equal(panes()[0].queries[0].expr, '{app="shop"}')
    await checkAppearance('explore-logs', { width: 820, height: 1000 })
    await field('Search log lines').fill('PAID')
    await waitForText('Lines: 1 of 3')
    await followLink('Copy link')
    await waitForText('Lines: 1 of 3')
  })

  it('keeps the query of a deleted data source when another one replaces it', async () => {
    await explore('source=gone&query=up')
    await waitForText('gone was not found. prom is used instead')
    await field('Data source').selectOption('prom')
    assert.equal(await code().textContent(), 'up')
  })

  it('collapses many queries, so that the graph is on the first screen', async () => {
    await explore(`left=${JSON.stringify({ datasource: 'prom', queries: [1, 2, 3, 4, 5].map((value) => ({ expr: `vector(${value})` })) })}`)
    await waitForText('5 series')
    await unfold()
    await waitForText('vector(5)', role('group', 'Query E'))
    assert.ok((await role('group', 'Result').boundingBox()).y < WIDE.height - 300)
    await checkAppearance('explore-collapsed')
    await press('Expand C')
    assert.equal(await code().textContent(), 'vector(3)')
  })

  it('mixes data sources and an expression, and adds them to a new dashboard', async () => {
    await explore(`left=${JSON.stringify({ datasource: 'prom', queries: [{ expr: 'vector(1)' }] })}`)
    await waitForText('1 series')
    await unfold()
    await press('Add query')
    await field('Data source', role('group', 'Query B')).selectOption('test')
    await press('Add expression')
    await press('Run')
    await waitForText('3 series')
    assert.equal(panes()[0].datasource, '-- Mixed --')
    await press('Add to dashboard')
    await press('Open in the editor')
    await ready(page, 'newdashboard')
    await page.locator('main').getByRole('textbox').first().fill('Explored')
    await page.keyboard.press('Enter')
    await ready(page, 'editor')
    await role('application', /vector\(1\)/).waitFor()
    await role('button', /^Time range.*Last (1 )?hour/).waitFor()
  })
})

describe('the builders', () => {
  async function takeSuggested(label, value, within) {
    await field(label, within).focus()
    await page.locator(`datalist option[value="${value}"]`).first().waitFor({ state: 'attached' })
    await field(label, within).fill(value)
  }

  it('write PromQL, and switch to code and back without changing it', async () => {
    await explore('source=prom&from=now-5m')
    await press('Builder')
    await takeSuggested('Metric', 'process_cpu_seconds_total')
    await press('Add filter')
    await takeSuggested('Label', 'job')
    await takeSuggested('Value', 'itself')
    for (const [at, operation] of [/^rate/, /^sum Agg/].entries()) {
      await press('Add operation')
      await pick('Operation', operation, role('group', `Operations ${at + 1}`))
    }
    await pick('Labels', 'job')
    await press('Done')
    await field('Legend').fill('of {{job}}')
    await press('Run')
    await waitForText('of itself')
    const expr = 'sum by (job) (rate(process_cpu_seconds_total{job="itself"}[$__rate_interval]))'
    assert.deepEqual([panes()[0].queries[0].expr, panes()[0].queries[0].editorMode], [expr, 'builder'])
    await unfold()
    await checkAppearance('explore-promql-builder')
    await press('Code')
    await replaceCode('sum(up)BY(job)')
    await press('Builder')
    assert.equal(await field('Metric').inputValue(), 'up')
    await press('Code')
    assert.equal(await code().textContent(), 'sum(up)BY(job)')
    await replaceCode('up # why')
    await page.getByRole('button', { name: 'Builder', disabled: true }).waitFor()
  })

  it('write a Graphite target, and continue in the text editor', async () => {
    await explore('source=graphite')
    await takeSuggested('Series', 'web')
    await press('Add function')
    await takeSuggested('Function', 'scale')
    await field('Arguments').fill('2')
    await press('Run')
    await waitForText('1 series')
    assert.match(sources.requests.at(-1), /target=scale\(web,.2\)/)
    await unfold()
    await press('Code')
    assert.equal(await code().textContent(), 'scale(web, 2)')
  })

  it('write InfluxQL as the server does', async () => {
    await field('Data source').selectOption('influxdb')
    await takeSuggested('Measurement', 'cpu')
    await press('Run')
    await waitForText('cpu.mean')
    await unfold()
    await waitForText('SELECT mean("value") FROM "cpu" WHERE')
    assert.match(sources.requests.at(-1), /SELECT.mean\("value"\).FROM."cpu".WHERE/)
    await picture(page, 'explore-influx')
  })

  it('write Elasticsearch aggregations without the settings of a previous type', async () => {
    await field('Data source').selectOption('elasticsearch')
    await field('Aggregation').selectOption('percentiles')
    await takeSuggested('Field', 'load', role('group', 'Metrics 1'))
    await field('Percentiles').fill('50')
    await field('Aggregation').selectOption('avg')
    await press('Run')
    await waitForText('Average')
    assert.match(sources.requests.at(-1), /"avg":\{"field":"load"\}/)
    await checkAppearance('explore-elastic', WIDE, 'dark')
  })

  it('work in alert rules too', async () => {
    await page.goto(`${node.url}/alerting/new`)
    await code().click()
    await complete('go_gorout', 'go_goroutines')
    await picture(page, 'rule-of-promql')
    await field('Data source').selectOption('graphite')
    await takeSuggested('Series', 'web')
    await role('application', /web|A/).waitFor()
    await checkAppearance('rule-of-graphite')
  })
})

describe('the panel editor', () => {
  const PANEL = {
    id: 1,
    type: 'timeseries',
    title: 'Threads',
    gridPos: { x: 0, y: 0, w: 12, h: 8 },
    datasource: { type: 'prometheus', uid: 'prom' },
    timeFrom: '2m',
    foreign: [1],
    targets: [{ refId: 'A', expr: 'go_threads{job="$job"}', legendFormat: 'threads', foreign: 2 }],
    fieldConfig: { defaults: { custom: { foreign: 3 } }, overrides: [] },
  }
  const OTHER = {
    id: 2,
    type: 'stat',
    title: 'Other',
    gridPos: { x: 12, y: 0, w: 12, h: 8 },
    datasource: { uid: 'test' },
    targets: [{ refId: 'A', alias: 'borrowed' }],
  }
  const preview = () => role('region', 'Preview')
  const find = (words) => field('Search options').fill(words)
  const prometheusRequests = async () =>
    (await (await fetch(`${prometheus.url}/metrics`)).text()).match(/^prometheus_http_requests_total.*\/api\/v1\/(query|series|label).*$/gm)

  /** The milliseconds from a keystroke in the field to the first frame after the preview has changed. */
  const timeToDraw = (input, value) =>
    input.evaluate(async (element, typed) => {
      const began = performance.now()
      element.value = typed
      element.dispatchEvent(new Event('input', { bubbles: true }))
      while (!document.querySelector('.preview-body').textContent.includes(typed)) {
        if (performance.now() - began > 30_000) throw new Error(`${typed} is not drawn`)
        await new Promise(requestAnimationFrame)
      }
      return performance.now() - began
    }, value)

  it('previews a changed option without querying the data source', async (test) => {
    const job = { name: 'job', type: 'query', datasource: PANEL.datasource, query: 'label_values(up, job)', refresh: 2 }
    await api('dashboards/db', {
      dashboard: {
        uid: 'e',
        title: 'Edited',
        schemaVersion: 41,
        time: { from: 'now-5m', to: 'now' },
        templating: { list: [job] },
        panels: [PANEL, OTHER],
      },
    })
    await page.goto(`${node.url}/d/e?editPanel=1`)
    await waitForText(/^threads$/, preview())
    await checkAppearance('panel-editor')
    const requests = await prometheusRequests()
    const times = []
    for (let round = 0; round < 15; round += 1) times.push(await timeToDraw(field('Display name'), `name ${round}`))
    times.sort((a, b) => a - b)
    test.diagnostic(`an option is drawn after ${Math.round(times[7])} ms (median), ${Math.round(times[0])} ms at best`)
    assert.deepEqual(await prometheusRequests(), requests)
  })

  it('finds options, lists the modified ones, and resets one', async () => {
    await find('line wid')
    await field('Line width').fill('99')
    await waitForText('Expected a number from 0 to 20.')
    await field('Line width').fill('3')
    await find('')
    await field('Only changed options, 3').check()
    await press('Reset Display name')
    assert.deepEqual(await page.locator('.option-section label').allTextContents(), ['Title', 'Display name', 'Line width'])
    await field('Only changed options, 2').uncheck()
  })

  it('uses the results of another panel', async () => {
    await press('Add query')
    await field('Data source', role('group', 'Query B')).selectOption('-- Dashboard --')
    await field('Use the results of').selectOption('Other')
    await waitForText('borrowed', preview())
    await press('Remove B')
  })

  it('shows the data before and after a transformation', async () => {
    await role('tab', /Transformations/).click()
    await pick('Add transformation', /^Organize fields /)
    await field('Rename to', role('group', 'threads')).fill('workers')
    await press('Before and after')
    await role('columnheader', /threads/, role('group', 'Before')).waitFor()
    await role('columnheader', /workers/, role('group', 'After')).scrollIntoViewIfNeeded()
  })

  it('changes the panel type, and previews overrides and value mappings', async () => {
    await press('Visualization')
    await press(/^Stat /, role('group', 'Suggested for your data'))
    await find('overrides')
    await press('Add override')
    await field('Field', role('group', 'Override 1')).fill('workers')
    await pick('Add property', 'Unit')
    await pick('Unit', /^Percent \(0–100/)
    await waitForText('%', preview())
    await find('mappings')
    await press('Add mapping')
    await field('Type', role('group', 'Mappings 1')).selectOption('Range')
    await field('From').fill('1')
    await field('Display text').fill('busy')
    await waitForText('busy', preview())
    await find('threshold steps')
    await press('Add threshold')
    await field('From', role('group', 'Threshold steps 3')).fill('5')
    await find('')
    await page.getByLabel('Only changed options').check()
    await checkAppearance('panel-editor-changed', WIDE, 'dark')
    await checkAppearance('panel-editor-phone', PHONE)
  })

  it('saves the changes and preserves unknown fields', async () => {
    await page.keyboard.press('Control+s')
    await Promise.all([page.waitForResponse(/dashboards\/db/), press('Save', page.getByRole('dialog'))])
    const [saved] = (await api('dashboards/uid/e')).dashboard.panels
    const { defaults, overrides } = saved.fieldConfig
    assert.deepEqual([saved.type, saved.foreign, saved.datasource], ['stat', PANEL.foreign, PANEL.datasource])
    assert.deepEqual(saved.targets, [{ ...PANEL.targets[0], datasource: PANEL.datasource }])
    assert.deepEqual(defaults.custom, { foreign: 3, lineWidth: 3 })
    assert.deepEqual(
      defaults.thresholds.steps.map(({ value }) => value),
      [null, 5, 80],
    )
    assert.deepEqual(overrides, [{ matcher: { id: 'byName', options: 'workers' }, properties: [{ id: 'unit', value: 'percent' }] }])
  })

  it('passes the legend format of a query to Explore', async () => {
    await page.goto(`${node.url}/d/e`)
    await page.locator('[data-panel-id="1"][data-state="done"] [aria-haspopup]').click()
    await role('menuitem', /^Explore/).click()
    await ready(page, 'explore')
    await unfold()
    assert.equal(await field('Legend').inputValue(), 'threads')
  })
})
