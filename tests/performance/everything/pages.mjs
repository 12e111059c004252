// Usage: pages.mjs URL PASSWORD. Opens each page of the browser UI, and prints the CPU time of its main thread in ms, as JSON.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { launch } from '../../web/support.mjs'

const [url, password] = process.argv.slice(2)
const source = (path) => readFileSync(join(import.meta.dirname, '../../../server/web/src', path), 'utf8')
const found = (path, pattern) => [...source(path).matchAll(pattern)].map((match) => match[1])
const PATTERNS = [
  ...['app/routes.ts', 'pages/admin/page.tsx', 'pages/browse/collections.tsx'].flatMap((path) => found(path, /pattern: '([^']*)'/g)),
  ...found('pages/alerting/page.tsx', /(?:id|pattern): '([^']*)'/g).map((pattern) => `alerting/${pattern}`),
]
/** Each of these shows one snapshot, link, playlist or trace, whatever else the node has. */
const LEFT_OUT = /:key|:token|play\/|^traces|^\*$/

const uidFor = (pattern) => (/datasources|playlists|library/.test(pattern) ? 'o0' : 'one')
const pathOf = (pattern) =>
  pattern
    .replaceAll(/\/(:\w+\?|\*)/g, '')
    .replace(':id', '1')
    .replaceAll(/:\w+/g, uidFor(pattern))

const browser = await launch()
try {
  const context = await browser.newContext()
  await context.request.post(`${url}/login`, { data: { user: 'admin', password }, failOnStatusCode: true })
  const costs = {}
  for (const path of new Set(PATTERNS.filter((pattern) => !LEFT_OUT.test(pattern)).map(pathOf))) {
    const page = await context.newPage()
    const session = await context.newCDPSession(page)
    await session.send('Performance.enable', { timeDomain: 'threadTicks' })
    await page.goto(`${url}/${path}`)
    await page.waitForSelector('[data-page]:not([data-state="loading"])', { timeout: 120_000 })
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve))))
    const { metrics } = await session.send('Performance.getMetrics')
    costs[path] = 1000 * metrics.find((metric) => metric.name === 'TaskDuration').value
    await page.close()
  }
  process.stdout.write(JSON.stringify(costs))
} finally {
  await browser.close()
}
