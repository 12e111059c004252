// The links of a Slack message from an imported Alertmanager configuration, planned silences, named policy trees and exports.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { after, before, it } from 'node:test'
import { startNode } from '../node.mjs'
import { launch, open, picture } from '../support.mjs'

const ALERTMANAGER = 'api/alertmanager/grafana/api/v2'
const LABELS = { alertname: 'Disk', 'Host name': 'web-1', path: '~root', 'a=b': 'say "hi"' }
const BUTTONS = {
  own: '{{ (index .Alerts 0).SilenceURL }}&comment=Known',
  theirs: '{{ .ExternalURL }}/#/silences/new?filter=%7Balertname%3D%22{{ .CommonLabels.alertname }}%22%7D',
  alerts: '{{ .ExternalURL }}/#/alerts?receiver={{ .Receiver }}',
  slashes: '{{ .ExternalURL }}/alerting/groups',
}
const slack = createServer()
let node, browser, page, links

async function api(path, data) {
  const response = await page.request.fetch(`${node.url}/${path}`, { method: data ? 'POST' : 'GET', data })
  assert.ok(response.ok(), await response.text())
  return data ? undefined : response.json()
}
const button = (name) => page.getByRole('button', { name, exact: true })
const dialog = () => page.getByRole('dialog')

before(async () => {
  await once(slack.listen(0, '127.0.0.1'), 'listening')
  node = await startNode()
  browser = await launch()
  ;({ page } = await open({ browser, mock: node }, '/alerting/list'))
  const actions = Object.entries(BUTTONS).map(([text, url]) => ({ type: 'button', text, url }))
  const receivers = [{ name: 'chat', slack_configs: [{ api_url: `http://127.0.0.1:${slack.address().port}`, actions }] }]
  const content = JSON.stringify({ route: { receiver: 'chat', group_wait: '0s' }, receivers })
  const posted = once(slack, 'request')
  await api('api/alerting/import', { files: [{ name: 'alertmanager.yml', content }] })
  await api(`${ALERTMANAGER}/alerts`, [{ labels: LABELS }])
  const [request, response] = await posted
  const [attachment] = (await json(request)).attachments
  response.end('ok')
  links = { title: attachment.title_link, ...Object.fromEntries(attachment.actions.map(({ text, url }) => [text, url])) }
  await api(
    `${ALERTMANAGER}/alerts`,
    [{ 'Host name': 'web-2' }, { path: 'root' }, { 'a=b': 'x' }].map((one) => ({ labels: { ...LABELS, ...one } })),
  )
})
after(async () => {
  await browser?.close()
  await node?.stop()
  slack.close()
})

it('opens the rules behind the title', async () => {
  await page.goto(links.title)
  await page
    .getByRole('link', { name: /^New .*rule/ })
    .first()
    .waitFor()
})

for (const name of ['alerts', 'slashes']) {
  it(`shows the alert behind the link "${name}"`, async () => {
    await page.goto(links[name])
    await page.locator('main').getByText('web-2').waitFor()
    assert.equal(new URL(page.url()).pathname, '/alerting/groups')
  })
}

it("opens Alertmanager's silence link after a sign-in, and plans the silence", async () => {
  await page.goto('about:blank')
  await page.context().clearCookies()
  await page.goto(links.theirs)
  await page.locator('input[autocomplete=username]').fill('admin')
  await page.locator('input[type=password]').fill('admin')
  await page.keyboard.press('Enter')
  await dialog().getByLabel('Comment').fill('Tonight')
  await dialog()
    .getByLabel(/^Start/)
    .fill('2099-01-31 22:00')
  await picture(page, 'planned-silence')
  await dialog().locator('[type=submit]').click()
  await dialog().waitFor({ state: 'hidden' })
  const [{ matchers, startsAt, endsAt }] = await api(`${ALERTMANAGER}/silences`)
  const start = await page.evaluate(() => Date.parse('2099-01-31T22:00'))
  assert.deepEqual([matchers[0].value, Date.parse(startsAt), Date.parse(endsAt)], ['Disk', start, start + 7_200_000])
})

it('silences exactly the alert of a link', async () => {
  await page.goto(links.own)
  await dialog().locator('[type=submit]').click()
  await dialog().waitFor({ state: 'hidden' })
  const silenced = (await api(`${ALERTMANAGER}/alerts`)).filter((one) => one.status.silencedBy.length > 0)
  assert.deepEqual(
    silenced.map((one) => Object.keys(LABELS).map((name) => one.labels[name])),
    [Object.values(LABELS)],
  )
})

it('offers no silence for a link with an unreadable matcher', async () => {
  await page.goto(`${links.own}&matcher=host`)
  await page.locator('main').getByText('“host” cannot be read').waitFor()
  assert.equal(await dialog().count(), 0)
})

it('creates a named tree, chooses it for a rule, and exports that rule', async () => {
  await page.goto(`${node.url}/alerting/routes`)
  await button('New policy tree').click()
  await dialog().getByLabel('Name').fill('payments')
  await dialog().locator('[type=submit]').click()
  await button('Save policies').click()
  await button('Save policies').waitFor({ state: 'hidden' })
  await page.getByRole('group', { name: 'Policy tree payments' }).waitFor()
  await picture(page, 'named-tree')
  const data = [{ refId: 'A', datasourceUid: '__expr__', model: { type: 'math', expression: '0' } }]
  await api('api/folders', { uid: 'ops', title: 'Ops' })
  await api('api/alerting/rules', { rule: { uid: 'cards', title: 'Cards', folderUID: 'ops', ruleGroup: 'all', condition: 'A', data } })
  await page.goto(`${node.url}/alerting/cards/edit`)
  await page.getByLabel('Policy tree').selectOption('payments')
  await page.getByText('Policy tree payments').waitFor()
  await page.getByRole('button', { name: /^Save/ }).click()
  await button('Export').click()
  await picture(page, 'rule-export')
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name: /JSON/ }).click()])
  assert.deepEqual(JSON.parse(await readFile(await download.path())).groups[0].rules[0].notification_settings, { policy: 'payments' })
})

it('lets the browser find a policy far down a long list, and builds it when it is shown', async () => {
  const path = 'api/alertmanager/grafana/config/api/v1/alerts'
  const config = await api(path)
  const { route } = config.alertmanager_config
  route.routes = Array.from({ length: 200 }, (_, at) => ({ receiver: route.receiver, object_matchers: [['team', '=', `t${at}`]] }))
  await api(path, config)
  await page.goto(`${node.url}/alerting/routes`)
  const last = page.locator('.alert-tree li li').filter({ hasText: 't199' })
  await last.waitFor()
  assert.equal(await last.getByRole('button').count(), 0)
  await last.evaluate((element) => element.scrollIntoView())
  await last.getByRole('button', { name: 'Edit' }).waitFor()
})
