// Edits, deletions and restores of alerting objects keep their references, and show their effects first.
import assert from 'node:assert/strict'
import { after, before, it } from 'node:test'
import { confirm, field, fill, follow, press } from '../alertforms.mjs'
import { startNode } from '../node.mjs'
import { axe, launch, open, picture, ready } from '../support.mjs'

const CONFIG = 'alertmanager/grafana/config/api/v1/alerts'
let browser, node, page

async function api(method, path, data) {
  const response = await page.request.fetch(`${node.url}/api/${path}`, { method, data })
  assert.ok(response.ok(), await response.text())
  return response.json()
}
async function visit(path) {
  await page.goto(`${node.url}/alerting/${path}`)
  await ready(page, 'alerting')
}
const card = (name) => page.getByRole('region', { name, exact: true })
const dialog = () => page.locator('dialog[open]').last()
const shows = (within, words) => within.getByText(words).first().waitFor()
const point = (name, settings) => ({
  name,
  grafana_managed_receiver_configs: [{ type: 'email', settings: { addresses: 'a@example.org', ...settings } }],
})
const ruleOf = (uid, more) => ({
  uid,
  title: uid,
  folderUID: 'ops',
  ruleGroup: uid,
  condition: 'A',
  isPaused: true,
  data: [{ refId: 'A', datasourceUid: '__expr__', model: { type: 'math', expression: '0' } }],
  ...more,
})
const addRule = (uid, intervalSeconds, more) => api('POST', 'alerting/rules', { rule: ruleOf(uid, more), intervalSeconds })

before(async () => {
  ;[browser, node] = await Promise.all([launch(), startNode()])
  ;({ page } = await open({ browser, mock: node }, '/alerting/list'))
  page.on('dialog', (question) => void question.accept())
  for (const title of ['Ops', 'Databases']) await api('POST', 'folders', { uid: title.toLowerCase(), title })
  await api('POST', CONFIG, {
    template_files: { texts: '{{ define "short" }}{{ .Status }}{{ end }}' },
    alertmanager_config: {
      route: { receiver: 'ops', routes: [{ object_matchers: [['a', '=', 'b']], mute_time_intervals: ['backup'] }] },
      receivers: [point('ops', { subject: '{{ template "short" . }}' }), point('old')],
      mute_time_intervals: [{ name: 'backup', time_intervals: [{ weekdays: ['sunday'] }] }],
      inhibit_rules: [{ source_matchers: ['a="b"'], target_matchers: ['c="d"'] }],
    },
  })
})
after(async () => {
  await browser?.close()
  await node?.stop()
})

it('keeps the interval when a typed group name passes through that of another group', async () => {
  await addRule('slow', 300)
  await addRule('fast', 10)
  await visit('fast/edit')
  await fill(page, { Group: 'slow' })
  await shows(page, 'Taken from the group.')
  await picture(page, 'changes-group')
  await fill(page, { Group: 'slower' })
  await press(page, 'Save')
  await card('Versions').waitFor()
  const { rule, intervalSeconds } = await api('GET', 'alerting/rules/fast')
  assert.deepEqual([rule.ruleGroup, intervalSeconds], ['slower', 10])
})

it('lets a policy draft and rules follow a mute timing that is renamed and changed', async () => {
  await addRule('muted', 60, { notification_settings: { receiver: 'ops', mute_time_intervals: ['backup'] } })
  await visit('routes')
  await press(page.getByRole('group', { name: 'Default policy' }), 'Add policy')
  await fill(page, { Label: 'team', Value: 'web' })
  await field(page, 'backup').first().check()
  await confirm(page, 'Add to draft')
  await card('Mute timings').getByRole('button', { name: 'Edit' }).click()
  await fill(page, { Name: 'nightly', Weekdays: 'monday' })
  await confirm(page, 'Save')
  await shows(card('Mute timings'), 'nightly')
  await picture(page, 'changes-policies')
  await press(page, 'Save policies')
  await page.getByText('Your policy changes are not saved.').waitFor({ state: 'detached' })
  const { routes } = (await api('GET', CONFIG)).alertmanager_config.route
  assert.deepEqual(
    routes.map((one) => one.mute_time_intervals),
    [['nightly'], ['nightly']],
  )
  assert.deepEqual((await api('GET', 'alerting/rules/muted')).rule.notification_settings.mute_time_intervals, ['nightly'])
})

it('names the callers of a template before it is deleted or loses a definition', async () => {
  await visit('templates')
  await press(page, 'Delete')
  await shows(dialog(), 'These call a template that will no longer exist: ops.')
  await confirm(page, 'Cancel')
  await press(page, 'Edit')
  await fill(page, { Template: '{{ define "brief" }}{{ .Status }}{{ end }}' })
  await shows(dialog(), 'will no longer exist: ops.')
  const theirs = await api('GET', CONFIG)
  await api('POST', CONFIG, { ...theirs, template_files: { texts: `${theirs.template_files.texts}\n{{ define "theirs" }}{{ end }}` } })
  await dialog().getByRole('button', { name: 'Save' }).click()
  await shows(dialog(), '+ texts: {{ define "theirs" }}')
  await picture(page, 'changes-template')
  assert.deepEqual(await axe(page), [])
})

