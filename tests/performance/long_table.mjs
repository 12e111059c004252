// Measures the longest tasks while a table of 100,000 rows loads, scrolls, sorts, filters and downloads. The target is 100 ms.
// Uses MDASH_SERVER and MDASH_WEB_DIST as the browser tests do.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { longestTask } from '../web/longesttask.mjs'
import { startNode } from '../web/node.mjs'
import { launch, open, ready } from '../web/support.mjs'

const ROWS = 100_000
const rows = Array.from({ length: ROWS }, (_, i) => [
  1_767_225_600_000 + i * 1000,
  i,
  `web-${(i * 7919) % ROWS}`,
  (i * 31) % 997,
  `site ${i % 7}`,
])
const panel = {
  id: 1,
  type: 'table',
  title: 'Long',
  gridPos: { x: 0, y: 0, w: 24, h: 20 },
  fieldConfig: { defaults: { custom: { filterable: true } } },
  targets: [{ refId: 'A', scenarioId: 'csv_content', csvContent: ['time,id,host,amount,site', ...rows].join('\n') }],
}

const [browser, node] = await Promise.all([launch(), startNode()])
try {
  const { page } = await open({ browser, mock: node }, '/api/health')
  page.setDefaultTimeout(180_000)
  const post = (path, data) => page.request.post(`${node.url}/api/${path}`, { data, failOnStatusCode: true })
  const scrollTo = (part) =>
    page.locator('.table-scroll').evaluate((box, to) => {
      box.scrollTo(0, box.scrollHeight * to)
      return new Promise(requestAnimationFrame)
    }, part)
  const measure = async (name, act) => {
    const { clock, processor } = await longestTask(page, async () => {
      await act()
      await page.locator('.ptable:not([aria-busy])').waitFor()
    })
    process.stdout.write(`${name}: longest task ${Math.round(clock)} ms (processor ${Math.round(processor)} ms)\n`)
  }
  await post('datasources', { name: 'Rows', type: 'testdata', access: 'proxy', isDefault: true })
  await post('dashboards/db', { dashboard: { uid: 'long', title: 'Long', schemaVersion: 41, panels: [panel] } })
  await page.goto(`${node.url}/d/long`)
  await ready(page, 'dashboard')
  await measure('load all rows', () => scrollTo(1).then(() => page.locator(`[aria-rowindex="${ROWS + 1}"]`).waitFor()))
  await measure('scroll', async () => {
    for (let step = 30; step >= 0; step -= 1) await scrollTo(step / 30)
  })
  await measure('sort numbers', () => page.click('[title="amount"]'))
  await measure('sort texts', () => page.click('[title="host"]'))
  await measure('filter', () => page.fill('[aria-label="Filter site"]', '3'))
  await measure('download', async () => {
    await page.click('[aria-label="Menu of Long"]')
    const [file] = await Promise.all([page.waitForEvent('download'), page.click('[role="menuitem"]:has-text("CSV")')])
    assert.equal(
      readFileSync(await file.path(), 'utf8')
        .trim()
        .split('\n').length,
      ROWS + 1,
    )
  })
} finally {
  await browser.close()
  await node.stop()
}
