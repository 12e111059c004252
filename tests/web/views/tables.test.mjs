// Long tables, CSV files and the inspector on a real node.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, it } from 'node:test'
import { startNode } from '../node.mjs'
import { axe, launch, open, picture, ready } from '../support.mjs'

const [START, ROWS] = [1_767_225_600_000, 10_500]
let browser, node, page

const lines = (count, line) => Array.from({ length: count }, (_, i) => line(i)).join('\n')
const LONG = `time,amount,site\n${lines(ROWS, (i) => `${new Date(START + i * 1000).toJSON()},${i},${i < ROWS - 2 ? 'north' : 'south'}`)}`
const NOTES = `id,note\n${lines(500, (i) => `${i},${'some words '.repeat(10 + (i % 5) * 10)}`)}`
const target = (csvContent) => ({ refId: 'A', scenarioId: 'csv_content', csvContent })
const FILTERABLE = { fieldConfig: { defaults: { custom: { filterable: true } } } }

const post = (path, data) => page.request.post(`${node.url}/api/${path}`, { data, failOnStatusCode: true })
const button = (name) => page.getByRole('button', { name, exact: true })
const cell = (name) => page.getByRole('cell', { name, exact: true })
const scrollToEnd = () => page.locator('.table-scroll').evaluate((box) => box.scrollTo(0, box.scrollHeight))

async function show(type, csv, more, search = '') {
  const panels = [{ id: 1, type, title: 'Sales', gridPos: { x: 0, y: 0, w: 12, h: 12 }, targets: [target(csv)], ...more }]
  await page.goto('about:blank')
  await post('dashboards/db', { overwrite: true, dashboard: { uid: 'sales', title: 'Sales', schemaVersion: 41, panels } })
  await page.goto(`${node.url}/d/sales?from=${START}&to=${START + ROWS * 1000}${search}`)
  await ready(page, 'dashboard')
}

async function downloaded(control) {
  const [file] = await Promise.all([page.waitForEvent('download'), control.click()])
  return readFileSync(await file.path(), 'utf8')
    .trim()
    .replaceAll('\r', '')
}

async function csvItem() {
  await button('Menu of Sales').click()
  return page.getByRole('menuitem', { name: 'Download CSV' })
}

before(async () => {
  ;[browser, node] = await Promise.all([launch(), startNode()])
  ;({ page } = await open({ browser, mock: node }, '/api/health', { viewport: { width: 1440, height: 900 } }))
  await post('datasources', { uid: 'rows', name: 'Rows', type: 'testdata', access: 'proxy', isDefault: true })
})
after(async () => {
  await browser?.close()
  await node?.stop()
})

it('a chart downloads the rows of its query, and is queried at full width when viewed alone', async () => {
  await show('timeseries', LONG)
  assert.equal(await downloaded(await csvItem()), LONG)
  await button('Menu of Sales').click()
  await Promise.all([
    page.waitForRequest((request) => request.url().endsWith('/view') && request.postDataJSON().panels?.[0]?.width > 1300),
    page.getByRole('menuitem', { name: /^View/ }).first().click(),
  ])
})

it('a table sorts and filters over all rows', async () => {
  await show('table', LONG, FILTERABLE)
  await button('amount').press('Enter')
  await button('amount').press('Enter')
  await cell('10499').waitFor()
  await button('Values of site').click()
  await page.getByRole('checkbox', { name: 'south' }).check()
  await page.getByText(/^2 of 10,?500 rows$/).waitFor()
  assert.deepEqual(await page.locator('tbody td:nth-child(2)').allTextContents(), ['10499', '10498'])
  assert.deepEqual(await axe(page), [])
  await picture(page, 'table-filter')
})

it('a table that is viewed alone scrolls to its last row inside the panel', async () => {
  await show('table', LONG, {}, '&viewPanel=1')
  await scrollToEnd()
  await cell('10499').waitFor()
  assert.ok((await page.locator('tr').count()) < 100)
  assert.ok(await page.evaluate(() => document.body.scrollHeight <= innerHeight))
  await picture(page, 'table-alone')
})

