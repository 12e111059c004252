// Mock alerting API: rules, notifications with their delivery attempts, and silences.
const SECOND = 1000
const MINUTE = 60 * SECOND
const HOUR = 60 * MINUTE

const problem = (status, message, messageId) => ({ status, body: { message, messageId, traceID: `mock-${status}` } })

const rule = (uid, title, state, more) => ({
  uid,
  title,
  state,
  folderUid: 'production',
  folderTitle: 'Production',
  group: 'requests',
  intervalSeconds: 60,
  labels: {},
  firing: 0,
  pending: 0,
  receivers: [],
  ...more,
})
const message = (nkey, title, ago, more) => ({
  nkey,
  groupId: `g-${nkey}`,
  integration: 'i1',
  receiver: 'payments-pager',
  integrationName: 'Webhook',
  title,
  rules: [{ uid: 'lag', title }],
  ruleCount: 1,
  kind: 'firing',
  state: 'sent',
  firing: 1,
  resolved: 0,
  ago,
  took: 212,
  attempts: 1,
  repeatPossible: false,
  node: 'node-a',
  error: '',
  tries: [{ node: 'node-a', fence: 1, attempt: 1, after: 20, took: 190, outcome: 'delivered', detail: '202 Accepted' }],
  explanation: ['Sent because 1 alert began to fire.', 'node-a decided it and sent it. The other nodes found the group decided.'],
  ...more,
})

/** The initial alerting state. `ago` and similar fields are ages in ms, converted to timestamps on each request. */
export const initialAlertingState = () => ({
  rules: [
    rule('lag', 'Replication lag', 'firing', { firing: 1, labels: { severity: 'critical' }, receivers: ['ops-mail'] }),
    rule('refunds', 'Refund errors', 'error', { lastError: 'prometheus-eu does not answer: connection refused' }),
    rule('train', 'Release train late', 'paused', { provenance: 'file' }),
  ],
  messages: [
    message('K1', 'High duration', 2 * MINUTE),
    message('K2', 'Replication lag', 12 * MINUTE, {
      receiver: 'ops-mail',
      integrationName: 'Email',
      node: 'node-b',
      attempts: 2,
      repeatPossible: true,
      took: 19_140,
      tries: [
        { node: 'node-a', fence: 1, attempt: 1, after: 70, took: 18_140, outcome: 'lost', detail: '' },
        { node: 'node-b', fence: 2, attempt: 2, after: 18_510, took: 500, outcome: 'delivered', detail: '250 queued as 4XkR2m' },
      ],
      explanation: [
        'Sent because 1 alert began to fire.',
        'node-a stopped after the message may have left and before the answer was stored, so node-b sent it again with the same key.',
        'node-c found the claim held by node-b.',
      ],
    }),
    message('K3', 'Refund errors', 21 * MINUTE, { kind: 'resolved', firing: 0, resolved: 1 }),
    message('K4', 'Queue depth', 24 * MINUTE, {
      receiver: 'ops-chat',
      node: 'node-c',
      attempts: 3,
      state: 'dead',
      problem: 'failed',
      error: '404, channel gone',
      tries: [{ node: 'node-c', fence: 1, attempt: 3, after: 9000, took: 80, outcome: 'rejected', detail: '404, channel gone' }],
    }),
    message('K5', 'Batch late', HOUR, {
      receiver: 'ops-sms',
      state: 'unknown',
      problem: 'failed',
      tries: [{ node: 'node-a', fence: 1, attempt: 1, after: 20, took: 30_000, outcome: 'unsure', detail: 'no answer within 30 s' }],
    }),
  ],
  older: [message('K6', 'Certificate age', 26 * HOUR, { kind: 'repeat' })],
  groups: [
    {
      groupId: 'g9',
      labels: { alertname: 'Queue depth', queue: 'mail-relay' },
      alerts: 1,
      integrations: [{ integration: 'i1', reason: 'suppressed', sentence: 'Silenced until the relay is replaced.', detail: ['s1'] }],
    },
  ],
  silences: [
    {
      id: 's1',
      matchers: [{ name: 'queue', value: 'mail-relay', isRegex: false, isEqual: true }],
      from: HOUR,
      left: 3 * HOUR,
      createdBy: 'vera',
      comment: 'The relay is replaced',
    },
    {
      id: 's2',
      matchers: [
        { name: 'instance', value: 'db-.*', isRegex: true, isEqual: true },
        { name: 'severity', value: 'critical', isRegex: false, isEqual: false },
      ],
      from: 30 * HOUR,
      left: -26 * HOUR,
      createdBy: 'admin',
      comment: 'Upgrade of the databases',
    },
  ],
})

function rules({ state, query }) {
  const found = state.alerting.rules.filter((one) => !query.has('dashboardUid') && [null, one.state].includes(query.get('state')))
  return { body: { total: found.length, totals: { firing: 1, error: 1, paused: 1 }, rules: found } }
}

const entry = ({ ago, took, tries: _tries, explanation: _explanation, ...one }) => ({
  ...one,
  decidedAt: Date.now() - ago,
  ...(one.state === 'sent' || one.state === 'dead' ? { finishedAt: Date.now() - ago + took } : {}),
})

function notifications({ state, query }) {
  const all = [...state.alerting.messages, ...state.alerting.older]
  if (query.get('query')) return { body: { notifications: all.filter((one) => one.title.includes(query.get('query'))).map(entry) } }
  const old = query.get('cursor') === 'older'
  return {
    body: {
      notifications: (old ? state.alerting.older : state.alerting.messages)
        .filter((one) => [null, '', one.state, one.problem && 'problem'].includes(query.get('state')))
        .map(entry),
      ...(old || query.get('state') || state.alerting.older.length === 0 ? {} : { next: 'older' }),
    },
  }
}

