// Measures the longest main-thread task while large dashboards are opened and scrolled. Arguments select dashboards by name.
// Uses MDASH_SERVER and MDASH_WEB_DIST as the browser tests do.
import { longestTask } from '../web/longesttask.mjs'
import { startNode } from '../web/node.mjs'
import { launch, open, picture, ready } from '../web/support.mjs'

const KINDS = ['timeseries', 'stat', 'timeseries', 'table', 'timeseries', 'gauge', 'bargauge']
const several = (length, make) => Array.from({ length }, (_, i) => make(i))
const panel = (i, more) => ({
  id: i + 1,
  title: `Panel ${i + 1}`,
  type: KINDS[i % KINDS.length],
  gridPos: { x: (i % 3) * 8, y: Math.floor(i / 3) * 8, w: 8, h: 8 },
  targets: [{ scenarioId: 'random_walk', seriesCount: 5 }],
  ...more,
})
const DASHBOARDS = {
  '100-panels': { panels: several(100, panel) },
  '10-MiB': { panels: several(2100, (i) => panel(i, { description: 'word '.repeat(1000) })) },
  '10000-values': {
    templating: { list: [{ type: 'custom', name: 'n', query: several(10_000, String).join(','), includeAll: true, multi: true }] },
    panels: [panel(0, { title: 'Value $n', repeat: 'n' })],
  },
}

const said = ({ clock, processor }) => `${Math.round(clock)} ms (processor ${Math.round(processor)} ms)`

/** Scrolls over the first hundred panels, and waits for each to be drawn. */
async function scroll() {
  for (const section of [...document.querySelectorAll('section[data-key]')].slice(0, 100)) {
    const isBelow = () => section.getBoundingClientRect().bottom > innerHeight
    while (isBelow() || section.dataset.state === 'loading') {
      if (isBelow()) scrollBy(0, 100)
      await new Promise(requestAnimationFrame)
    }
  }
}

const [browser, node] = await Promise.all([launch(), startNode()])
try {
  const { context } = await open({ browser, mock: node }, '/api/health', { reducedMotion: 'no-preference' })
  const post = (path, data) => context.request.post(`${node.url}/api/${path}`, { data, failOnStatusCode: true })
  await post('datasources', { name: 'test', type: 'grafana-testdata-datasource', access: 'proxy', isDefault: true })
  for (const uid of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(DASHBOARDS)) {
    await post('dashboards/db', { dashboard: { uid, title: uid, schemaVersion: 39, ...DASHBOARDS[uid] } })
    // Use a new tab. Otherwise unmounting the previous dashboard counts towards opening this one.
    const page = await context.newPage()
    await page.goto(`${node.url}/dashboards`)
    await ready(page, 'dashboards')
    let readyMs
    const opening = await longestTask(page, async () => {
      await page.goto(`${node.url}/d/${uid}`)
      await page.waitForFunction(() => document.querySelector('main[data-state=ready]'), null, { timeout: 120_000 })
      readyMs = await page.evaluate(() => Math.round(performance.now()))
    })
    await picture(page, uid)
    const scrolling = await longestTask(page, () => page.evaluate(scroll))
    process.stdout.write(`${uid}: ready after ${readyMs} ms; longest task opening ${said(opening)}, scrolling ${said(scrolling)}\n`)
    await page.close()
  }
} finally {
  await browser.close()
  await node.stop()
}