it('text wraps, and a column is resized by pointer and keys', async () => {
  await show('table', NOTES, { fieldConfig: { defaults: { custom: { wrapText: true } } } })
  const header = page.getByRole('columnheader', { name: 'id' })
  const { x, y, width } = await header.boundingBox()
  await page.mouse.move(x + width - 3, y + 10)
  await page.mouse.down()
  await page.mouse.move(x + width + 47, y + 10)
  await page.mouse.up()
  await button('id').press('Shift+ArrowLeft')
  assert.ok(Math.abs((await header.boundingBox()).width - width - 30) < 2)
  await scrollToEnd()
  const [last, box] = [await cell('499').boundingBox(), await page.locator('.table-scroll').boundingBox()]
  assert.ok(last.height > 60 && last.y < box.y + box.height)
  await picture(page, 'table-wrapped')
})

it('a link opens the inspector, which has the JSON, the response and the data of both stages', async () => {
  const transformations = [{ id: 'limit', options: { limitField: 1 } }]
  await show('stat', 'name,n\n=a,1\nb,2', { transformations }, '&inspect=panel-1&inspectTab=json')
  await page.getByText('"limitField": 1').waitFor()
  await page.getByRole('tab', { name: 'Query and response' }).click()
  await page.getByText('"status": 200').waitFor()
  await picture(page, 'inspect-query')
  await page.getByRole('tab', { name: 'Data' }).click()
  assert.equal(await downloaded(button('Download CSV')), "name,n\n'=a,1")
  await page.getByLabel('Apply transformations').uncheck()
  await cell('b').waitFor()
  assert.equal(await downloaded(button('Download CSV')), "name,n\n'=a,1\nb,2")
  assert.deepEqual(await axe(page), [])
  await picture(page, 'inspect-data')
  await page.keyboard.press('Escape')
  await page.waitForURL((url) => !url.search.includes('inspect'))
})

it('Explore downloads the rows of its query', async () => {
  const queries = [target('time,n,site\n2026-01-01T00:00:00Z,1.23456789012,north')]
  const panes = JSON.stringify({ a: { datasource: 'rows', queries, range: { from: 'now-1h', to: 'now' } } })
  await page.goto(`${node.url}/explore?${new URLSearchParams({ panes })}`)
  assert.equal(await downloaded(button('Download CSV').first()), 'time,n,site\n2026-01-01T00:00:00.000Z,1.23456789012,north')
})

it('long numbers keep their digits in the table, its order, its CSV file and the inspector', async () => {
  const ids = ['7340982211456700022', '5', '7340982211456700021']
  await show('table', `id\n${ids.join('\n')}`)
  await page.getByRole('columnheader').getByRole('button').first().click()
  await page.locator('[aria-sort="ascending"]').waitFor()
  assert.deepEqual(await page.getByRole('cell').allInnerTexts(), ids.toSorted())
  assert.deepEqual((await downloaded(await csvItem())).split('\n').slice(1).toSorted(), ids.toSorted())
  await show('table', `id\n${ids[0]}`, {}, '&inspect=1&inspectTab=query')
  await page
    .getByRole('dialog')
    .getByText(/\[\s+7340982211456700022\s+\]/)
    .waitFor()
})

it('with a node that sends only the first rows, sorting and the download say so', async () => {
  await page.route('**/view', (route) =>
    route.continue({
      postData: JSON.stringify(route.request().postDataJSON(), (key, value) => (['data', 'allRows'].includes(key) ? undefined : value)),
    }),
  )
  await show('table', LONG)
  await button('amount').click()
  await page.getByText(/^Only the first 10,?000 of/).waitFor()
  await (await csvItem()).click()
  await page.getByRole('dialog').getByText('The first 10000 of 10500 rows').waitFor()
  await picture(page, 'csv-limit')
  assert.equal((await downloaded(button('Download anyway'))).split('\n').length, 10_001)
})
