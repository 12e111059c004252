// The steps of docs/get-started/tutorial.md, for the test of that page and for its pictures.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { confirm, field, fill, follow, press } from './alertforms.mjs'
import { startPrometheus } from './prometheus.mjs'

/** A real Prometheus with a second target, which takes the place of the node exporter. */
export async function startTargets() {
  const exporter = createServer((_, response) => response.writeHead(200, { 'Content-Type': 'text/plain', Connection: 'close' }).end())
  await once(exporter.listen(0, '127.0.0.1'), 'listening')
  const prometheus = await startPrometheus({ node: `127.0.0.1:${exporter.address().port}` })
  const stopExporter = () => exporter.close()
  return { url: prometheus.url, stopExporter, remove: () => Promise.all([stopExporter(), prometheus.remove()]) }
}

const navigate = (page, name) => follow(page.locator('.nav'), name)

async function addDataSource({ page, targets }) {
  await navigate(page, 'Data sources')
  await page.getByRole('link', { name: 'Add data source' }).first().click()
  await page.getByRole('radio', { name: /^Prometheus Metrics/ }).check()
  await fill(page, { Name: 'Tutorial', URL: targets.url })
  await field(page, 'Default').check()
  await press(page, 'Add and test')
}

/** The range ends at a whole step, which can be before the first samples of a new Prometheus. */
async function waitForBothTargets(page, attempts = 30) {
  try {
    await page.locator('.legend-name').nth(1).waitFor({ timeout: 2000 })
  } catch (error) {
    if (attempts === 0) throw error
    await press(page, 'Run queries')
    await waitForBothTargets(page, attempts - 1)
  }
}

async function createDashboard({ page, capture }) {
  await follow(page, 'Build a dashboard')
  await fill(page, { Title: 'Targets' })
  await press(page, 'Create dashboard')
  await press(page, 'Add panel')
  await page.locator('.cm-content').first().waitFor()
  await page.getByRole('button', { name: /^Time range/ }).click()
  await page.getByText('Last 5 minutes').click()
  await fill(page, { Query: 'up' })
  await page.keyboard.press('Control+Enter')
  await fill(page, { Title: 'Targets up' })
  await waitForBothTargets(page)
  await capture('panel')
  await press(page, 'Save…')
  await confirm(page, 'Save')
}

async function createContactPoint({ page, receiver }) {
  await navigate(page, 'Alerting')
  await follow(page, 'Contact points')
  await press(page, 'New contact point')
  await field(page, 'Type').selectOption({ label: 'Webhook' })
  await fill(page, { Name: 'tutorial', URL: receiver })
  await confirm(page, 'Save')
}

async function createRule({ page, capture }) {
  await follow(page, 'Alert rules')
  await follow(page, 'New rule')
  await fill(page, { Name: 'Target is down', Query: 'up', Threshold: '1' })
  await field(page, 'Fires when the value').selectOption({ label: 'is below' })
  await press(page, 'New folder')
  await fill(page.getByRole('dialog'), { Name: 'Tutorial' })
  await confirm(page, 'Save')
  await fill(page, { 'Evaluation interval': '10s', 'Pending period': '0s', Summary: '{{ $labels.instance }} is down' })
  await field(page, 'Contact point').selectOption('tutorial')
  await capture('rule')
  await press(page, 'Advanced')
  await fill(page, { 'Group wait': '1s', 'Group interval': '10s' })
  await press(page, 'Save')
  await page.waitForURL('**/view')
}

async function triggerAlert({ page, targets, capture }) {
  targets.stopExporter()
  await follow(page, 'Notifications')
  await page.getByRole('row', { name: /Sent/ }).waitFor({ timeout: 90_000 })
  await follow(page, 'Target is down')
  await capture('notification')
}

/** `page` is signed in, `targets` comes from startTargets(), `receiver` is a webhook's URL, and `capture(name)` takes a picture. */
export async function followTutorial(setup) {
  for (const step of [addDataSource, createDashboard, createContactPoint, createRule, triggerAlert]) await step(setup)
}