function deliveryStatus({ state }) {
  const all = [...state.alerting.messages, ...state.alerting.older]
  const counts = (some) => ({
    pending: some.filter((one) => one.state === 'queued').length,
    overdue: some.filter((one) => one.problem === 'overdue').length,
    failed: some.filter((one) => one.problem === 'failed').length,
  })
  const receivers = [...new Set(all.map((one) => one.receiver))].map((name) => ({
    name,
    ...counts(all.filter((one) => one.receiver === name)),
  }))
  return { body: { ...counts(all), oldestPendingSeconds: 1740, receivers, nodes: [], states: {}, now: Date.now() } }
}

const changing = (change) =>
  notificationOf((_, found) => {
    Object.assign(found, { problem: '' }, change)
    return { body: { message: 'Done' } }
  })

const notificationOf = (action) => (context) => {
  const found = [...context.state.alerting.messages, ...context.state.alerting.older].find((one) => one.nkey === context.params.nkey)
  return found ? action(context, found) : problem(404, 'Notification not found', 'alerting.notificationNotFound')
}

function details(_, found) {
  const decided = Date.now() - found.ago
  return {
    body: {
      notification: entry(found),
      rules: ['lag'],
      explanation: found.explanation,
      payload: { receiver: found.receiver, status: found.kind, alerts: [{ labels: { alertname: found.title } }] },
      attempts: found.tries.map(({ after, took, ...one }) => ({
        ...one,
        armedAt: decided + after,
        ...(one.outcome ? { endedAt: decided + after + took } : {}),
      })),
    },
  }
}

/** Its times count from the first request, because a form takes a later change for someone else's. */
function silenceBody(silence) {
  silence.at ??= Date.now()
  const { from, left, at, ...one } = silence
  const [startsAt, endsAt] = [at - from, at + left].map((time) => new Date(time).toISOString())
  return { ...one, startsAt, endsAt, updatedAt: startsAt, status: { state: left <= 0 ? 'expired' : from < 0 ? 'pending' : 'active' } }
}

function saveSilence({ state, me, body }) {
  if (me.role === 'Viewer') return problem(403, "You'll need additional permissions to perform this action.", 'access.denied')
  if (body.matchers.some((one) => one.isRegex && one.value === '('))
    return problem(400, 'silence failed validation: matchers[0].value: expected a regular expression, got "("', 'request.invalid')
  const next = {
    id: body.id ?? `s${(state.counter += 1)}`,
    matchers: body.matchers,
    comment: body.comment,
    createdBy: body.createdBy,
    from: Date.now() - Date.parse(body.startsAt),
    left: Date.parse(body.endsAt) - Date.now(),
  }
  state.alerting.silences = [next, ...state.alerting.silences.filter((one) => one.id !== next.id)]
  return { status: 202, body: { silenceID: next.id } }
}

function expireSilence({ state, params }) {
  const found = state.alerting.silences.find((one) => one.id === params.id)
  if (!found) return problem(404, 'silence not found', 'alerting.silenceNotFound')
  found.left = 0
  return { body: { message: 'silence deleted' } }
}

const V2 = 'api/alertmanager/grafana/api/v2'
export const ALERTING_ROUTES = [
  ['GET', 'api/alerting/rules', rules],
  ['GET', 'api/alertmanager/grafana/config/api/v1/receivers', () => ({ body: [] })],
  ['GET', 'api/alertmanager/grafana/config/api/v1/alerts', () => ({ body: { alertmanager_config: { route: {} } } })],
  ['GET', `${V2}/alerts`, () => ({ body: [{ labels: { alertname: 'Replication lag' }, status: {} }] })],
  ['GET', `${V2}/silences`, ({ state }) => ({ body: state.alerting.silences.map(silenceBody) })],
  ['POST', `${V2}/silences`, saveSilence],
  ['GET', `${V2}/silence/:id`, ({ state, params }) => ({ body: silenceBody(state.alerting.silences.find(({ id }) => id === params.id)) })],
  ['DELETE', `${V2}/silence/:id`, expireSilence],
  ['GET', 'api/alerting/notifications', notifications],
  ['GET', 'api/alerting/notifications/:nkey', notificationOf(details)],
  ['POST', 'api/alerting/notifications/:nkey/resolve', changing({ state: 'sent' })],
  ['POST', 'api/alerting/notifications/:nkey/retry', changing({ state: 'queued' })],
  ['POST', 'api/alerting/notifications/:nkey/dismiss', changing({ dismissedBy: 'admin' })],
  ['GET', 'api/alerting/delivery-status', deliveryStatus],
  [
    'GET',
    'api/alerting/ha-status',
    () => {
      const total = { time: 1000, due: 93, once: 86, repeated: 7, possiblyRepeated: 0, late: 0, undelivered: 0, pending: 0 }
      const summary = 'Of 93, 7 went out repeatedly.'
      return { body: { from: 1000, to: 2000, step: 1000, level: 'warning', summary, gaps: [], total, steps: [], events: [], nodes: [] } }
    },
  ],
  [
    'GET',
    'api/alerting/groups',
    ({ state }) => ({
      body: {
        groups: state.alerting.groups.map((one) => ({ ...one, lookedAt: Date.now() - MINUTE, nextLookAt: Date.now() + 4 * MINUTE })),
      },
    }),
  ],
]
