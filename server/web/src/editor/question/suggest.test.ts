import { expect, it } from 'vitest'
import { candidatesFor, parseQuestion, suggestionOf } from './suggest'

const METRICS: Record<string, string[]> = {
  node_cpu_seconds_total: ['cpu', 'instance', 'mode'],
  process_resident_memory_bytes: ['job', 'pod'],
  http_requests_total: ['code', 'handler'],
  http_request_duration_seconds_bucket: ['handler', 'le'],
  http_request_duration_seconds_count: ['handler'],
  queue_depth: [],
}

it.each([
  ['CPU by host', 'avg by (instance) (1 - rate(node_cpu_seconds_total{mode="idle"}[$__rate_interval]))'],
  ['CPU usage by mode', 'sum by (mode) (rate(node_cpu_seconds_total[$__rate_interval]))'],
  ['top 5 RAM per pod, job=API', 'topk(5, sum by (pod) (process_resident_memory_bytes{job="API"}))'],
  ['How many requests per second by status and route?', 'sum by (code, handler) (rate(http_requests_total[$__rate_interval]))'],
  ['p99 latency by route', 'histogram_quantile(0.99, sum by (le, handler) (rate(http_request_duration_seconds_bucket[$__rate_interval])))'],
  ['highest queue depth', 'max(queue_depth)'],
  ['disk space', undefined],
])('suggests a query for "%s" from the available metrics', (text, expr) => {
  const question = parseQuestion(text)
  const all = candidatesFor(question, Object.keys(METRICS)).map((candidate) =>
    suggestionOf(question, candidate, METRICS[candidate.metric] ?? []),
  )
  expect(all.find((one) => one.unknown.length === 0)?.expr).toBe(expr)
})

it.each(['disk space left', 'How much disk space is left?', 'free storage', 'remaining disk space'])(
  'finds free space for "%s"',
  (text) => {
    const [best] = candidatesFor(parseQuestion(text), ['node_filesystem_avail_bytes', 'node_filesystem_size_bytes'])
    expect(best).toMatchObject({ expr: expect.stringMatching(/^node_filesystem_avail_bytes\{/), unit: 'bytes' })
  },
)

it.each([
  ['latency', 0.95],
  ['median latency', 0.5],
  ['p5 latency', 0.05],
  ['p100 latency', 1],
  ['p99.9 latency', 0.999],
  ['p9999 latency', 0.9999],
  ['99.9th percentile latency', 0.999],
  ['1st percentile latency', 0.01],
])('parses the quantile in "%s"', (text, quantile) => expect(parseQuestion(text)).toMatchObject({ quantile, words: ['latency'] }))
