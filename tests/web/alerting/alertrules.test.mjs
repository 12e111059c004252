// Alerting in the UI, against a real node. Each test builds on what the previous ones created.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { after, afterEach, before, describe, it } from 'node:test'
import { confirm, field, fill, follow, createContactPoint, createRule, press } from '../alertforms.mjs'
import { HANG_MS, startNode } from '../node.mjs'
import { DESKTOP, PHONE, axe, launch, open, picture, ready } from '../support.mjs'

const LAGS = { 'db-1': 8, 'db-2': 2 }
let browser, node, page, errors, outside, uid, notifications

function samples(requested) {
  const [start, end, step] = ['start', 'end', 'step'].map((name) => Number(requested.get(name)))
  const over = (lag) => Array.from({ length: (end - start) / step + 1 }, (_, i) => [start + i * step, String(lag + Math.sin(i / 9))])
  const result = Object.entries(LAGS).map(([instance, lag]) => ({
    metric: { instance },
    ...(step ? { values: over(lag) } : { value: [Number(requested.get('time')), String(lag)] }),
  }))
  return { status: 'success', data: { resultType: step ? 'matrix' : 'vector', result } }
}

/** A mock Prometheus, with a webhook receiver at /hook. */
const mockServer = createServer(async (request, response) => {
  const body = await text(request)
  if (request.url === '/hook' && body.includes('Replication lag')) mockServer.emit('told', JSON.parse(body))
  response.writeHead(request.url === '/gone' ? 404 : 200, { 'Content-Type': 'application/json' })
  response.end(JSON.stringify(samples(new URLSearchParams(body))))
})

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
const group = (name) => page.getByRole('group', { name, exact: true })
const row = (within, words) => within.getByRole('row').filter({ hasText: words })
const dialog = () => page.getByRole('dialog').last()
const waitForText = (words, within = page.locator('main')) => within.getByText(words).first().waitFor()
const routing = async () => (await api('GET', 'alertmanager/grafana/config/api/v1/alerts')).alertmanager_config

async function checkAppearance(name) {
  await picture(page, `alerting-${name}`)
  errors.push(...(await axe(page)))
  await page.setViewportSize(PHONE)
  await page.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth)
  await picture(page, `alerting-${name}-phone`)
  await page.setViewportSize(DESKTOP)
}

async function backtest(words) {
  await press(page, 'Backtest')
  await waitForText(words, dialog())
  await picture(page, `alerting-rehearsal-${page.url().split(/\W/).at(-1)}`)
  await page.keyboard.press('Escape')
}

before(async () => {
  ;[browser, node] = await Promise.all([launch(), startNode(), once(mockServer.listen(0, '127.0.0.1'), 'listening')])
  ;({ page, errors } = await open({ browser, mock: node }, '/alerting/list'))
  outside = `http://127.0.0.1:${mockServer.address().port}`
  notifications = once(mockServer, 'told')
  await api('POST', 'datasources', { uid: 'prom', name: 'Prometheus', type: 'prometheus', access: 'proxy', url: outside })
})
afterEach(() =>
  assert.deepEqual(
    errors.splice(0).filter((one) => !/status of 40[049]/.test(one)),
    [],
  ),
)
after(async () => {
  await browser?.close()
  await node?.stop()
  mockServer.close()
})

describe('a first alert', () => {
  it('has a contact point, which is tested before a change is saved', async () => {
    await createContactPoint(page, node.url, 'ops', { webhook: { URL: `${outside}/gone` } })
    await press(card('ops'), 'Send a test')
    await waitForText('404', card('ops'))
    await press(card('ops'), 'Edit')
    await fill(page, { URL: `${outside}/hook` })
    await press(dialog(), 'Send a test')
    await waitForText('Test notification sent')
    await waitForText('[FIRING:1] TestAlert', dialog())
    await waitForText('summary = Notification test', dialog())
    await dialog().getByText('Delivery and fallback').click()
    await checkAppearance('point-form')
    await confirm(page, 'Save')
  })

  it('has a rule whose chart, alerts, receivers and annotations are previewed before saving', async () => {
    const beforeSave = async () => {
      await waitForText('The condition is met for 1 of 2')
      await card('Preview').locator('canvas').waitFor()
      await waitForText('ops', card('Who would be notified'))
      await checkAppearance('form')
      await backtest('Replication lag')
    }
    uid = await createRule(page, node.url, {
      name: 'Replication lag',
      source: 'Prometheus',
      query: 'lag',
      threshold: 5,
      folder: 'Databases',
      contactPoint: 'ops',
      beforeSave,
    })
  })
})

