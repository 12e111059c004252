// Measures the editor with 100 charts: the longest tasks during scrolling and dragging, and the time to draw a changed option.
// Uses MDASH_SERVER and MDASH_WEB_DIST as the browser tests do.
import { longestTask } from '../web/longesttask.mjs'
import { startNode } from '../web/node.mjs'
import { launch, open } from '../web/support.mjs'

const PANELS = 100
const datasource = { type: 'testdata', uid: 'walks' }
const panels = Array.from({ length: PANELS }, (_, at) => ({
  id: at + 1,
  type: 'timeseries',
  title: `Chart ${at + 1}`,
  gridPos: { x: (at % 4) * 6, y: Math.floor(at / 4) * 7, w: 6, h: 7 },
  datasource,
  targets: [{ refId: 'A', scenarioId: 'random_walk', seriesCount: 5 }],
}))

const drawn = (page, id) => page.locator(`[data-panel-id="${id}"][data-state="done"]`).waitFor({ state: 'attached' })
const nextFrame = (page) => page.evaluate(() => new Promise(requestAnimationFrame))

async function measure(page, name, act) {
  const { clock, processor } = await longestTask(page, act)
  process.stdout.write(`${name}: longest task ${Math.round(clock)} ms (processor ${Math.round(processor)} ms)\n`)
}

/** Runs in the page: the median, in ms, from a new value of `field` to the preview that shows it. */
async function timeToDraw(field) {
  const times = []
  for (let round = 0; round < 21; round += 1) {
    const began = performance.now()
    field.value = `name ${round}`
    field.dispatchEvent(new Event('input', { bubbles: true }))
    while (!document.querySelector('.preview-body').textContent.includes(field.value)) await new Promise(requestAnimationFrame)
    times.push(Math.round(performance.now() - began))
  }
  return times.toSorted((a, b) => a - b)[10]
}

async function scroll(page) {
  for (let row = 0; row < PANELS / 4; row += 1) {
    await drawn(page, row * 4 + 4)
    await page.mouse.wheel(0, 7 * 38)
    await nextFrame(page)
  }
}

async function drag(page, handle, dx, dy) {
  const { x, y } = await page.locator(handle).boundingBox()
  await page.mouse.move(x + 10, y + 10)
  await page.mouse.down()
  await page.mouse.move(x + 10 + dx, y + 10 + dy, { steps: 30 })
  await page.mouse.up()
  await page.locator('.tile.held').waitFor({ state: 'detached' })
  await page.locator('[data-draft="kept"]').waitFor()
}

const [browser, node] = await Promise.all([launch(), startNode()])
try {
  const { page } = await open({ browser, mock: node }, '/api/health')
  const post = (path, data) => page.request.post(`${node.url}/api/${path}`, { data, failOnStatusCode: true })
  await post('datasources', { ...datasource, name: 'Walks', access: 'proxy' })
  await post('dashboards/db', { dashboard: { uid: 'hundred', title: 'Hundred', schemaVersion: 39, panels } })
  await page.goto(`${node.url}/d-edit/hundred`)
  await drawn(page, 12)
  await measure(page, 'scrolling', () => scroll(page))
  await page.locator('[data-tile="panel-1"] .tile-grip').hover()
  await measure(page, 'dragging', () => drag(page, '[data-tile="panel-1"] .tile-grip', 1000, 550))
  await measure(page, 'resizing', () => drag(page, '[data-tile="panel-2"] .tile-corner', 500, 300))
  await page.getByRole('button', { name: /^Edit\W+Chart 2\b/ }).click()
  await page.locator('.preview-body').getByRole('application').waitFor()
  process.stdout.write(`an option is drawn after ${await page.getByLabel('Display name', { exact: true }).evaluate(timeToDraw)} ms\n`)
} finally {
  await Promise.all([browser.close(), node.stop()])
}
