// What the browser tests share: Chromium, a mock node, sign-in, axe, pictures.
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { watchRequests } from './evidence.mjs'
import { startMock } from './mockserver.mjs'
import { HANG_MS } from './node.mjs'
import { reuseWhenClosed } from './reusedtab.mjs'

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
export const DIST = process.env.MDASH_WEB_DIST ?? join(import.meta.dirname, '../../server/web/dist')
export const DESKTOP = { width: 1600, height: 1000 }
export const PHONE = { width: 390, height: 844 }
const FLAGS = ['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-dev-shm-usage', '--hide-scrollbars',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost']

/** `ms` in the extended part "timing", which has the machine to itself. In any other run, only a guard against a hang. */
export const timeLimit = (ms) => ('MD_TEST_TIME_LIMITS' in process.env ? ms : Math.max(ms, HANG_MS))

export async function launch(flags = []) {
  if (!existsSync(join(DIST, 'index.html'))) throw new Error(`no built UI in ${DIST}: build the target mdash_web or set MDASH_WEB_DIST`)
  return chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/lib/chromium/chromium-headless-shell', args: [...FLAGS, ...flags] })
}

/** A mock node and a browser for the tests of one file. */
export async function stage() {
  const browser = await launch()
  const mock = await startMock({ dist: DIST })
  return { browser, mock, closedTabs: [], stop: async () => { await browser.close(); await mock.stop() } }
}

async function newTab({ browser, mock, closedTabs }, options) {
  const context = await browser.newContext({ locale: 'en-US', timezoneId: 'UTC', reducedMotion: 'reduce', ...options })
  context.setDefaultTimeout(timeLimit(30_000))
  watchRequests(context)
  const tab = { page: await context.newPage(), context, errors: [] }
  tab.page.on('console', (message) => { if (message.type() === 'error') tab.errors.push(message.text()) })
  tab.page.on('pageerror', (error) => tab.errors.push(String(error)))
  if (closedTabs) reuseWhenClosed(tab, `${mock.url}/healthz`, (closed) => closedTabs.push(closed))
  return tab
}

/** A page of a signed-in user, or of nobody; `errors` collects what the console and the page complain of. */
export async function open(set, path, { user = 'admin', viewport = DESKTOP, colorScheme = 'light', ...rest } = {}) {
  const closedTabs = Object.keys(rest).length === 0 ? set.closedTabs : undefined // only the size and the theme can be set again
  const closed = closedTabs?.pop()
  const tab = closed ?? await newTab({ ...set, closedTabs }, { viewport, colorScheme, ...rest })
  if (closed) await Promise.all([tab.page.setViewportSize(viewport), tab.page.emulateMedia({ colorScheme })])
  tab.errors = []
  if (user) await tab.context.request.post(`${set.mock.url}/login`, { data: { user, password: user } })
  await tab.page.goto(set.mock.url + path)
  return { ...tab }
}

/** Waits until `main` says that the page can be used. */
export const ready = (page, name) => page.waitForSelector(`main[data-page="${name}"][data-state="ready"]`)
/** As open(), once the dashboard stands. */
export async function openDashboard(set, path, options) {
  const opened = await open(set, path, options)
  await ready(opened.page, 'dashboard')
  return opened
}

/** Changes the system's theme. Styles follow at once, scripts hear of it with the next frame. */
export async function setColorScheme(page, colorScheme) {
  await page.emulateMedia({ colorScheme })
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))))
}

/** Serious and critical violations as readable lines. */
export async function axe(page) {
  // Trusted Types forbid script text in the page, so axe comes through the debugger.
  if (!await page.evaluate(() => 'axe' in globalThis)) await (await page.context().newCDPSession(page)).send('Runtime.evaluate', { expression: AXE })
  // Naming each element that passed, and sending that here, costs more than the checks.
  const options = { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'], resultTypes: ['violations'] }
  const violations = await page.evaluate(async (given) => (await globalThis.axe.run(document, given)).violations, options)
  return violations.flatMap((one) => one.nodes.map((node) => `${one.impact} ${one.id}: ${node.target.join(' ')} ${node.failureSummary.split('\n')[1]?.trim() ?? ''}`))
}

/** Picture of a page where MDASH_PICTURES names a folder. */
export async function picture(page, name) {
  const folder = process.env.MDASH_PICTURES
  if (!folder) return
  mkdirSync(folder, { recursive: true })
  await page.screenshot({ path: join(folder, `${name}.png`) })
}
