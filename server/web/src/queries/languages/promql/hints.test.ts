import { expect, it } from 'vitest'
import { promqlHint } from './hints'

it.each([
  [' a_total{job="${job}"} ', 'rate(a_total{job="${job}"}[$__rate_interval])'],
  ['a_bucket', 'histogram_quantile(0.95, sum by (le) (rate(a_bucket[$__rate_interval])))'],
  ['a_total{b="c"} / d{e="f"}', undefined],
  ['rate(a_total[5m])', undefined],
  ['job:a_total', undefined],
  ['up', undefined],
])('proposes for %s: %s', (text, proposed) => expect(promqlHint(text)?.text).toBe(proposed))
