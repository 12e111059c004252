import { describe, expect, it } from 'vitest'
import { withId } from './parts'
import { promqlParts } from './read'
import { promqlText } from './write'

describe('the PromQL builder', () => {
  it.each([
    '',
    'up',
    '{job="a"}',
    '{"http.server.duration", "service.name"!~"a\\\\.b|\\"c"}',
    '${prefix}_total{job=~"$job", $label!=""} offset $shift',
    'sum by (code, $group) (rate(http_requests_total{job="api"}[$__rate_interval] offset 1h))',
    'histogram_quantile(0.99, sum without () (increase(a_bucket[${window:raw}])))',
    'topk($count, label_replace(up, "host", "$1", "instance", "(.*):.*"))',
    '100 * (1 - avg(rate(node_cpu_seconds_total{mode="idle"}[5m])))',
    '(a + 1) * 2 > bool 5',
    'a - (b - c)',
    'time() - a',
    '1 - (a - b)',
    '(a ^ 2) ^ 3',
    'a / on (job) group_left (team) sum by (job) (b)',
    'max_over_time(rate(a[5m])[1h:1m])',
    'max_over_time((a / b)[1h:])',
  ])('round-trips %s', (text) => {
    const parts = promqlParts(text)
    expect(parts && promqlText(parts)).toBe(text)
  })

  it.each([
    ["SUM(a{b='c',d=`e\\.`,}) BY (f)", 'sum by (f) (a{b="c", d="e\\\\."})'],
    ['a + b * c', 'a + (b * c)'],
    ['((a))', 'a'],
  ])('rewrites %s as the equivalent %s', (text, written) => expect(promqlText(promqlParts(text) ?? {})).toBe(written))

  it.each([
    'rate(a[5m]',
    'up # why',
    'a @ 100',
    '-a',
    'a[5m]',
    'rate(a)',
    'vector(1)',
    'abs(a, b)',
    'sum(a) offset 5m',
    'max_over_time(a[1h:] offset 5m)',
    '($query) * 2',
    'a{$filters}',
    'a{b=`$c`}',
    'a{b="\\x41"}',
    '(-2) ^ a',
    '5',
  ])('leaves %s to the code editor', (text) => expect(promqlParts(text)).toBeUndefined())

  it('applies operations in order and omits incomplete ones', () => {
    const operations = [withId({}, 'sum'), {}, withId({}, '*'), withId({ range: '5m' }, 'rate'), { id: '/', operand: 'b + c' }]
    expect(promqlText({ metric: 'a', filters: [{}], operations })).toBe('rate(sum(a)[5m:]) / (b + c)')
  })
})