describe('routing', () => {
  it('lists mute timings and inhibition rules alongside provisioned ones', async () => {
    await api('POST', 'v1/provisioning/mute-timings', { name: 'given', time_intervals: [{ weekdays: ['sunday'], years: null }] })
    await visit('routes')
    await waitForText('Provisioned through the API', card('Mute timings'))
    await press(page, 'New mute timing')
    await fill(page, { Name: 'nights', 'Times of day': '22:00-6:00', Weekdays: 'someday' })
    await press(dialog(), 'Save')
    await waitForText('someday', dialog().getByRole('alert'))
    await fill(page, { Weekdays: 'monday:friday' })
    await confirm(page, 'Save')
    await waitForText('monday:friday, 22:00-24:00')
    await waitForText('tuesday, wednesday, thursday, friday, saturday, 00:00-06:00')
    await press(page, 'New inhibition rule')
    await fill(group('Source alerts'), { Label: 'severity', Value: 'critical' })
    await fill(group('Target alerts'), { Label: 'severity', Value: 'warning' })
    await confirm(page, 'Save')
    await waitForText('severity="warning"', card('Inhibition rules'))
  })

  it('previews routing with unsaved policies, and keeps them if another user saved first', async () => {
    await follow(page, 'Templates') // so that Back stays in this document
    await page.locator('a[href$="alerting/routes"]:visible').first().click()
    await press(page, 'Add policy')
    await fill(page, { Label: 'team', Value: 'web' })
    await field(page, 'Contact point').selectOption('ops')
    await field(group('Mute timings'), 'nights').check()
    await confirm(page, 'Add to draft')
    await fill(page, { 'Alert labels': 'team=mail' })
    await waitForText('example@email.com is a placeholder', card('Test routing'))
    await fill(page, { 'Alert labels': 'team=web' })
    await waitForText('Matches', group('Policy 1'))
    await waitForText('Not saved', group('Policy 1'))
    for (const leave of [() => follow(page, 'Templates'), () => page.evaluate(() => history.back())]) {
      await leave()
      await waitForText('Leave without saving?', dialog())
      await confirm(page, 'Cancel')
    }
    await checkAppearance('policies')
    await backtest('with your changes')
    const theirs = await routing()
    await api('POST', 'alertmanager/grafana/config/api/v1/alerts', {
      alertmanager_config: { ...theirs, route: { ...theirs.route, repeat_interval: '9h' } },
    })
    await press(page, 'Save policies')
    await waitForText(/Someone else changed this.*\+ repeat_interval: 9h/s)
    await press(page, 'Save policies')
    await page.getByText('Your policy changes are not saved.').waitFor({ state: 'detached' })
    assert.deepEqual((await routing()).route.routes, [
      { receiver: 'ops', object_matchers: [['team', '=', 'web']], mute_time_intervals: ['nights'] },
    ])
  })

  it('previews a template as it is typed', async () => {
    await follow(page, 'Templates')
    await press(page, 'New template')
    await fill(page, { Name: 'loud', Template: '{{ define "loud" }}<b>{{ .Status | toUpper }}{{ end }}' })
    await waitForText('<b>FIRING')
    await checkAppearance('template')
    await confirm(page, 'Save')
    await waitForText('toUpper', card('loud'))
  })

  it('shows how to call a template, and warns about a call that renders nothing', async () => {
    await press(page, 'New template')
    await fill(page, { Name: 'team' })
    await waitForText('{{ template "team" . }}', dialog())
    await fill(page, { Template: '{{ define "brief" }}{{ .Status }}{{ end }}' })
    await confirm(page, 'Save')
    await waitForText('{{ template "brief" . }}', card('team'))
    await follow(page, 'Contact points')
    await press(page, 'New contact point')
    await field(page, 'Type').selectOption('webhook')
    await dialog().getByText('More settings').click()
    await fill(page, { Name: 'mute', URL: `${outside}/hook`, Message: '{{ template "team" . }}' })
    await confirm(page, 'Save')
    await waitForText('call a template that it defines ("brief")', page.locator('.toasts'))
    await press(card('mute'), 'Send a test')
    await waitForText('but a template has a problem', card('mute'))
    await waitForText('(empty)', card('mute'))
    await checkAppearance('empty-message')
  })
})

