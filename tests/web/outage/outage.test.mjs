// What a signed-in user sees before, during and after outage mode, with a real node on its own PostgreSQL.
import assert from 'node:assert/strict'
import { setTimeout as pause } from 'node:timers/promises'
import { after, before, it } from 'node:test'
import { HANG_MS, startNode } from '../node.mjs'
import { startPostgres } from '../postgres.mjs'
import { launch, open, picture } from '../support.mjs'

const timeout = HANG_MS
let postgres, node, browser, page

async function api(method, path, body) {
  const headers = { Authorization: `Basic ${btoa('admin:admin')}`, 'Content-Type': 'application/json' }
  const response = await fetch(`${node.url}/api/${path}`, { method, headers, body: JSON.stringify(body) })
  assert.ok(response.ok, `${path}: ${response.status}`)
  return response.json().catch(() => undefined)
}

async function waitForCopy() {
  const copiedAt = async () => 1000 * /^md_outage_copy_timestamp_seconds (.*)/m.exec(await (await fetch(`${node.url}/metrics`)).text())[1]
  for (const now = Date.now(); (await copiedAt()) < now; await pause(500)) assert.ok(Date.now() < now + timeout, 'the copy is current')
}

const see = (text, state = 'visible') => page.getByText(text).first().waitFor({ state, timeout })

before(async () => {
  postgres = startPostgres()
  const settings = {
    MD_DATABASE_URL: postgres.url,
    MD_DATABASE_OUTAGE_AFTER: '5s',
    MD_SECURITY_SECRET_KEY: 'the key of this test cluster',
    MD_DEFAULT_INSTANCE_NAME: 'node-a',
    MD_SERVER_PROBE_ROOT_URL: 'false',
  }
  ;[browser, node] = await Promise.all([launch(), startNode({ settings })])
  const datasource = { uid: 'test', type: 'grafana-testdata-datasource' }
  const panel = (id, type, stringInput) => ({
    id,
    type,
    title: 'Orders',
    datasource,
    gridPos: { x: 12 * (id - 1), y: 0, w: 12, h: 10 },
    targets: [{ refId: 'A', scenarioId: 'csv_metric_values', stringInput }],
  })
  await api('POST', 'datasources', { ...datasource, name: 'Test data', access: 'proxy' })
  await api('POST', 'dashboards/db', {
    dashboard: { uid: 'shop', title: 'Shop', panels: [panel(1, 'stat', '4711,4711'), panel(2, 'timeseries', '1,20,90,30,5')] },
  })
  const user = await api('POST', 'admin/users', { login: 'night-shift', password: 'night-shift' })
  await api('PATCH', `org/users/${user.id}`, { role: 'Admin' })
  await api('POST', 'alertmanager/grafana/api/v2/alerts', [{ labels: { alertname: 'DiskFull' } }])
  ;({ page } = await open({ browser, mock: node }, '/d/shop?refresh=5s', { user: 'night-shift' }))
  await see('4711')
  await picture(page, 'outage-before')
  await waitForCopy()
})
after(async () => {
  await browser?.close()
  node?.signal('SIGKILL')
  await node?.stop()
  postgres.stop()
})

it('says since when, what works and which node sends', async () => {
  postgres.crash()
  await see(/has been unavailable since .*silences work\..*node-a sends the notifications\./)
})

it('loads a dashboard with its data', async () => {
  await page.reload()
  await see('4711')
  await see(/node-a sends the notifications/)
  await picture(page, 'outage-during')
})

it('lists the active alerts, and silences one', async () => {
  await page.goto(`${node.url}/alerting/groups`)
  await see('DiskFull')
  await picture(page, 'outage-alerts')
  await page.goto(`${node.url}/alerting/silence/new?matcher=alertname%3DDiskFull`)
  await see('Silences 1 alert that is firing now.')
  await page.getByRole('dialog').getByLabel('Comment').fill('A disk is being added')
  await page.keyboard.press('Enter')
  await page.getByRole('row').getByText('A disk is being added').waitFor({ timeout })
})

it('points from a refused password to a code, which signs in', async () => {
  await page.goto(`${node.url}/logout`)
  await page.locator('input[name=user]').fill('night-shift')
  await page.locator('input[name=password]').fill('night-shift')
  await page.keyboard.press('Enter')
  await see(/Passwords do not work .*admin sign-in-code.* open \/login\?code=CODE/)
  await picture(page, 'outage-sign-in')
  await page.goto(`${node.url}/login?code=${node.signInCode()}`)
  await see(/node-a sends the notifications/)
  await page.goto(`${node.url}/alerting/silences`)
  await see('A disk is being added')
})

it('removes the banner and keeps the silence when the database is back', async () => {
  postgres.resume()
  await see(/Outage mode/, 'hidden')
  await page.reload()
  await see('A disk is being added')
  await picture(page, 'outage-after')
})

it('says that only alerting is affected by a locked table', async (test) => {
  test.after(postgres.lock('alert_outbox'))
  await page.goto(`${node.url}/d/shop?refresh=5s`)
  await see(/Alerting has been unable to use the database since .*signing in work\..*node-a sends the notifications\./)
  await picture(page, 'outage-locked')
})
