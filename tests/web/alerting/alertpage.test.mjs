// From a notification to an alert's page, on a phone.
import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { after, before, it } from 'node:test'
import { startNode } from '../node.mjs'
import { axe, launch, open, PHONE, picture } from '../support.mjs'

let node, browser, receiver, page
const notified = new EventEmitter()
const links = { Posted: once(notified, 'Posted'), 'Disk full': once(notified, 'Disk full') }

async function api(method, path, data) {
  const response = await page.request.fetch(`${node.url}/api/${path}`, { method, data })
  assert.ok(response.ok(), await response.text())
  return response.json()
}

before(async () => {
  receiver = createServer(async (request, response) => {
    const { commonLabels, message } = await json(request)
    notified.emit(commonLabels.alertname, /Acknowledge or silence: (\S+)/.exec(message)?.[1])
    response.end()
  }).listen(0, '127.0.0.1')
  node = await startNode()
  browser = await launch()
  ;({ page } = await open({ browser, mock: node }, '/alerting/list', { viewport: PHONE }))
  const settings = { url: `http://127.0.0.1:${receiver.address().port}` }
  await api('POST', 'v1/provisioning/contact-points', { name: 'on call', type: 'webhook', settings })
  await api('PUT', 'v1/provisioning/policies', { receiver: 'on call', group_by: ['alertname'], group_wait: '0s' })
  await api('POST', 'folders', { uid: 'ops', title: 'Operations' })
  await api('POST', 'datasources', { uid: 'test', name: 'Test', type: 'testdata', access: 'proxy' })
  const query = { scenarioId: 'csv_metric_values', stringInput: '70,80,95' }
  const data = [
    { refId: 'A', datasourceUid: 'test', relativeTimeRange: { from: 600, to: 0 }, model: query },
    { refId: 'B', datasourceUid: '__expr__', model: { type: 'reduce', expression: 'A', reducer: 'last' } },
    { refId: 'C', datasourceUid: '__expr__', model: { type: 'math', expression: '$B > 90' } },
  ]
  const texts = { labels: { host: 'db-1', severity: 'critical' }, annotations: { summary: 'The disk of db-1 is 95 % full' } }
  await api('PUT', 'v1/provisioning/folder/ops/rule-groups/disks', {
    interval: 10,
    rules: [{ title: 'Disk full', condition: 'C', data, noDataState: 'OK', execErrState: 'Error', ...texts }],
  })
  await api('POST', 'alertmanager/grafana/api/v2/alerts', [
    { labels: { alertname: 'Posted', job: 'web' }, annotations: { summary: 'Many errors' }, generatorURL: 'http://prometheus/graph' },
  ])
})
after(async () => {
  receiver?.close()
  await browser?.close()
  await node?.stop()
})

async function assertOnFirstScreen(...locators) {
  for (const locator of locators) assert.ok((await locator.boundingBox()).y < PHONE.height - 40, String(locator))
}

it('shows a posted alert with its source and who was notified, and silences it with one tap', async () => {
  await page.goto(...(await links.Posted))
  const silence = page.getByRole('button', { name: /^Silence for 4/ })
  await assertOnFirstScreen(page.getByText('Many errors'), page.getByRole('link', { name: 'Open the source' }), silence)
  await assertOnFirstScreen(page.getByText('on call'))
  await picture(page, 'alert-page-posted')
  assert.deepEqual(await axe(page), [])
  await api('POST', 'alertmanager/grafana/api/v2/alerts', [{ labels: { alertname: 'Posted', job: 'web', instance: 'web-2' } }])
  await page.getByText('would be silenced too: 1').waitFor()
  await silence.click()
  await page.getByRole('link', { name: 'Silenced' }).waitFor()
  const [{ matchers, startsAt, endsAt }] = await api('GET', 'alertmanager/grafana/api/v2/silences')
  assert.deepEqual([matchers.length, Math.round((Date.parse(endsAt) - Date.parse(startsAt)) / 3_600_000)], [2, 4])
})

it('shows the graph of a rule, and acknowledges a percentage so that it can still get worse', async () => {
  await page.goto(...(await links['Disk full']))
  await assertOnFirstScreen(page.getByText('95 % full'), page.locator('.alert-chart canvas').first())
  await picture(page, 'alert-page-rule')
  await page.getByRole('button', { name: 'Acknowledge' }).click()
  assert.equal(await page.getByLabel('End if worse by').inputValue(), '2.6')
  await page.getByRole('dialog').getByRole('button', { name: 'Acknowledge' }).click()
  await page.getByRole('link', { name: 'Acknowledged by admin' }).waitFor()
})

it('leads from a changed alert to its successor, and offers no link to a deleted rule', async () => {
  const [rule] = await api('GET', 'v1/provisioning/alert-rules')
  const path = `v1/provisioning/alert-rules/${rule.uid}`
  await api('PUT', path, { ...rule, title: 'Disk nearly full', labels: { ...rule.labels, severity: 'warning' } })
  await page.goto(...(await links['Disk full']))
  await page.getByText('Rule changed or moved').waitFor({ timeout: 60_000 })
  await page.getByRole('link', { name: 'Superseded → Disk nearly full' }).waitFor()
  await picture(page, 'alert-page-changed')
  await page.getByRole('link', { name: 'Superseded' }).click()
  await page.getByRole('heading', { name: 'Disk nearly full' }).waitFor()
  assert.ok((await page.request.delete(`${node.url}/api/${path}`)).ok())
  await page.goto(...(await links['Disk full']))
  await page.getByRole('link', { name: 'Superseded' }).or(page.getByText('Rule changed or moved')).first().waitFor()
  await page.getByRole('link', { name: 'Open the rule' }).waitFor({ state: 'detached' })
})

it('says so if there is no such alert', async () => {
  await page.goto(`${node.url}/alerting/alert/0123456789abcdef`)
  await page.getByText('no longer firing').waitFor()
})

it('starts a silence at the next such time of day', async () => {
  await page.goto(`${node.url}/alerting/silence/new?matcher=job%3Dweb`)
  await page.getByLabel(/^Start/).fill('3:15')
  assert.match(await page.getByLabel('Or pick a time').inputValue(), /T03:15$/)
  await picture(page, 'alert-page-other-silence')
})
