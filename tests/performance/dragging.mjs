// The longest tasks of the browser's main thread while 100 charts scroll, and while one of them is dragged and resized.
// MDASH_SERVER=… MDASH_WEB_DIST=… node tests/performance/dragging.mjs; ends with 1 if a task took more than 50 ms.
import { startNode } from '../web/node.mjs'
import { launch, open } from '../web/support.mjs'

const [PANELS, LIMIT_MS] = [100, 50]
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

/** Processor time leaves out what other programs took from a task. */
async function measure(page, name, act) {
  const browser = page.context().browser()
  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] })
  await act()
  const { traceEvents } = JSON.parse(await browser.stopTracing())
  const main = new Set(traceEvents.filter((event) => event.args?.name === 'CrRendererMain').map(({ pid, tid }) => `${pid} ${tid}`))
  const tasks = traceEvents.filter((event) => event.name === 'RunTask' && main.has(`${event.pid} ${event.tid}`))
  const [longest, busiest] = ['dur', 'tdur'].map((clock) => Math.round(Math.max(...tasks.map((task) => task[clock] ?? 0)) / 1000))
  process.stdout.write(`${name}: ${tasks.length} tasks, the longest ${longest} ms, in processor time ${busiest} ms\n`)
  if (tasks.length === 0 || longest > LIMIT_MS) process.exitCode = 1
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
  await page.locator('[data-draft="kept"]').waitFor()
}

const [browser, node] = await Promise.all([launch(), startNode()])
try {
  const { page } = await open({ browser, mock: node }, '/api/health')
  const post = (path, data) => page.request.post(`${node.url}/api/${path}`, { data, failOnStatusCode: true })
  await post('datasources', { ...datasource, name: 'Walks', access: 'proxy' })
  await post('dashboards/db', { dashboard: { uid: 'hundred', title: 'Hundred', schemaVersion: 39, panels } })
  for (const [name, path] of Object.entries({ dashboard: 'd', editor: 'd-edit' })) {
    await page.goto(`${node.url}/${path}/hundred`)
    await drawn(page, 12)
    await measure(page, `scrolling the ${name}`, () => scroll(page))
  }
  await page.locator('[data-tile="panel-1"] .tile-grip').hover()
  await measure(page, 'dragging', () => drag(page, '[data-tile="panel-1"] .tile-grip', 1000, 550))
  await measure(page, 'resizing', () => drag(page, '[data-tile="panel-2"] .tile-corner', 500, 300))
} finally {
  await Promise.all([browser.close(), node.stop()])
}
