// Checks what the home, cluster and alerting pages show during each fault, with two real nodes on their own PostgreSQL. The pages stay
// open in tabs on the first node throughout, as they would on an on-call engineer's screen.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { setTimeout as pause } from 'node:timers/promises'
import { after, before, describe, it } from 'node:test'
import { HANG_MS, startNode } from '../node.mjs'
import { startPostgres } from '../postgres.mjs'
import { launch, open, picture } from '../support.mjs'

const ALERTMANAGER = 'alertmanager/grafana'
const PAGES = {
  home: '',
  cluster: 'admin/cluster',
  rules: 'alerting/list',
  rule: 'alerting/grafana/lag/view',
  active: 'alerting/groups',
  history: 'alerting/history',
  notifications: 'alerting/deliveries',
  silences: 'alerting/silences',
  points: 'alerting/contact-points',
  policies: 'alerting/routes',
}

const tabs = {}
let browser, context, postgres, first, second, userId
let isSourceDown = false

/** A mock Prometheus in which `lag` is 8 and `calm` is 1, a working receiver at /hook and a failing one at /dead. */
const mockServer = createServer(async (request, response) => {
  const isLag = Buffer.concat(await request.toArray()).includes('lag')
  if (isSourceDown && request.url.startsWith('/api')) return request.socket.destroy()
  const result = [{ metric: { instance: 'db-1' }, value: [Date.now() / 1000, isLag ? '8' : '1'] }]
  response.writeHead(request.url === '/dead' ? 404 : 200, { 'Content-Type': 'application/json' })
  return response.end(JSON.stringify({ status: 'success', data: { resultType: 'vector', result } }))
})

const sql = (...statements) => execFileSync('psql', ['-Xq', postgres.url, ...statements.flatMap((one) => ['-c', one])])
const setReadOnly = (state) => sql(`ALTER SYSTEM SET default_transaction_read_only = ${state}`, 'SELECT pg_reload_conf()')

const nodeNamed = (name, more) =>
  startNode({
    settings: {
      MD_DATABASE_URL: postgres.url,
      MD_SECURITY_SECRET_KEY: 'the key that both nodes share',
      MD_DEFAULT_INSTANCE_NAME: name,
      MD_DATABASE_OUTAGE_MODE: 'false', // see outage.test.mjs
      ...more,
    },
  })

/** Calls the API as the administrator, on the node that no fault stops. Right after a fault, it may need a second attempt. */
async function api(method, path, body) {
  const headers = { Authorization: `Basic ${btoa('admin:admin')}`, 'Content-Type': 'application/json' }
  for (const deadline = Date.now() + HANG_MS; ; await pause(250)) {
    const response = await fetch(`${second.url}/api/${path}`, { method, headers, body: JSON.stringify(body) })
    const text = await response.text()
    if (response.ok) return text && JSON.parse(text)
    assert.ok(response.status === 503 && Date.now() < deadline, `${path}: ${text}`)
  }
}

function ruleOn(uid, title) {
  const conditions = [{ evaluator: { type: 'gt', params: [5] } }]
  const data = [
    { refId: 'A', datasourceUid: 'prom', relativeTimeRange: { from: 600, to: 0 }, model: { expr: uid, instant: true } },
    { refId: 'B', datasourceUid: '__expr__', model: { type: 'threshold', expression: 'A', conditions } },
  ]
  return { uid, title, condition: 'B', for: '0s', execErrState: 'Error', data }
}

async function fill(outside) {
  const point = (name) => ({ name, grafana_managed_receiver_configs: [{ type: 'webhook', settings: { url: `${outside}/${name}` } }] })
  const routes = [{ receiver: 'dead', object_matchers: [['severity', '=', 'critical']] }]
  await api('POST', 'datasources', { uid: 'prom', name: 'Prometheus', type: 'prometheus', access: 'proxy', url: outside })
  await api('POST', 'folders', { uid: 'ops', title: 'Ops' })
  await api('POST', `${ALERTMANAGER}/config/api/v1/alerts`, {
    alertmanager_config: {
      route: { receiver: 'hook', group_by: ['...'], group_wait: '0s', routes },
      receivers: ['hook', 'dead'].map(point),
    },
  })
  await api('PUT', 'v1/provisioning/folder/ops/rule-groups/all', {
    interval: 10,
    rules: [ruleOn('lag', 'Replication lag'), ruleOn('calm', 'Calm')],
  })
  await api('POST', `${ALERTMANAGER}/api/v2/silences`, {
    matchers: [{ name: 'team', value: 'racks' }],
    comment: 'Moving racks',
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
  })
  userId = (await api('POST', 'admin/users', { login: 'night-shift', password: 'night-shift' })).id
  await permit(true)
}

