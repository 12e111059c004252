// A newcomer's first queries, with all defaults, in Explore and in a new panel. Each shows its result or a clear error, and then the page
// asks nothing more by itself.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, afterEach, before, describe, it } from 'node:test'
import { FIRST_QUERIES } from '../firstqueries/cases.mjs'
import { startServers } from '../firstqueries/servers.mjs'
import { SOURCE_TYPES } from '../mock/sourcetypes.mjs'
import { startNode } from '../node.mjs'
import { repetition } from '../repetitions.mjs'
import { launch, open, ready } from '../support.mjs'

/** The time, the response, and the response in its final view, for each of two cards. */
const MOST_REQUESTS = 6
const [standIn, stops, pageErrors] = [{}, [], []]
let node, page

// Roles, and the pointer's wait for still frames, would double the cost of a case.
const button = (name, within = page) => within.locator(`xpath=.//button[@aria-label="${name}" or .="${name}"]`)
const press = (name, within) => button(name, within).first().dispatchEvent('click')

/** In the page: notes the requests that can reach a data source. A run is one round of queries. */
function watchQueries() {
  const { fetch } = globalThis
  const asked = (globalThis.asked = { runs: [], open: 0 })
  globalThis.fetch = (address, request) => {
    const response = fetch(address, request)
    if (!/api\/(panels\/preview|ds\/query|datasources\/)/.test(address)) return response
    asked.runs.push(/preview/.test(address) ? (/"requestId":"(\w+)"/.exec(request.body)?.[1] ?? 'time') : 'suggestions')
    asked.open += 1
    const close = () => (asked.open -= 1)
    response.then((one) => one.clone().arrayBuffer()).then(close, close)
    return response
  }
}

/** In the page: what each card shows, in the notation of the cases. Undefined while something is on its way. */
function readResults(mostRequests) {
  if (globalThis.asked.runs.filter((run) => run !== 'suggestions').length > mostRequests) return [{ kind: 'endless', lines: [] }]
  if (globalThis.asked.open > 0 || document.querySelector('main [aria-busy=true], main .loading')) return undefined
  const results = [...document.querySelectorAll('.explore-body, .preview-body')].map((card) => {
    const all = (selector, textOf = (one) => one.textContent) => [...card.querySelectorAll(selector)].map(textOf)
    const rowOf = (row) => [...row.cells].map((cell) => cell.textContent.trim().replace(/^\d{4}-\d\d-\d\d [\d:.]+$/, 'T')).join('|')
    const summary = document.getElementById(card.querySelector('.ts-plot')?.getAttribute('aria-describedby'))?.textContent
    const lastOf = (name) => Number.parseFloat(summary.split(`${name}: last `)[1])
    const kinds = {
      error: all('.blank:has(button) .blank-text'),
      logs: all('.log-line > :last-child'),
      trace: all('.span-row', (row) => row.title),
      nodes: all('.graph-words[y]:not(.second)')
        .filter((text) => /^[a-z]+$/.test(text))
        .toSorted(),
      table: all('.ptable tr', rowOf),
      graph: summary ? all('.legend-name', ({ title }) => `${title} = ${lastOf(title)}`) : [],
    }
    const [kind, lines] = Object.entries(kinds).find(([, found]) => found.length > 0) ?? [card.querySelector('.blank') && 'nothing', []]
    return { kind, lines, notices: all(':scope > p.caption') }
  })
  return results.length > 0 && results.every(({ kind }) => kind) ? results : undefined
}

