// Viewing a dashboard on a real node: the age of values, frames, the calendar, export, snapshots and the palette.
import assert from 'node:assert/strict'
import { createServer } from 'node:http'
import { after, before, it } from 'node:test'
import { startNode } from '../node.mjs'
import { axe, launch, open, picture, ready } from '../support.mjs'

const WINDOW = { width: 1440, height: 900 }
let browser, node, prometheus, page, errors
let isDown = false

/** Two hosts whose values rise from 15 to 17. */
function respond(request, response) {
  let body = ''
  request.on('data', (chunk) => (body += chunk))
  request.on('end', () => {
    if (isDown) return response.writeHead(503).end()
    const requested = new URLSearchParams(body || request.url.split('?')[1])
    const [start, end, step] = ['start', 'end', 'step'].map((name) => Number.parseFloat(requested.get(name)))
    const count = Math.floor((end - start) / step) + 1
    const values = Array.from({ length: count || 0 }, (_, i) => [start + i * step, String(15 + (2 * i) / count)])
    const result = ['north', 'south'].map((host) => ({ metric: { host }, values }))
    return response.end(JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } }))
  })
}

const panel = (id, type, title, [x, y, w, h], more) => ({
  id,
  type,
  title,
  gridPos: { x, y, w, h },
  targets: [{ refId: 'A', expr: 'memory', legendFormat: '{{host}}' }],
  fieldConfig: { defaults: { unit: 'percent' } },
  ...more,
})
const dashboard = {
  uid: 'hosts',
  title: 'Hosts',
  schemaVersion: 39,
  timezone: 'Pacific/Auckland',
  weekStart: 'sunday',
  templating: { list: [{ type: 'custom', name: 'site', label: 'Site', query: 'harbour,airport' }] },
  panels: [
    panel(1, 'gauge', 'Memory used', [0, 0, 6, 6]),
    panel(2, 'stat', 'CPU Cores', [6, 0, 2, 2], { options: { reduceOptions: { fields: 'north' }, graphMode: 'none' } }),
    panel(3, 'table', 'Samples', [8, 0, 16, 6]),
    panel(4, 'timeseries', 'History', [0, 6, 24, 8]),
    panel(5, 'text', 'Notes', [0, 14, 24, 40], { targets: [] }),
  ],
}

const post = async (path, data) => (await page.request.post(`${node.url}/api/${path}`, { data, failOnStatusCode: true })).json()
const button = (name) => page.getByRole('button', { name, exact: typeof name === 'string' })
const panelOf = (id) => page.locator(`[data-panel-id="${id}"]`)
async function visit(search = '') {
  await page.goto(`${node.url}/d/hosts${search}`)
  await ready(page, 'dashboard')
}

before(async () => {
  prometheus = createServer(respond).listen(0, '127.0.0.1')
  ;[browser, node] = await Promise.all([launch(), startNode()])
  ;({ page, errors } = await open({ browser, mock: node }, '/api/health', { viewport: WINDOW }))
  const url = `http://127.0.0.1:${prometheus.address().port}`
  await post('datasources', { uid: 'prom', name: 'Metrics', type: 'prometheus', access: 'proxy', url, isDefault: true })
  await post('dashboards/db', { dashboard })
})
after(async () => {
  await browser?.close()
  await node?.stop()
  prometheus.close()
})

it('a table offers all of its frames', async () => {
  await visit()
  await panelOf(3).getByLabel('Frame 1 of 2').selectOption('south')
  await panelOf(3).getByRole('columnheader', { name: 'south' }).waitFor()
  await picture(page, 'viewing')
})

it('the range and the variables stay in view', async () => {
  await page.evaluate(() => scrollTo(0, 900))
  for (const control of [button(/^Time range/), button('Site: harbour')])
    assert.ok(
      await control.evaluate((one) =>
        one.contains(document.elementFromPoint(one.getBoundingClientRect().x + 9, one.getBoundingClientRect().y + 9)),
      ),
    )
  await page.evaluate(() => scrollTo(0, 0))
})

it('a pinned tooltip closes when the range changes', async () => {
  await panelOf(4).locator('.u-over').click()
  await page.locator('.tip.pinned').waitFor()
  await button('Zoom out').click()
  await page.locator('.tip').waitFor({ state: 'detached' })
})

it('the calendar selects whole days of the dashboard’s time zone, by pointer and keys', async () => {
  await visit('?from=1773100000000&to=1773110000000')
  await button(/^Time range/).click()
  assert.equal(await page.locator('.calendar th').first().textContent(), 'Sun')
  await button('Friday, March 20, 2026').click()
  for (const key of ['ArrowUp', 'ArrowLeft', 'Enter']) await page.keyboard.press(key)
  assert.deepEqual(await axe(page), [])
  await picture(page, 'calendar')
  await button('Apply').click()
  const { searchParams } = new URL(page.url())
  assert.deepEqual(
    ['from', 'to'].map((name) => Number(searchParams.get(name))),
    [Date.parse('2026-03-12T00:00:00+13:00'), Date.parse('2026-03-20T23:59:59.999+13:00')],
  )
})

it('Ctrl-click starts an annotation at that time', async () => {
  await visit(`?from=${Date.parse('2026-03-12T00:00:00+13:00')}&to=${Date.parse('2026-03-12T21:00:00+13:00')}`)
  await panelOf(4)
    .locator('.u-over')
    .click({ modifiers: ['Control'] })
  assert.match(
    await page.getByRole('dialog', { name: 'Add annotation' }).getByLabel('Time', { exact: true }).inputValue(),
    /^2026-03-12 10:[23]/,
  )
})

