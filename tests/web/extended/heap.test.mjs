// Hours of refreshes without the pauses between them must leave the tab's heap level. MDASH_HOURS sets how many.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { startFleet } from '../hostfleet.mjs'
import { startNode } from '../node.mjs'
import { launch, open, ready } from '../support.mjs'

const HOURS = Number(process.env.MDASH_HOURS ?? 8)
const PERIOD_MS = 12_000 // no other timer of the page has this period
const SAMPLES = 8
const REFRESHES_PER_SAMPLE = Math.ceil((HOURS * 3_600_000) / PERIOD_MS / SAMPLES)
const REFRESHES_PER_HOST = 5
const MAX_GROWTH = 1.1

const morePanels = ['timeseries', 'table', 'piechart', 'state-timeline'].map((type, index) => ({
  id: 20 + index,
  type,
  title: type,
  gridPos: { x: index * 6, y: 21, w: 6, h: 6 },
  datasource: { uid: 'walk' },
  targets: [{ refId: 'A', scenarioId: 'random_walk', seriesCount: 2 }],
}))

/** Runs in the page, and lets the test fire the refresh timer. */
function captureRefreshTimer(period) {
  const original = setInterval
  globalThis.setInterval = (run, ms) => (ms === period ? void (globalThis.fireRefresh = run) : original(run, ms))
}

/** Runs in the page. */
async function refreshUntilDrawn(host) {
  globalThis.fireRefresh()
  const isDrawn = () => !document.querySelector('.asking, .panel[aria-busy]') && document.querySelector(`[title="Chart ${host}"]`)
  for (const deadline = Date.now() + 60_000; Date.now() < deadline;) {
    await new Promise(requestAnimationFrame)
    if (isDrawn()) return document.querySelectorAll('.panel:not([data-state=done])').length
  }
  throw new Error(`${host} is not drawn`)
}

async function measure(debugging) {
  for (let pass = 0; pass < 3; pass += 1) await debugging.send('HeapProfiler.collectGarbage')
  const { nodes, jsEventListeners } = await debugging.send('Memory.getDOMCounters')
  return { bytes: (await debugging.send('Runtime.getHeapUsage')).usedSize, nodes, listeners: jsEventListeners }
}

it(`keeps its heap level over ${HOURS} hours of refreshes, while hosts are replaced`, async (test) => {
  const node = await startNode()
  test.after(node.stop)
  const fleet = await startFleet(node)
  test.after(fleet.stop)
  const browser = await launch()
  test.after(() => browser.close())
  await fleet.api('POST', 'datasources', { uid: 'walk', name: 'walk', type: 'grafana-testdata-datasource', access: 'proxy' })
  await fleet.setHosts(['prod1'])
  await fleet.save({ hasCharts: true, morePanels })
  const { page, context, errors } = await open({ browser, mock: node }, '/dashboards', { viewport: { width: 1200, height: 2200 } })
  await page.addInitScript(captureRefreshTimer, PERIOD_MS)
  await page.goto(`${node.url}/d/fleet?from=now-10s&to=now&refresh=${PERIOD_MS}ms`)
  await ready(page, 'dashboard')
  const debugging = await context.newCDPSession(page)
  const samples = []
  for (let count = 0; samples.length < SAMPLES; count += 1) {
    // Each name is new, so that whatever is kept by name would grow.
    const host = `prod${String.fromCodePoint(0x4e00 + Math.floor(count / REFRESHES_PER_HOST))}`
    if (count % REFRESHES_PER_HOST === 0) await fleet.setHosts(['prod1', host])
    assert.equal(await page.evaluate(refreshUntilDrawn, host), 0, 'panels without data')
    if ((count + 1) % REFRESHES_PER_SAMPLE > 0) continue
    samples.push(await measure(debugging))
    console.log(`${count + 1} refreshes: ${JSON.stringify(samples.at(-1))}`)
  }
  // The first quarter is left out, because the browser is still compiling code.
  for (const name of ['bytes', 'nodes', 'listeners']) assert.ok(samples.at(-1)[name] <= samples[SAMPLES / 4][name] * MAX_GROWTH, name)
  assert.deepEqual(errors, [])
})