async function enter(input, editor) {
  if (typeof input === 'string') {
    await editor.locator('.step-body').waitFor()
    if (await button('Code', editor).count()) await press('Code', editor)
  }
  for (const [label, value] of typeof input === 'string' ? [[undefined, input]] : Object.entries(input)) {
    if (label === 'press') {
      await press(value, editor)
      continue
    }
    const labelled = editor.getByLabel(label?.trim() ?? /^(Lucene query|Query)$/, { exact: true })
    const controls = labelled.and(page.locator('input, select, textarea, .cm-content'))
    const field = label === 'Field' && input.Aggregation ? controls.first() : controls.last()
    const tag = await field.evaluate(({ tagName }) => tagName)
    if (tag === 'SELECT') await field.selectOption({ label: value })
    else if (value === true) await field.check()
    else if (tag !== 'DIV') await field.fill(value)
    else await field.press('Control+a').then(() => (value ? page.keyboard.insertText(value) : page.keyboard.press('Delete')))
  }
}

const settled = async () => (await page.waitForFunction(readResults, MOST_REQUESTS)).jsonValue()
const runsAsked = () => page.evaluate(() => globalThis.asked.runs)

/** Fires every timer that is set, without leaving the page's clock ahead of the node's. */
async function passTime() {
  await page.clock.fastForward('10:00')
  await page.clock.setSystemTime(Date.now())
}

/** Runs the queries, and returns their results once the page is proven to be at rest. */
async function run(label) {
  await passTime() // typing asks for suggestions, after a pause
  await button(label).evaluate((element) => {
    globalThis.asked.runs = []
    element.click()
  })
  await page.waitForFunction(() => globalThis.asked.runs.includes('time'))
  await settled()
  const runs = await runsAsked()
  await passTime()
  const results = await settled()
  assert.deepEqual(await runsAsked(), runs, 'the page has sent further requests')
  assert.equal(new Set(runs.filter((one) => one !== 'time' && one !== 'suggestions')).size, 1, `not one round of queries: ${runs}`)
  return results
}

function assertShown({ kind, lines, notices }, expected) {
  const matched = lines.map((line, at) => (expected.lines[at]?.test?.(line) ? expected.lines[at] : line))
  assert.deepEqual({ kind, lines: matched, notices }, { notices: [], ...expected })
}

/** Without loading the page again. */
async function explore(type) {
  await page.evaluate(
    (address) => {
      history.pushState(history.state, '', address)
      dispatchEvent(new PopStateEvent('popstate'))
    },
    `/explore?source=${uidOf(type)}`,
  )
  await page.getByText('No query to run').waitFor()
}

const uidOf = (type) => type.slice(0, 40)
const editorOf = (refId) => page.locator(`[aria-label="Query ${refId}"]`)

/** The default run has each type's first case in one of the two places. */
function forEachCase(place, check) {
  for (const [turn, [type, cases]] of Object.entries(FIRST_QUERIES).entries()) {
    for (const [at, [input, expected, response]] of cases.entries()) {
      ;(at === 0 && turn % 2 === place ? it : repetition)(`${type}: ${JSON.stringify(input)}`, () => {
        standIn.response = response
        return check(type, input, expected)
      })
    }
  }
}

before(async () => {
  const started = (start, stop) => start.then((one) => stops.push(() => one[stop]()) && one)
  const [browser, settingsOf] = await Promise.all([started(launch(), 'close'), startServers(standIn, stops)])
  node = await started(startNode(), 'stop')
  ;({ page } = await open({ browser, mock: node }, '/healthz', { viewport: { width: 1100, height: 700 } }))
  page.on('pageerror', (error) => pageErrors.push(error))
  page.on('dialog', (question) => question.accept())
  await page.clock.install()
  await page.addInitScript(watchQueries)
  const add = async (path, data) => assert.ok((await page.request.post(`${node.url}/api/${path}`, { data })).ok(), JSON.stringify(data))
  for (const type of Object.keys(FIRST_QUERIES))
    await add('datasources', { uid: uidOf(type), name: type, type, access: 'proxy', isDefault: type === 'prometheus', ...settingsOf(type) })
  await add('dashboards/db', { dashboard: { uid: 'first', title: 'First', panels: [] } })
})
afterEach(() => assert.deepEqual(pageErrors.splice(0), []))
after(() => Promise.all(stops.map((stop) => stop())))