async function permit(isPermitted) {
  await api('PATCH', `org/users/${userId}`, { role: isPermitted ? 'Admin' : 'None' })
  await api('PUT', `admin/users/${userId}/permissions`, { isGrafanaAdmin: isPermitted })
}

async function failBehind500() {
  const until = async (condition) => {
    for (const deadline = Date.now() + HANG_MS; !(await condition()); await pause(250)) assert.ok(Date.now() < deadline, String(condition))
  }
  await api('POST', `${ALERTMANAGER}/api/v2/alerts`, [{ labels: { alertname: 'Disk full', severity: 'critical' } }])
  await until(async () => (await api('GET', 'alerting/delivery-status')).failed === 1)
  const noise = Array.from({ length: 500 }, (_, number) => ({ labels: { alertname: 'Noise', number: String(number) } }))
  await api('POST', `${ALERTMANAGER}/api/v2/alerts`, noise)
  await until(async () => (await api('GET', 'alerting/notifications?limit=500')).notifications.every((one) => one.receiver === 'hook'))
}

/** Returns the page's text, and the labels that have the colour of a healthy state. */
const shownOn = (page) =>
  page.evaluate(() => {
    const probe = document.body.appendChild(document.createElement('i'))
    probe.style.color = 'var(--state-ok)'
    const green = getComputedStyle(probe).color
    probe.remove()
    const marks = [...document.querySelectorAll('main :is(.g, .badge)')].filter((one) => getComputedStyle(one).color === green)
    return {
      text: `${location.pathname} ${document.body.innerText}`.replaceAll('You are here', '').replace(/\s+/g, ' '),
      green: marks.map((one) => one.parentElement.textContent),
    }
  })

/** Waits until the page matches all of `shows`, does not match `lacks` and, if `isGrey`, shows nothing green. */
async function expectCell(page, { shows, lacks = /$^/, isGrey = false }) {
  for (const deadline = Date.now() + HANG_MS; ; await pause(400)) {
    const { text, green } = await shownOn(page).catch(() => ({ text: 'the page is loading', green: [] }))
    try {
      for (const pattern of [shows].flat()) assert.match(text, pattern)
      assert.doesNotMatch(text, lacks)
      return assert.deepEqual(isGrey ? green : [], [])
    } catch (problem) {
      if (Date.now() > deadline) throw problem
    }
  }
}

const CONTENT = {
  rules: /Replication lag/,
  rule: /Replication lag.*db-1/,
  active: /Replication lag|Datasource|Noise/,
  history: /Replication lag|Noise/,
  notifications: /Replication lag|Noise/,
  silences: /Moving racks/,
  points: /hook/,
  policies: /severity="critical"/,
}
const alertingPages = (cell) => Object.fromEntries(Object.entries(CONTENT).map(([name, content]) => [name, cell(content, name)]))
const current = alertingPages((content) => ({ shows: content, lacks: /Out of date|could not be loaded/ }))
/** Loaded data stays visible without state colours, below a notice that names the cause. */
const stale = (cause) => ({
  ...alertingPages((content) => ({ shows: [/Out of date\./, cause, content], isGrey: true })),
  home: { shows: [/current status is unknown/, cause, /Nodes Unknown/], lacks: /Nothing needs attention/ },
})
const UNDELIVERED = /1 failed/
const BOTH_READY = { shows: [/node-a Ready/, /node-b Ready/], lacks: /Outdated data/ }
const FIRST_LOST = { shows: /node-b Ready/, lacks: /node-a Ready/ }

