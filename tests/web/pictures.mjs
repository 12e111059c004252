// Puts the demo cluster under load and takes the manual's pictures. Run it with tests/pictures.sh.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { promisify } from 'node:util'
import { launch, open, picture, ready } from './support.mjs'
import { followTutorial, startTargets } from './tutorial.mjs'

const VIEWERS = 30
const LOAD_MINUTES = 4
const [port, directory] = process.argv.slice(2)
const url = `https://localhost:${port}`
const receiver = `http://127.0.0.1:${Number(port) + 6}/`
const passwordFile = join(directory, 'password')
const credentials = { user: 'admin', password: readFileSync(passwordFile, 'utf8').trim() }

/** Signs in, and returns a function that calls the API and gives the response's text. */
async function signIn() {
  const headers = { 'Content-Type': 'application/json', 'X-Disable-Provenance': 'true', 'X-Grafana-Org-Id': '1' }
  const api = async (method, path, body) => {
    const response = await fetch(`${url}/api/${path}`, { method, headers, body: JSON.stringify(body) })
    const text = await response.text()
    assert.ok(response.ok, `${path}: ${text}`)
    return text
  }
  headers.Authorization = `Bearer ${JSON.parse(await api('POST', 'login/console', credentials)).token}`
  return api
}

/** The demo has a data source and a receiver that are down, which would put a banner into most pictures. */
async function repairDemo(api, targets) {
  await api('PUT', 'datasources/uid/prometheus', { name: 'Prometheus', type: 'prometheus', access: 'proxy', url: targets.url })
  const pager = { name: 'Legacy pager', type: 'webhook', settings: { url: receiver } }
  await api('PUT', 'v1/provisioning/contact-points/demo-legacy-pager-webhook', pager)
}

async function viewDashboards(api, signal) {
  const dashboards = JSON.parse(await api('GET', 'search?type=dash-db'))
  while (!signal.aborted) {
    const { uid } = dashboards[Math.floor(Math.random() * dashboards.length)]
    await api('GET', `dashboards/uid/${uid}`)
    await api('POST', `dashboards/uid/${uid}/view`, {})
    await setTimeout(Math.random() * 2000)
  }
}

async function openPage(browser, path, options) {
  const { page } = await open({ browser, mock: { url } }, '/login', { user: null, ignoreHTTPSErrors: true, ...options })
  await page.request.post(`${url}/login`, { data: credentials })
  await page.goto(url + path)
  return page
}

async function capture(page, name) {
  await page.evaluate(() => {
    document.activeElement.blur()
    for (const element of document.querySelectorAll('*')) element.scrollTop = 0
  })
  await page.mouse.move(0, 0)
  await page.locator('.toast').first().waitFor({ state: 'detached' })
  await setTimeout(2000) // previews follow the last input with a delay
  await picture(page, name)
}

async function captureDashboard(browser) {
  const options = { viewport: { width: 1440, height: 900 }, colorScheme: 'dark' }
  const page = await openPage(browser, `/d/this-cluster?from=now-${LOAD_MINUTES}m&to=now`, options)
  await ready(page, 'dashboard')
  await capture(page, 'dashboard')
}

async function captureChecks(browser) {
  const page = await openPage(browser, '/admin/cluster', { viewport: { width: 1280, height: 900 } })
  await page.getByText('Show good checks').waitFor()
  await capture(page, 'cluster')
}

function captureConsole() {
  const settings = join(directory, '.config/metrics-dashboard-console')
  const profile = { id: 'demo', name: 'Demo', nodes: [url], authorityFile: process.env.NODE_EXTRA_CA_CERTS }
  mkdirSync(settings, { recursive: true })
  writeFileSync(join(settings, 'profiles.json'), JSON.stringify({ profiles: [profile] }))
  const connection = ['--profile', profile.name, '--user', credentials.user, '--password-file', passwordFile]
  const view = ['--page', 'overview', '--size', '1440x900', '--theme', 'light', '--language', 'en']
  const file = join(process.env.MDASH_PICTURES, 'console.png')
  const env = { HOME: directory, LANG: 'C.UTF-8', QT_QPA_PLATFORM: 'offscreen' }
  return promisify(execFile)(process.env.MDASH_CONSOLE, [...connection, ...view, '--screenshot', file], { env, timeout: 120_000 })
}

/** In an empty organisation, so that the pictures show what a new user sees. */
async function captureTutorial(browser, api, targets) {
  const { orgId } = JSON.parse(await api('POST', 'orgs', { name: 'Tutorial' }))
  const page = await openPage(browser, `/?orgId=${orgId}`, { viewport: { width: 1280, height: 800 } })
  await followTutorial({ page, targets, receiver, capture: (name) => capture(page, `tutorial-${name}`) })
}

async function captureAll(browser, api, targets) {
  console.log(`${VIEWERS} viewers open dashboards for ${LOAD_MINUTES} minutes …`)
  await setTimeout(LOAD_MINUTES * 60_000, undefined, { ref: false })
  await captureDashboard(browser)
  await captureChecks(browser)
  await captureConsole()
  await captureTutorial(browser, api, targets)
}

const api = await signIn()
const [browser, targets] = await Promise.all([launch(), startTargets()])
const load = new AbortController()
try {
  await repairDemo(api, targets)
  const viewers = []
  while (viewers.length < VIEWERS) viewers.push(await signIn())
  await Promise.race([captureAll(browser, api, targets), ...viewers.map((viewer) => viewDashboards(viewer, load.signal))])
} finally {
  load.abort()
  await Promise.all([browser.close(), targets.remove()])
}
