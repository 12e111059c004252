// Scheduled reports on a real node whose mail server is down. Each test builds on the previous one.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { dirname, join } from 'node:path'
import { after, afterEach, before, describe, it } from 'node:test'
import { findAppearanceFlaws } from '../appearance.mjs'
import { freePort, SERVER, startNode } from '../node.mjs'
import { launch, open, ready } from '../support.mjs'

const ISSUER = join(dirname(SERVER), 'issuer/metrics-dashboard-licence')
const KEY = join(import.meta.dirname, '../../vectors/licence/test-key.pem')

let browser, node, page, context, errors

async function api(method, path, data) {
  const response = await context.request.fetch(`${node.url}/api/${path}`, { method, data })
  assert.ok(response.ok(), `${path}: ${await response.text()}`)
  return response.json()
}
const seen = (text) => page.locator('main').getByText(text).first().waitFor()
const click = (name, role = 'button', within = page) => within.getByRole(role, { name, exact: true }).click()
const checkAppearance = async (name) => errors.push(...(await findAppearanceFlaws(page, `reports-${name}`)))
async function choose(action) {
  await click('Actions for Capacity')
  await click(action, 'menuitem')
}

before(async () => {
  const mail = { MD_SMTP_ENABLED: 'true', MD_SMTP_HOST: `127.0.0.1:${await freePort()}`, MD_SMTP_FROM_ADDRESS: 'metrics@example.org' }
  node = await startNode({ settings: { MD_USERS_DEFAULT_THEME: 'system', ...mail } })
  browser = await launch()
  ;({ page, context, errors } = await open({ browser, mock: node }, '/reports'))
})
afterEach(() => assert.deepEqual(errors.splice(0), []))
after(async () => {
  await browser?.close()
  await node?.stop()
})

describe('scheduled reports', () => {
  it('show that they need a licence', async () => {
    await seen('Reports need a valid licence.')
    await seen('No reports yet')
    await checkAppearance('unlicensed')
    const terms = ['issue', '--key', KEY, '--for', node.url, '--days', '30', '--customer', 'Example']
    await api('POST', 'licensing/token', { token: execFileSync(ISSUER, terms, { encoding: 'utf8' }) })
  })

  it('are created with a variable, a time range and a local time', async () => {
    const templating = { list: [{ name: 'host', type: 'custom', query: 'one,two' }] }
    await api('POST', 'dashboards/db', { dashboard: { uid: 'capacity', title: 'Capacity', schemaVersion: 39, templating } })
    await page.goto(`${node.url}/reports/new?dashboard=capacity`)
    await ready(page, 'reports')
    await click('host: Dashboard default')
    await click('two', 'option')
    await page.getByLabel('Time range').selectOption('Previous month')
    await page.getByLabel('Frequency').selectOption('Monthly')
    await page.getByLabel('Start').fill('2099-01-31T07:30')
    await page.getByLabel('Recipients').fill('ops@example.org')
    await checkAppearance('form')
    await click('Save')
    await seen('Next: Jan 31, 2099, 07:30')
    const [{ dashboards }] = await api('GET', 'reports')
    assert.deepEqual([dashboards[0].reportVariables, dashboards[0].timeRange.from], [{ host: ['two'] }, 'now-1M/M'])
  })

  it('show why a run was not delivered', async () => {
    await click('Send now: Capacity')
    await click('Send now', 'button', page.locator('dialog[open]'))
    await seen('Retrying')
    await checkAppearance('list')
    await click('Capacity', 'link')
    await seen('the mail server cannot be reached (connection refused)')
    await checkAppearance('history')
  })

  it('name their custom interval, and fit a phone', async () => {
    const [report] = await api('GET', 'reports')
    await api('PUT', `reports/${report.id}`, {
      ...report,
      schedule: { ...report.schedule, frequency: 'custom', intervalFrequency: 'weeks', intervalAmount: 2 },
    })
    const phone = await open({ browser, mock: node }, '/reports', { viewport: { width: 390, height: 800 } })
    const { x, width } = await phone.page.locator('td', { hasText: 'Retrying' }).boundingBox()
    assert.ok(x + width <= 390, `the last column ends at ${x + width}`)
    await phone.context.close()
    await page.reload()
    await seen('Every 2 weeks')
  })

  it('mark a run with failed panels', async () => {
    await page.route('**/api/reports/*/history', async (route) => {
      const { runs } = await (await route.fetch()).json()
      await route.fulfill({ json: { runs: [{ ...runs[0], state: 'incomplete', error: 'Failed panels: Disk usage.' }] } })
    })
    await page.reload()
    await seen('Incomplete')
    await seen('Failed panels: Disk usage.')
    await page.unrouteAll({ behavior: 'wait' })
  })

  it('stay paused when edited, and can be deleted', async () => {
    await choose('Pause')
    await seen('Paused')
    await choose('Edit')
    await page.getByLabel('Subject').fill('Monthly capacity')
    await click('Save')
    await seen('Paused')
    assert.equal((await api('GET', 'reports'))[0].subject, 'Monthly capacity')
    await choose('Delete')
    await click('Delete', 'button', page.locator('dialog[open]'))
    await seen('No reports yet')
  })
})