it('says that e-mail cannot be sent, and which deleted rules use a contact point', async () => {
  await addRule('gone', 60, { notification_settings: { receiver: 'old' } })
  await api('DELETE', 'alerting/rules/gone')
  await visit('notifications')
  await shows(card('old'), 'set up [smtp]')
  await shows(card('old'), 'Deleted rules use it: gone.')
  await press(page, 'Export')
  await picture(page, 'changes-points')
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name: /with secrets/ }).click()])
  assert.equal(download.suggestedFilename(), 'alerting.yaml')
  await card('old').getByRole('button', { name: 'Delete' }).click()
  await shows(dialog(), 'Deleted rules use it: gone.')
  await confirm(page, 'Delete')
  await card('old').waitFor({ state: 'detached' })
})

it('restores a deleted rule with another name and contact point', async () => {
  await visit('bin')
  await press(page, 'Restore')
  await fill(page, { Name: 'back' })
  await field(page, 'Contact point').selectOption({ label: 'ops' })
  await picture(page, 'changes-undelete')
  await confirm(page, 'Restore')
  await card('Versions').waitFor()
  const { rule } = await api('GET', 'alerting/rules/gone')
  assert.deepEqual([rule.title, rule.notification_settings], ['back', { receiver: 'ops' }])
})

it('restores the folder, group and interval of a version, and lists them readably', async () => {
  await addRule('moved', 60)
  await api('PUT', 'alerting/rules/moved', { rule: ruleOf('moved', { folderUID: 'databases', ruleGroup: 'disks' }), intervalSeconds: 10 })
  await visit('grafana/moved/view')
  for (const words of ['Ops Databases', '1m 10s']) await shows(card('Versions'), words)
  await press(page, 'Restore')
  await picture(page, 'changes-version')
  await confirm(page, 'Restore')
  await shows(card('Versions'), 'Databases Ops')
  const { rule, intervalSeconds } = await api('GET', 'alerting/rules/moved')
  assert.deepEqual([rule.folderUID, rule.ruleGroup, intervalSeconds], ['ops', 'moved', 60])
})

it('offers to silence a provisioned rule', async () => {
  await api('POST', 'v1/provisioning/alert-rules', ruleOf('managed'))
  await visit('grafana/managed/view')
  await page.getByRole('link', { name: /^Silence this rule/ }).waitFor()
  assert.equal(await page.getByRole('link', { name: 'Edit', exact: true }).count(), 0)
})

it("shows a colleague's change to a silence before it overwrites it", async () => {
  const silences = 'alertmanager/grafana/api/v2/silences'
  const silence = {
    matchers: [{ name: 'a', value: 'b', isRegex: false }],
    startsAt: new Date(),
    endsAt: '2099-01-01T00:00:00Z',
    createdBy: 'admin',
  }
  const { silenceID: id } = await api('POST', silences, { ...silence, comment: 'First' })
  await visit('silences')
  await press(page, 'Edit')
  await fill(page, { Comment: 'Mine' })
  await api('POST', silences, { ...(await api('GET', silences))[0], id, comment: 'Theirs' })
  await dialog().getByRole('button', { name: 'Save' }).click()
  await shows(dialog(), '+ comment: Theirs')
  await confirm(page, 'Save')
  assert.deepEqual(
    (await api('GET', silences)).map((one) => one.comment),
    ['Mine'],
  )
})

it('imports two files with the same name, and asks before it drops them', async () => {
  await visit('import')
  for (const name of ['first', 'second']) {
    const buffer = Buffer.from(JSON.stringify({ apiVersion: 1, muteTimes: [{ name, time_intervals: [] }] }))
    await page.locator('[type=file]').setInputFiles({ name: 'export.yaml', mimeType: 'application/yaml', buffer })
    await page
      .getByRole('button', { name: /export.yaml/ })
      .nth(name === 'first' ? 0 : 1)
      .waitFor()
  }
  await follow(page, 'Templates')
  await confirm(page, 'Cancel')
  await picture(page, 'changes-import')
  await press(page, 'Import')
  await page.getByRole('button', { name: /^Import more/ }).waitFor()
  assert.deepEqual(
    (await api('GET', CONFIG)).alertmanager_config.mute_time_intervals.map((one) => one.name),
    ['nightly', 'first', 'second'],
  )
})

it('previews a template with the real data of a firing alert', async () => {
  const posted = { labels: { alertname: 'Disk' }, startsAt: '2024-05-05T13:06:00Z', generatorURL: 'https://example.org/graph' }
  await api('POST', 'alertmanager/grafana/api/v2/alerts', [posted])
  await visit('templates')
  await press(page, 'New template')
  await shows(dialog(), 'are made up')
  await fill(page, { Template: '{{ .Receiver }}{{ range .Alerts }} {{ .Labels }} {{ .StartsAt.UTC }} {{ .GeneratorURL }}{{ end }}' })
  await field(page, 'Alerts').selectOption({ label: 'Disk · ops' })
  await shows(dialog(), 'ops alertname=Disk 2024-05-05 13:06:00 +0000 UTC https://example.org/graph')
  assert.equal(await dialog().getByText('are made up').count(), 0)
})

it('tests the routes of an imported tree too, and refuses a matcher in the field for its name', async () => {
  const config = await api('GET', CONFIG)
  config.alertmanager_config.route.routes = [{ receiver: 'ops', object_matchers: [['__origin__', '=', 'kept']] }]
  await api('POST', CONFIG, config)
  await visit('routes')
  await fill(page, { 'Alert labels': 'team=ops' })
  await shows(card('Test routing'), 'For imported rules and received alerts:')
  await card('Test routing').getByRole('listitem').nth(1).waitFor()
  await picture(page, 'changes-imported-routes')
  await press(page.getByRole('group', { name: 'Default policy' }), 'Add policy')
  await fill(page, { Label: 'team=ops' })
  await press(dialog(), 'Add to draft')
  await shows(dialog(), 'Enter only the label’s name here.')
})