/** `peer` is the cluster page of the second node. Unless it has its own cell, it must show the same as `cluster`. */
const FAULTS = [
  {
    fault: 'none',
    cells: {
      ...current,
      cluster: BOTH_READY,
      home: { shows: [/2 of 2 nodes up/, /Replication lag/], lacks: /Undelivered/ },
      rules: { shows: [/Firing Replication lag/, /Normal Calm/] },
      points: { shows: /Delivered/, lacks: UNDELIVERED },
    },
  },
  {
    fault: 'receiver dead behind 500 newer notifications',
    begin: failBehind500,
    cells: {
      ...current,
      cluster: BOTH_READY,
      home: { shows: /Undelivered notifications: 1 dead/ },
      rules: { shows: [UNDELIVERED, /dead/] },
      active: { shows: [UNDELIVERED, /All 502/] },
      notifications: { shows: [UNDELIVERED, /Noise/], lacks: /Disk full/ },
      points: { shows: /dead.*1 failed.*404/ },
    },
  },
  {
    fault: 'data source down',
    begin: () => (isSourceDown = true),
    end: () => (isSourceDown = false),
    cells: {
      ...current,
      cluster: BOTH_READY,
      rules: { shows: /Calm.*could not be reached|Calm.*closed the connection/, lacks: /Normal Calm/ },
      rule: { shows: /Evaluation failed\./ },
      active: { shows: /Datasource.*(could not be reached|closed the connection)/ },
      history: { shows: /→ Error/ },
    },
  },
  {
    fault: 'node frozen',
    begin: () => first.signal('SIGSTOP'),
    end: () => first.signal('SIGCONT'),
    cells: { ...stale(/No node is responding/), cluster: { shows: /Outdated data/, isGrey: true }, peer: FIRST_LOST },
  },
  {
    fault: 'database read-only',
    begin: () => setReadOnly('on'),
    end: () => setReadOnly('off'),
    cells: {
      ...current,
      cluster: { shows: [/Read-only/, /database is currently read-only/], lacks: /node-[ab] (Ready|Down)/ },
      home: { shows: /read-only/, lacks: /Nothing needs attention/ },
    },
  },
  {
    fault: 'database down',
    begin: () => postgres.crash(),
    end: () => postgres.resume(),
    cells: { ...stale(/database is unavailable or read-only/), cluster: { shows: /Unreachable/, isGrey: true } },
  },
  {
    fault: 'node killed',
    begin: () => first.signal('SIGKILL'),
    end: async () => {
      const { port } = new URL(first.url)
      await first.stop()
      first = await nodeNamed('node-a', { MD_SERVER_HTTP_PORT: port, MD_SERVER_ROOT_URL: `${first.url}/` })
    },
    cells: { ...stale(/No node is responding/), cluster: { shows: [/Connection lost/, /node-a Unknown/], isGrey: true }, peer: FIRST_LOST },
  },
  { fault: 'none any more', cells: { ...current, cluster: BOTH_READY } },
  {
    fault: 'permission missing',
    begin: () => permit(false),
    end: () => permit(true),
    cells: {
      ...alertingPages((content) => ({ shows: /Permission denied/, lacks: content, isGrey: true })),
      cluster: { shows: /Permission denied/, isGrey: true },
      home: { shows: [], lacks: /Nothing needs attention|Replication lag|status is unknown/, isGrey: true },
    },
  },
  { fault: 'permission granted again', cells: { ...current, cluster: BOTH_READY } },
  {
    fault: 'session expired',
    begin: () => api('POST', `admin/users/${userId}/logout`),
    cells: {
      ...alertingPages((content) => ({ shows: /^\/login .*session has ended/, lacks: content })),
      cluster: { shows: /^\/login .*session has ended/ },
    },
  },
]

before(async () => {
  postgres = startPostgres()
  ;[browser, second] = await Promise.all([launch(), nodeNamed('node-b'), once(mockServer.listen(0, '127.0.0.1'), 'listening')])
  ;[first] = await Promise.all([nodeNamed('node-a'), fill(`http://127.0.0.1:${mockServer.address().port}`)])
  ;({ context, page: tabs.cluster } = await open({ browser, mock: first }, `/${PAGES.cluster}`, { user: 'night-shift' }))
  tabs.peer = await context.newPage()
  await tabs.peer.goto(`${second.url}/${PAGES.cluster}`)
  for (const name of ['home', ...Object.keys(CONTENT)]) {
    tabs[name] = await context.newPage()
    await tabs[name].goto(`${first.url}/${PAGES[name]}`)
  }
})
after(async () => {
  await browser?.close()
  for (const node of [first, second]) node?.signal('SIGKILL') // after SIGTERM, a cluster node would drain first
  await Promise.all([first?.stop(), second?.stop()])
  mockServer.close()
  postgres.stop()
})

for (const { fault, begin, end, cells } of FAULTS)
  describe(`fault: ${fault}`, { concurrency: true }, () => {
    before(async () => begin?.())
    after(async () => end?.())
    for (const [name, cell] of Object.entries({ peer: cells.cluster, ...cells }))
      it(name, async () => {
        await expectCell(tabs[name], cell)
        await picture(tabs[name], `fault-${fault.replaceAll(' ', '-')}-${name}`)
      })
  })
