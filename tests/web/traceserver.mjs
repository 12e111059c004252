// A node with one data source of each type whose query is a form. A mock responds for them.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { startNode } from './node.mjs'
import { launch, open } from './support.mjs'

const START = 1_700_000_000_000
export const spanId = (number) => number.toString(16).padStart(16, '0')

/** In Jaeger's older format. Each span has three children, and the fifth has failed. */
export function traceOf(traceID, count) {
  const spans = []
  for (let at = 0; at < count; at++) {
    const parent = spans[Math.floor((at - 1) / 3)]
    const duration = parent ? Math.ceil(parent.duration / 4) : 8_000_000
    const tags = Object.entries({
      'http.route': `/step/${at}`,
      'http.method': 'GET',
      'span.kind': 'server',
      ...(at === 4 && { error: true }),
    })
    spans.push({
      traceID,
      spanID: spanId(at + 1),
      operationName: `step ${at}`,
      processID: `p${at % 3}`,
      duration,
      startTime: parent ? parent.startTime + duration * ((at - 1) % 3) : START * 1000,
      references: parent ? [{ refType: 'CHILD_OF', traceID, spanID: parent.spanID }] : [],
      tags: tags.map(([key, value]) => ({ key, type: typeof value, value })),
    })
  }
  const processes = Object.fromEntries(['shop', 'cart', 'bank'].map((serviceName, at) => [`p${at}`, { serviceName, tags: [] }]))
  return JSON.stringify({ data: [{ traceID, spans, processes }] })
}

/** `responses` maps paths to bodies. */
export async function startTraceStage(responses) {
  const server = createServer((request, response) => response.end(responses[request.url.split('?')[0]] ?? '[]'))
  const [browser, node] = await Promise.all([launch(), startNode(), once(server.listen(0, '127.0.0.1'), 'listening')])
  const { port } = server.address()
  const url = `http://127.0.0.1:${port}`
  async function api(path, data) {
    const headers = { 'Content-Type': 'application/json', Authorization: `Basic ${btoa('admin:admin')}` }
    const response = await fetch(`${node.url}/api/${path}`, { headers, ...(data && { method: 'POST', body: JSON.stringify(data) }) })
    assert.ok(response.ok, path)
    return response.json()
  }
  const derivedFields = [
    { name: 'trace_id', matcherType: 'label', matcherRegex: 'trace_id', datasourceUid: 'jaeger', url: '${__value.raw}' },
  ]
  for (const [uid, type, jsonData, secureJsonData] of [
    ['jaeger', 'jaeger', { tracesToLogsV2: { datasourceUid: 'logs', filterByTraceID: true, tags: [{ key: 'service.name' }] } }],
    ['logs', 'victoriametrics-logs-datasource', { derivedFields }],
    ['tempo', 'tempo'],
    ['alerts', 'camptocamp-prometheus-alertmanager-datasource'],
    ['infinity', 'yesoreyeram-infinity-datasource'],
    ['json', 'marcusolsson-json-datasource'],
    ['clickhouse', 'grafana-clickhouse-datasource', { host: '127.0.0.1', port, protocol: 'http', path: 'sql' }],
    ['aws', 'cloudwatch', { endpoint: `${url}/aws`, defaultRegion: 'eu-west-1', authType: 'keys' }, { accessKey: 'a', secretKey: 'b' }],
  ])
    await api('datasources', { uid, name: uid, type, access: 'proxy', url, jsonData, secureJsonData })
  const { page, errors } = await open({ browser, mock: node }, '/explore', { permissions: ['clipboard-read', 'clipboard-write'] })
  const range = { from: String(START), to: String(START + 60_000) }
  return {
    page,
    errors,
    node,
    api,
    url,
    explore: (datasource, ...queries) =>
      page.goto(`${node.url}/explore?${new URLSearchParams({ left: JSON.stringify({ datasource, queries, range }) })}`),
    openAs: (user, path) => open({ browser, mock: node }, path, { user }),
    stop: () => Promise.all([browser.close(), node.stop(), server.close()]),
  }
}
