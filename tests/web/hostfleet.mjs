// Two organisations with the same dashboard, over hosts that come and go. Each value encodes its organisation and its host.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'

export const HOSTS = ['prod1', 'prod2', 'prod3', 'prod4', 'staging5', 'staging6', 'staging7']
export const envOf = (host) => host.slice(0, -1)
export const valueOf = (orgId, host) => `${orgId}0${Number(host.at(-1)) || 0}`

async function answer(request, hosts) {
  const { pathname, search } = new URL(request.url, 'http://127.0.0.1')
  const fields = new URLSearchParams(`${search}&${await text(request)}`)
  const matchers = [...(fields.get('query') ?? fields.get('match[]') ?? '').matchAll(/(\w+)=~?"([^"]*)"/g)]
  const found = [...hosts]
    .map((host) => ({ host, env: envOf(host) }))
    .filter((labels) => matchers.every(([, name, pattern]) => new RegExp(`^(${pattern})$`).test(labels[name])))
  const path = pathname.split('/')
  if (path.at(-1) === 'values') return found.map((labels) => labels[path.at(-2)])
  const samples = (host) => ['start', 'end'].map((end) => [Number(fields.get(end)), valueOf(path[1], host)])
  return { resultType: 'matrix', result: found.map((metric) => ({ metric, values: samples(metric.host) })) }
}

function variable(name, query, more) {
  return { name, type: 'query', query: `label_values(${query})`, refresh: 2, sort: 1, ...more }
}

function panel(id, title, selector, y, more) {
  const targets = [{ refId: 'A', expr: `load{${selector}}`, legendFormat: '{{host}}' }]
  return { id, title, type: 'stat', gridPos: { x: 0, y, w: 12, h: 3 }, options: { graphMode: 'none' }, targets, ...more }
}

/** Each revision replaces one panel. Only its row says which host the panel "Load" shows. */
function dashboard({ revision = 0, env = 'prod', hasCharts = false, morePanels = [] }) {
  const chart = panel(3, 'Chart $host', 'env="$env"', 7, { type: 'timeseries', options: {}, gridPos: { x: 0, y: 7, w: 24, h: 14 } })
  const list = [
    variable('env', 'load, env', { refresh: 1, current: { value: env } }),
    variable('host', 'load{env="$env"}, host', { includeAll: true }),
    variable('focus', 'load{env="$env"}, host'),
  ]
  const panels = [
    panel(10 + revision, 'Focus', 'host="$focus"', 0),
    { id: 1, type: 'row', title: '$host', repeat: 'host', gridPos: { x: 0, y: 3, w: 24, h: 1 } },
    panel(2, 'Load', 'host=~"$host"', 4),
    ...(hasCharts ? [chart] : []),
    ...morePanels,
  ]
  return { uid: 'fleet', title: `Fleet ${revision}`, schemaVersion: 41, templating: { list }, panels }
}

export async function startFleet(node) {
  const api = async (method, path, body, orgId = 1) => {
    const headers = {
      Authorization: `Basic ${btoa('admin:admin')}`,
      'Content-Type': 'application/json',
      'X-Grafana-Org-Id': orgId,
      Connection: 'close',
    }
    const response = await fetch(`${node.url}/api/${path}`, { method, headers, body: JSON.stringify(body) })
    assert.equal(response.status, 200, path)
    return response.json()
  }
  const prometheus = createServer(async (request, response) => {
    response.writeHead(fleet.hosts ? 200 : 503, { 'Content-Type': 'application/json' })
    response.end(fleet.hosts && JSON.stringify({ status: 'success', data: await answer(request, fleet.hosts).catch(() => []) }))
  })
  await once(prometheus.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${prometheus.address().port}`
  const source = (orgId) => ({ uid: 'p', name: 'p', type: 'prometheus', access: 'proxy', isDefault: true, url: `${url}/${orgId}` })
  const fleet = {
    api,
    hosts: [],
    save: (options = {}, orgId = 1) => api('POST', 'dashboards/db', { dashboard: dashboard(options), overwrite: true }, orgId),
    /** Null is an outage. Saving the data source ends the ten seconds for which a node reuses its answers. */
    setHosts: async (hosts) => {
      fleet.hosts = hosts
      for (const orgId of [1, 2]) await api('PUT', 'datasources/uid/p', source(orgId), orgId)
    },
    stop: () => prometheus.close(),
  }
  await api('POST', 'orgs', { name: 'Second' })
  for (const orgId of [1, 2]) {
    await api('POST', 'datasources', source(orgId), orgId)
    await fleet.save({}, orgId)
  }
  return fleet
}
