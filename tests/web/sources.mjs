// One mock for Loki, Graphite, InfluxDB and Elasticsearch, with a fixed response to each kind of request.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'

const ago = (minutes) => Date.now() - minutes * 60_000
const points = (point) => [8, 5, 2].map((age) => point(ago(age), age))
const line = (age, words) => [`${ago(age)}000000`, words]
const ofLoki = (data) => ({ status: 'success', data })
const ofInflux = (columns, values) => ({ results: [{ statement_id: 0, series: [{ name: 'cpu', columns, values }] }] })
const streams = () => [
  { stream: { app: 'shop' }, values: [line(1, 'level=error <b>card</b> declined'), line(20, 'level=info paid')] },
  { stream: { app: 'mail' }, values: [line(30, 'level=info sent')] },
]

/** The first key that occurs in the request selects the response. */
const RESPONSES = {
  '/labels': () => ofLoki(['app']),
  '/values': () => ofLoki(['mail', 'shop']),
  '/loki': () => ofLoki({ resultType: 'streams', result: streams() }),
  '/metrics/find': () => [{ text: 'web' }],
  '/render': () => [{ target: 'web', datapoints: points((time, value) => [value, Math.floor(time / 1000)]) }],
  SHOW: () => ofInflux(['name'], [['cpu']]),
  SELECT: () =>
    ofInflux(
      ['time', 'mean'],
      points((time, value) => [time, value]),
    ),
  _mapping: () => ({ shop: { mappings: { properties: { load: { type: 'float' } } } } }),
  _msearch: () => ({ responses: [{ aggregations: { 2: { buckets: points((key, value) => ({ key, doc_count: 1, 1: { value } })) } } }] }),
}

export async function startSources() {
  const requests = []
  const server = createServer(async (request, response) => {
    const requestText = decodeURIComponent(`${request.url} ${await text(request)}`)
    const result = Object.entries(RESPONSES).find(([part]) => requestText.includes(part))?.[1]()
    requests.push(requestText)
    response.writeHead(result ? 200 : 404, { 'Content-Type': 'application/json' }).end(JSON.stringify(result))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { url: `http://127.0.0.1:${server.address().port}`, requests, stop: () => server.close() }
}