describe('a rule that fires', () => {
  it('reaches the webhook, whose links lead to a silence and to the rule', { timeout: 2 * HANG_MS }, async () => {
    const [{ alerts }] = await notifications
    assert.deepEqual(
      alerts.map((one) => [one.labels.instance, one.labels.team, one.annotations.summary]),
      [['db-1', 'core', 'It is at 8']],
    )
    await page.goto(alerts[0].silenceURL)
    await waitForText('Silences 1 alert that is firing now.')
    await page.emulateMedia({ colorScheme: 'dark' })
    await page.goto(alerts[0].generatorURL)
    await waitForText('It is at 8', card('Instances'))
    await card('Instances').getByRole('cell', { name: '8', exact: true }).waitFor()
    await waitForText('instance=db-1', card('History'))
    await waitForText(/^Notified$/)
    await checkAppearance('rule')
  })

  it('can be silenced by a viewer who may edit its folder, without affecting rules of the same name', async () => {
    const { id } = await api('POST', 'admin/users', { login: 'night-shift', password: 'night-shift' })
    const { folderUID } = await api('GET', `v1/provisioning/alert-rules/${uid}`)
    await api('POST', `access-control/folders/${folderUID}/users/${id}`, { permission: 'Edit' })
    await api('POST', 'alertmanager/grafana/api/v2/alerts', [{ labels: { alertname: 'Replication lag', instance: 'elsewhere' } }])
    const viewer = await open({ browser, mock: node }, `/alerting/grafana/${uid}/view`, { user: 'night-shift' })
    await follow(viewer.page, 'Silence this rule…')
    await waitForText('Only alerts of the rule Replication lag', viewer.page)
    await waitForText('Silences 1 alert that is firing now.', viewer.page)
    await fill(viewer.page, { Comment: 'Failover drill' })
    await picture(viewer.page, 'alerting-rule-silence')
    await confirm(viewer.page, 'Silence')
    await viewer.page.getByRole('link', { name: 'Replication lag' }).waitFor()
    await picture(viewer.page, 'alerting-silences')
    await follow(viewer.page, 'Active alerts')
    await waitForText('Silenced', row(viewer.page, 'db-1'))
    assert.doesNotMatch(await row(viewer.page, 'elsewhere').textContent(), /Silence|Acknowledge/)
    await follow(row(viewer.page, 'db-1'), 'Silenced')
    await press(viewer.page, 'Expire')
    await confirm(viewer.page, 'Expire')
    await waitForText('Expired', viewer.page)
    await viewer.context.close()
  })

  it('is acknowledged from an e-mail link and marked, and the point-in-time view can be exported', async () => {
    const [{ alerts }] = await notifications
    await visit('groups?orgId=1&acknowledge=0000&rule=')
    await waitForText('Nothing to acknowledge.')
    await visit(`groups?orgId=1&acknowledge=${alerts[0].fingerprint}&rule=${uid}`)
    await fill(page, { Note: 'The standby is rebuilt' })
    await confirm(page, 'Acknowledge')
    await waitForText('Acknowledged', row(page, 'db-1'))
    await checkAppearance('active')
    await follow(row(page, 'db-1'), 'Replication lag')
    await waitForText('Acknowledged', card('Instances'))
    await follow(page, 'History')
    await waitForText(/Normal →Firing/, row(page, 'db-1'))
    await checkAppearance('history')
    await press(page, 'Point in time')
    await waitForText('The standby is rebuilt', card('Silences'))
    await checkAppearance('as-of')
    const [file] = await Promise.all([page.waitForEvent('download'), follow(page, 'Export')])
    const exported = JSON.parse(await text(await file.createReadStream())).alerts.map((one) => one.ruleUid)
    assert.deepEqual(new Set(exported), new Set([uid, '(received)']))
  })

  it('appears on its contact point', async () => {
    await follow(page, 'Contact points')
    await waitForText(/Delivered.*Used by1 policy1 rule/, card('ops'))
    await checkAppearance('points')
  })

  it('appears on its panel and in an alert list, and a new rule can be created from a panel', async () => {
    const chart = {
      id: 1,
      type: 'timeseries',
      title: 'Lag',
      gridPos: { w: 12, h: 8 },
      datasource: { uid: 'prom' },
      targets: [{ refId: 'A', expr: 'lag{job="$job"}' }],
    }
    const list = {
      id: 2,
      type: 'alertlist',
      title: 'Alerts',
      gridPos: { x: 12, w: 12, h: 8 },
      options: { alertInstanceLabelFilter: '{instance=~"$job.*"}', stateFilter: { firing: true } },
    }
    await api('POST', 'dashboards/db', {
      dashboard: {
        uid: 'db',
        title: 'Databases at work',
        panels: [chart, list],
        templating: { list: [{ type: 'textbox', name: 'job', query: 'db' }] },
      },
    })
    await visit(`${uid}/edit`)
    await press(page, 'Advanced')
    await field(page, 'Dashboard').selectOption('db')
    await field(page, 'Panel').selectOption({ label: 'Lag' })
    await press(page, 'Save')
    await page.waitForURL('**/view')
    await page.goto(`${node.url}/d/db?from=now-1m&to=now`)
    await page.getByRole('link', { name: 'Firing: Replication lag' }).waitFor()
    await waitForText('Firing: Replication lag', page.locator('.rail'))
    await page.locator('summary').click()
    await waitForText('instance=db-1', group('Alerts'))
    await checkAppearance('dashboard')
    await group('Lag').locator('[aria-haspopup=menu]').click()
    await page.getByRole('menuitem', { name: 'New alert rule' }).click()
    assert.equal(await page.locator('.cm-content').textContent(), 'lag{job="db"}')
    assert.equal(JSON.parse(decodeURIComponent(page.url().split('#')[1])).annotations['__dashboardVariables__'], 'var-job=db')
    await press(page, 'Save')
    await waitForText('Folder is required')
  })

  it('is read-only for a viewer', async () => {
    await api('POST', 'admin/users', { login: 'only-viewer', password: 'only-viewer' })
    const viewer = await open({ browser, mock: node }, '/alerting/list', { user: 'only-viewer' })
    for (const link of [
      'Active alerts',
      'History',
      'Alert rules',
      'Replication lag',
      'Contact points',
      'Notification policies',
      'Templates',
    ]) {
      await follow(viewer.page, link)
      await ready(viewer.page, 'alerting')
      assert.deepEqual(
        await viewer.page
          .locator('main .btn:not([aria-pressed])')
          .filter({ hasText: /New|Edit|Delete|Add|Send|Pause$|Silence|Acknowledge/ })
          .allTextContents(),
        [],
      )
    }
    assert.deepEqual(viewer.errors, [])
    await viewer.context.close()
  })
})

