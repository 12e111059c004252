// The spans of a trace are in depth-first order, so the descendants of a span are those after it that are deeper.
import type { Trace, TraceSpan } from '../../api/panelview'

export const hasChildren = (spans: TraceSpan[], index: number): boolean => (spans[index + 1]?.depth ?? 0) > (spans[index]?.depth ?? 0)

/** The nearest first. */
export function ancestorsOf(spans: TraceSpan[], index: number): number[] {
  const found: number[] = []
  for (let at = index - 1, depth = spans[index]?.depth ?? 0; at >= 0 && depth > 0; at--) {
    if ((spans[at]?.depth ?? depth) >= depth) continue
    found.push(at)
    depth--
  }
  return found
}

export type SpanRow = { index: number; span: TraceSpan; hidesError: boolean }

export function visibleRows(spans: TraceSpan[], collapsed: ReadonlySet<number>): SpanRow[] {
  const rows: SpanRow[] = []
  let closed: SpanRow | undefined
  spans.forEach((span, index) => {
    if (closed && span.depth > closed.span.depth) {
      closed.hidesError ||= Boolean(span.isError)
      return
    }
    rows.push({ index, span, hidesError: false })
    closed = collapsed.has(index) ? rows.at(-1) : undefined
  })
  return rows
}

/** The spans that have every word of `text`. A word such as `http.method=GET` finds a tag. */
export function findSpans({ spans, services }: Trace, text: string): number[] {
  const literal = (part: string): string => part.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')
  // Details are JSON, whose own member names must not match.
  const patternOf = (word: string): RegExp =>
    new RegExp(`${literal(word).replace('=', '(?:=|",(?:"type":"\\w+",)?"value":"?|":"?)')}(?!\\w*":)`, 'i')
  const patterns = text.split(/\s+/).filter(Boolean).map(patternOf)
  const inService = patterns.map((pattern) => services.map(({ name, tags }) => pattern.test(name) || pattern.test(tags)))
  const matches = ({ name, id, details, service }: TraceSpan): boolean =>
    patterns.every((pattern, at) => inService[at]?.[service] || pattern.test(name) || pattern.test(id) || pattern.test(details))
  return patterns.length > 0 ? [...spans.keys()].filter((index) => matches(spans[index] as TraceSpan)) : []
}

/** The entry of the sorted `indexes` after or before `current`. It wraps around. */
export const nextAmong = (indexes: number[], current: number, isBackwards = false): number | undefined =>
  isBackwards ? (indexes.findLast((index) => index < current) ?? indexes.at(-1)) : (indexes.find((index) => index > current) ?? indexes[0])

export function millisText(millis: number): string {
  const size = Math.abs(millis)
  const [value, unit] = size >= 1000 ? [millis / 1000, 's'] : size >= 1 || size === 0 ? [millis, 'ms'] : [millis * 1000, 'µs']
  return `${Number(value.toFixed(Math.abs(value) >= 100 ? 0 : 2))} ${unit}`
}
