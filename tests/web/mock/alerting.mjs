// Alerting as a node answers it: rules in two folders, messages with their tries, silences.
const SECOND = 1000
const MINUTE = 60 * SECOND
const HOUR = 60 * MINUTE

const problem = (status, message, messageId) => ({ status, body: { message, messageId, traceID: `mock-${status}` } })
const iso = (ago) => new Date(Date.now() - ago).toISOString()
const alert = (state, labels, ago, value) => ({ state, labels, annotations: {}, ago, value })

const rule = (uid, name, folder, group, more) => ({
  uid,
  name,
  folder,
  group,
  state: 'inactive',
  health: 'ok',
  lastError: '',
  duration: 60,
  labels: {},
  annotations: {},
  isPaused: false,
  alerts: [],
  ...more,
})
const message = (nkey, title, ago, more) => ({
  nkey,
  groupId: `g-${nkey}`,
  integration: 'i1',
  receiver: 'payments-pager',
  title,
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

/** What is alerted; `ago` and the like are ages in ms, made into times when asked for. */
export const freshAlerting = () => ({
  rules: [
    rule('lag', 'Replication lag', 'Databases', 'replication', {
      state: 'firing',
      labels: { severity: 'critical', team: 'core' },
      annotations: { summary: 'ledger-db is behind', runbook_url: 'https://wiki.example.org/lag' },
      alerts: [
        alert('Alerting', { instance: 'ledger-db' }, 12 * MINUTE, '6.2e+00'),
        alert('Normal', { instance: 'vault-db' }, HOUR, '2e-01'),
      ],
    }),
    rule('duration', 'High duration', 'Production', 'requests', {
      state: 'pending',
      alerts: [alert('Pending', { job: 'payments', route: '/charge' }, 40 * SECOND, '1.4e+00')],
    }),
    rule('refunds', 'Refund errors', 'Production', 'requests', {
      health: 'error',
      lastError: 'prometheus-eu does not answer: connection refused',
      alerts: [alert('Normal (Error)', { acquirer: 'nordpay' }, 3 * MINUTE, '')],
    }),
    rule('disk', 'Disk forecast', 'Production', 'hosts', {
      alerts: Array.from({ length: 4 }, (_, i) => alert('Normal', { instance: `db-${i}` }, 9 * HOUR, '3e+01')),
    }),
    rule('train', 'Release train late', 'Staging', 'delivery', { isPaused: true }),
  ],
  messages: [
    message('K1', 'High duration', 2 * MINUTE),
    message('K2', 'Replication lag', 12 * MINUTE, {
      receiver: 'ops-mail',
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
      error: '404, channel gone',
      tries: [{ node: 'node-c', fence: 1, attempt: 3, after: 9000, took: 80, outcome: 'rejected', detail: '404, channel gone' }],
    }),
    message('K5', 'Batch late', HOUR, {
      receiver: 'ops-sms',
      state: 'unknown',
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
  const groups = new Map()
  for (const { folder, group, alerts, ...one } of state.alerting.rules) {
    const key = `${folder}/${group}`
    if (!groups.has(key))
      groups.set(key, {
        name: group,
        file: folder,
        folderUid: folder.toLowerCase(),
        interval: 10,
        lastEvaluation: iso(4 * SECOND),
        rules: [],
      })
    const totals = {}
    for (const each of alerts) totals[each.state.split(' ')[0].toLowerCase()] = (totals[each.state.split(' ')[0].toLowerCase()] ?? 0) + 1
    groups
      .get(key)
      .rules.push({
        ...one,
        type: 'alerting',
        query: '[]',
        lastEvaluation: iso(4 * SECOND),
        totals,
        alerts: alerts
          .slice(0, Number(query.get('limit_alerts') ?? 1e6))
          .map(({ ago, labels, ...each }) => ({
            ...each,
            labels: { alertname: one.name, grafana_folder: folder, ...one.labels, ...labels },
            activeAt: iso(ago),
          })),
      })
  }
  return { body: { status: 'success', data: { groups: [...groups.values()], totals: {} } } }
}

const entry = ({ ago, took, tries: _tries, explanation: _explanation, ...one }) => ({
  ...one,
  decidedAt: Date.now() - ago,
  ...(one.state === 'sent' || one.state === 'dead' ? { finishedAt: Date.now() - ago + took } : {}),
})

function messages({ state, query }) {
  const old = query.get('cursor') === 'older'
  return {
    body: {
      notifications: (old ? state.alerting.older : state.alerting.messages).map(entry),
      ...(old || state.alerting.older.length === 0 ? {} : { next: 'older' }),
    },
  }
}

const messageOf = (act) => (context) => {
  const found = [...context.state.alerting.messages, ...context.state.alerting.older].find((one) => one.nkey === context.params.nkey)
  return found ? act(context, found) : problem(404, 'Notification not found', 'alerting.notificationNotFound')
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

const silenceBody = ({ from, left, ...one }) => ({
  ...one,
  startsAt: iso(from),
  endsAt: iso(-left),
  updatedAt: iso(from),
  status: { state: left <= 0 ? 'expired' : from < 0 ? 'pending' : 'active' },
})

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

function endSilence({ state, params }) {
  const found = state.alerting.silences.find((one) => one.id === params.id)
  if (!found) return problem(404, 'silence not found', 'alerting.silenceNotFound')
  found.left = 0
  return { body: { message: 'silence deleted' } }
}

const V2 = 'api/alertmanager/grafana/api/v2'
export const ALERTING_ROUTES = [
  ['GET', 'api/prometheus/grafana/api/v1/rules', rules],
  ['GET', `${V2}/silences`, ({ state }) => ({ body: state.alerting.silences.map(silenceBody) })],
  ['POST', `${V2}/silences`, saveSilence],
  ['DELETE', `${V2}/silence/:id`, endSilence],
  ['GET', 'api/alerting/notifications', messages],
  ['GET', 'api/alerting/notifications/:nkey', messageOf(details)],
  [
    'POST',
    'api/alerting/notifications/:nkey/settle',
    messageOf(({ body }, found) => {
      found.state = body.as === 'sent' ? 'sent' : 'queued'
      return { body: { message: 'Settled' } }
    }),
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