it('an image is exported in the current theme', async () => {
  await page.route('**/api/frontend/settings', async (route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), rendererAvailable: true } }),
  )
  await page.route('**/render/**', (route) => route.fulfill({ body: 'image' }))
  await visit()
  await button('Export').click()
  const [request, file] = await Promise.all([
    page.waitForRequest('**/render/**'),
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: 'Export as image (PNG)' }).click(),
  ])
  assert.match(request.url(), /var-site=harbour.*theme=light/)
  assert.match(file.suggestedFilename(), /^Hosts-.*\.png$/)
})

it('the palette finds alerting pages, rules and contact points', async () => {
  await post('folders', { uid: 'ops', title: 'Ops' })
  const data = [{ refId: 'A', datasourceUid: '__expr__', model: { type: 'math', expression: '0' } }]
  await post('v1/provisioning/alert-rules', { title: 'Disk full', folderUID: 'ops', ruleGroup: 'disks', condition: 'A', data, for: '0s' })
  await page.keyboard.press('Control+k')
  for (const [typed, found] of [
    ['silence', /^Silences/],
    ['contact', /^Contact points/],
    ['mute timing', /^Mute timings/],
    ['default-email', /^grafana-default-email/],
    ['disk', /^Disk full/],
  ]) {
    await page.locator('.palette input').fill(typed)
    await page.getByRole('option', { name: found, selected: true }).waitFor()
  }
  await page.keyboard.press('Escape')
})

it('values that cannot be refreshed show their age, under one banner', async () => {
  await page.clock.install()
  await visit()
  await page.clock.fastForward(50_000)
  isDown = true
  // The server caches a query result briefly.
  await page.request.put(`${node.url}/api/datasources/uid/prom`, {
    data: await (await page.request.get(`${node.url}/api/datasources/uid/prom`)).json(),
  })
  await button('Refresh').click()
  await page.locator('footer.status').getByText('5 panels, 4 errors').waitFor()
  assert.match(await page.locator('footer.status').textContent(), /Data (5\d s|1\smin) old/)
  await page.locator('footer.status .g.degraded').waitFor()
  assert.equal(await page.locator('.banner', { hasText: 'Queries to “Metrics” fail.' }).count(), 1)
  assert.equal(await page.locator('.panel.late .age', { hasText: /^(5\d s|1\smin) old/ }).count(), 4)
  await picture(page, 'source-down')
  isDown = false
  await button('Retry').click()
  await page.locator('.banner, .panel.late').first().waitFor({ state: 'detached' })
})

it('a snapshot shows its variables and its real age, but not the node', async () => {
  const { key } = await post('dashboards/uid/hosts/snapshots', { variables: { site: ['airport'] } })
  const name = await page.locator('footer.status b').textContent()
  await page.clock.fastForward('02:00:00')
  await page.goto(`${node.url}/dashboard/snapshot/${key}`)
  await ready(page, 'dashboard')
  await page.locator('.show-bar .chip', { hasText: 'Siteairport' }).waitFor()
  await page
    .locator('footer.status')
    .getByText(/^Data 2\sh/)
    .waitFor()
  assert.notEqual(await page.locator('footer.status b').textContent(), name)
  await picture(page, 'snapshot-variables')
  assert.deepEqual(errors, [])
})

it('deleting names the dashboard and links to where it can be restored or deleted permanently', async () => {
  await post('dashboards/db', { folderUid: 'ops', dashboard: { title: 'Disks' } })
  await page.goto(`${node.url}/dashboards/f/ops`)
  await page.getByRole('checkbox', { name: /Disks/ }).check()
  await button('Delete…').click()
  await page.getByRole('dialog', { name: 'Delete dashboard Disks' }).getByRole('button', { name: 'Delete' }).click()
  await button('Recently deleted').click()
  await page.getByRole('row', { name: /Disks Ops .* 30 days/ }).waitFor()
  await button('Delete permanently: Disks').click()
  await page.getByRole('dialog', { name: 'Permanently delete “Disks”?' }).getByRole('button', { name: 'Delete permanently' }).click()
  await page.getByRole('row', { name: /Disks Ops/ }).waitFor({ state: 'detached' })
})

it('a viewer who may edit one folder is offered New folder only there', async () => {
  const { id } = await post('admin/users', { login: 'night-shift', password: 'night-shift' })
  await post('folders/ops/permissions', { items: [{ userId: id, permission: 2 }] })
  const viewer = await open({ browser, mock: node }, '/dashboards', { user: 'night-shift' })
  await viewer.page.getByRole('link', { name: 'New dashboard' }).waitFor()
  await ready(viewer.page, 'dashboards')
  assert.equal(await viewer.page.getByRole('button', { name: 'New folder' }).count(), 0)
  await viewer.page.goto(`${node.url}/dashboards/f/ops`)
  await viewer.page.getByRole('button', { name: 'New folder' }).waitFor()
})

it('a long series name leaves the values of a table in view', async () => {
  isDown = false
  const targets = [{ refId: 'A', expr: 'memory', legendFormat: 'a_long_metric_name '.repeat(12) }]
  await post('dashboards/db', {
    dashboard: { uid: 'long', title: 'Long', panels: [panel(1, 'table', 'Samples', [0, 0, 12, 6], { targets })] },
  })
  await page.goto(`${node.url}/d/long`)
  assert.equal(
    await panelOf(1)
      .locator('.table-scroll')
      .evaluate((box) => box.scrollWidth - box.clientWidth),
    0,
  )
})