describe('a panel with a structured query', () => {
  it('passes the whole query to Explore and to a new rule', async () => {
    await api('POST', 'datasources', { uid: 'search', name: 'Search', type: 'elasticsearch', access: 'proxy', url: outside })
    const targets = [{ refId: 'A', query: 'job:$job', metrics: [{ id: '1', type: 'avg', field: 'lag' }] }]
    const panels = [{ id: 1, type: 'timeseries', title: 'Found', gridPos: { w: 12, h: 8 }, datasource: { uid: 'search' }, targets }]
    const templating = { list: [{ type: 'constant', name: 'job', query: 'db' }] }
    await api('POST', 'dashboards/db', { dashboard: { uid: 'found', title: 'Searches', panels, templating } })
    for (const name of ['Explore', 'New alert rule']) {
      await page.goto(`${node.url}/d/found`)
      await group('Found').locator('[aria-haspopup=menu]').click()
      await page.getByRole('menuitem', { name }).click()
      await waitForText('job:db')
      assert.equal(await field(page, 'Field').first().inputValue(), 'lag')
      await picture(page, `search-${name}`)
    }
  })
})

describe('an edit of a rule', () => {
  it('is the same in the form and in YAML, survives a conflict, and can be reverted', async () => {
    await visit(`${uid}/edit`)
    await page.getByLabel('Custom recovery threshold').check()
    await fill(page, { 'Recovery threshold': '3.5' })
    await picture(page, 'alerting-short-form')
    await press(page, 'YAML')
    const yaml = field(page, 'The rule as YAML')
    await yaml.fill((await yaml.inputValue()).replace('expr: lag', 'expr: max(lag)'))
    await press(page, 'Simple')
    await api('POST', 'alerting/bulk-edit', { uids: [uid], setLabels: { tier: 'gold' } })
    await press(page, 'Save')
    await waitForText(/admin saved this rule while you were editing.*gold/)
    assert.equal(await page.locator('.cm-content').textContent(), 'max(lag)')
    await checkAppearance('conflict')
    await press(page, 'Overwrite')
    await waitForText('B is above 5, until B is below 3.5')
    await waitForText('max(lag)', card('Versions').locator('ins'))
    await waitForText('A: Query', card('Versions'))
    await card('Versions').getByRole('button', { name: 'Restore' }).first().click()
    await confirm(page, 'Restore')
    await waitForText('gold', card('Details'))
  })

  it('that deletes it can be undone from recently deleted rules', async () => {
    await press(page, 'Delete')
    await confirm(page, 'Delete')
    await waitForText('No alert rules')
    await page.goBack()
    await waitForText('Rule not found')
    await visit('bin')
    await press(page, 'Restore')
    await confirm(page, 'Restore')
    await waitForText('gold', card('Details'))
  })
})