it('has ten queries for each type that can be added', () => {
  const offered = SOURCE_TYPES.filter(({ position, capabilities }) => position && capabilities.includes('queries'))
  assert.deepEqual(
    Object.fromEntries(Object.entries(FIRST_QUERIES).map(([type, cases]) => [type, cases.length])),
    Object.fromEntries(offered.map(({ id, newId }) => [newId ?? id, 10])),
  )
})

describe('in Explore', () => {
  before(() => page.goto(`${node.url}/explore`).then(() => ready(page, 'explore')))

  forEachCase(1, async (type, input, expected) => {
    await explore(type)
    await enter(input, editorOf('A'))
    const [result, ...more] = await run('Run')
    assertShown(result, expected)
    assert.deepEqual(more, [])
    await page.locator(`.explore-queries[aria-expanded=${['error', 'nothing'].includes(expected.kind)}]`).waitFor()
  })

  async function runBoth(first, second) {
    await explore('grafana-postgresql-datasource')
    await enter(first, editorOf('A'))
    await press('Add query')
    await enter(second, editorOf('B'))
    return run('Run')
  }

  it('shows and downloads every row of two queries, also equal ones', async () => {
    const [{ lines }] = await runBoth('select region, amount from orders where id > 2', 'select region, amount from orders where id = 4')
    const rows = ['Query|region|amount', 'A|north|30.5', 'A|north|30.5', 'B|north|30.5']
    assert.deepEqual(lines, rows)
    const [download] = await Promise.all([page.waitForEvent('download'), press('Download CSV')])
    assert.deepEqual((await readFile(await download.path(), 'utf8')).trim().replaceAll(',', '|').split(/\r?\n/), rows)
  })

  it('shows the rows that a graph cannot draw in a table below it', async () => {
    const results = await runBoth('select created_at as time, amount from orders order by 1', 'select count(*) from orders')
    assert.deepEqual(results, [
      { kind: 'graph', lines: ['amount = 30.5'], notices: [] },
      { kind: 'table', lines: ['count', '4'], notices: [] },
    ])
  })

  it('does not count logs that were cut as complete', async () => {
    const type = 'victoriametrics-logs-datasource'
    standIn.response = FIRST_QUERIES[type][0][2]
    await explore(type)
    await enter({ Query: '*', 'Line limit': '3' }, editorOf('A'))
    assert.match((await run('Run'))[0].notices.join(), /\b3\b/)
    await page.getByText('Lines: 3 of at least 3').waitFor()
  })

  it('gives each series a column in the table', async () => {
    await explore('graphite')
    await enter('aliasByNode(servers.*.load, 1)', editorOf('A'))
    await run('Run')
    await press('Table')
    await page.getByRole('columnheader', { name: /^b/ }).waitFor()
    assert.match((await settled())[0].lines[0], /^time\|a\|b$/i)
  })
})

describe('in a new panel', () => {
  before(async () => {
    await page.goto(`${node.url}/d-edit/first`)
    await ready(page, 'editor')
    await press('Add panel')
  })

  forEachCase(0, async (type, input, expected) => {
    await press('Remove A')
    await press('Add query')
    await editorOf('A').getByLabel('Data source', { exact: true }).selectOption(uidOf(type))
    await enter(input, editorOf('A'))
    const [result] = await run('Run queries')
    // A new panel is a graph. It draws what it can of other results, or else says that they need a table.
    const isEmptyGraph = result.kind === 'graph' && result.lines.every((line) => line.endsWith('NaN'))
    if (expected.kind === 'nothing' && isEmptyGraph) return
    if (['graph', 'error', 'nothing'].includes(expected.kind)) assertShown(result, expected)
    else if (result.kind !== 'graph') assert.match([...result.lines, ...result.notices].join(), /Try a table/)
  })
})
