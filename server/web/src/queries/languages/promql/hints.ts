import { msg } from '../../../ui/i18n'
import type { QueryHint } from '../language'

const SELECTOR = /^([a-zA-Z_]\w*)\s*(\{(?:"(?:[^"\\]|\\.)*"|[^"}])*\})?$/

/** Advice for a plain selector, by the naming conventions of Prometheus. Names with a colon are recorded, and usually rates already. */
export function promqlHint(text: string): QueryHint | undefined {
  const name = SELECTOR.exec(text.trim())?.[1] ?? ''
  const rate = `rate(${text.trim()}[$__rate_interval])`
  if (name.endsWith('_bucket'))
    return { reason: msg('query.hasBuckets'), action: msg('query.showQuantile'), text: `histogram_quantile(0.95, sum by (le) (${rate}))` }
  return /_(total|sum|count)$/.test(name) ? { reason: msg('query.isCounter'), action: msg('query.showRate'), text: rate } : undefined
}