describe('files of another system', () => {
  it('are previewed, imported, paged through and edited in bulk', async () => {
    const rules = Array.from({ length: 60 }, (_, i) => ({
      alert: `Disk${i}`,
      expr: 'full',
      for: '1h',
      labels: { team: i < 55 ? 'web' : 'mail' },
    }))
    await follow(page, 'Import')
    await field(page, 'Files').setInputFiles({
      name: 'disks.yml',
      mimeType: 'text/yaml',
      buffer: Buffer.from(JSON.stringify({ groups: [{ name: 'disks', interval: '1h', rules }] })),
    })
    await waitForText(/^Alert rules60$/)
    await checkAppearance('import')
    await press(page, 'Import')
    await waitForText('Import result')
    await follow(page, 'Alert rules')
    await fill(page, { Labels: 'team=web' })
    await waitForText('1 to 50 of 55')
    await press(page, 'Next')
    await page.getByRole('row').nth(6).waitFor({ state: 'detached' })
    await page.getByRole('checkbox').first().check()
    await press(page, 'Select all 55')
    await waitForText('55 rules selected')
    await checkAppearance('list')
    await press(page, 'Edit…')
    await fill(page, { 'Remove labels': 'team' })
    await waitForText('This changes 55 rules.')
    await backtest('with your changes')
    await confirm(page, 'Save')
    await waitForText('No rules match the search')
  })

  it('run in shadow mode, which is promoted and rolled back', async () => {
    await follow(page, 'Shadow mode')
    await fill(page, {
      "Or paste a file's content": `route: {receiver: old}\nreceivers: [{name: old, webhook_configs: [{url: "${outside}/old"}]}]`,
    })
    await press(page, 'Start shadow mode')
    await waitForText('alertmanagers:')
    await checkAppearance('trial')
    await press(page, 'Promote')
    await waitForText('have not delivered a test', page.getByRole('dialog'))
    await confirm(page, 'Promote')
    await press(page, 'Return to shadow mode')
    await waitForText('Shadow mode is on.')
    await press(page, 'End shadow mode')
    await confirm(page, 'End shadow mode')
    await waitForText('Run in shadow mode alongside your old system')
  })
})
