// Metrics, labels and their values in a Prometheus, a Loki or the node's own metrics.
import { array, object, record, string } from '../api/decode'
import { ok, type Result } from '../api/result'
import { listAt } from '../editor/json'
import { askResource, resource } from './lookup'
import type { Source, SourceRef } from './sources'

type Labelled = SourceRef & Pick<Source, 'range'>

export const METRIC = '__name__'
const MOST_NAMES = 50_000

/** The values of a label, or without one the labels, among the series that the selector matches. */
export async function askLabels(source: Labelled, label: string | undefined, selector = ''): Promise<Result<string[]>> {
  const path = label ? `label/${encodeURIComponent(label)}/values` : 'labels'
  // Whole minutes, so that the answer can be kept.
  const minute = (at: number): string => new Date(at - (at % 60_000)).toISOString()
  const range = source.range && { start: minute(source.range.from), end: minute(source.range.to + 60_000) }
  const answer = await (source.type === 'loki'
    ? askResource(source, path, { query: selector, ...range })
    : askResource(source, `api/v1/${path}`, { 'match[]': selector, limit: MOST_NAMES, ...range }))
  return answer.ok
    ? ok(
        listAt(answer.value, 'data')
          .map(String)
          .filter((name) => label || name !== METRIC),
      )
    : answer
}

export async function labelValues(...question: Parameters<typeof askLabels>): Promise<string[]> {
  const answer = await askLabels(...question)
  return answer.ok ? answer.value : []
}

const metadataDecoder = object({ data: record(array(object({ type: string, help: string }))) })

export async function metricMetadata(source: SourceRef): Promise<Record<string, { type: string; help: string }[]>> {
  const read = metadataDecoder(source.type === 'prometheus' && (await resource(source, 'api/v1/metadata')), '')
  return read.ok ? read.value.data : {}
}

const isPlainName = (name: string): boolean => /^[a-z_:][\w:]*$/i.test(name)

/** Matches the series that have, for each label, one of its values. */
export function selectorOf(chosen: Record<string, string[]>): string {
  const [metric = ''] = chosen[METRIC] ?? []
  const inFront = isPlainName(metric) ? metric : ''
  const matchers = Object.entries(chosen)
    .filter(([label, values]) => values.length > 0 && !(inFront && label === METRIC))
    .map(([label, values]) => {
      const pattern = values.map((value) => value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|')
      return (
        (isPlainName(label) ? label : JSON.stringify(label)) +
        (values.length > 1 ? `=~${JSON.stringify(pattern)}` : `=${JSON.stringify(values[0])}`)
      )
    })
  return matchers.length > 0 ? `${inFront}{${matchers.join(', ')}}` : inFront
}
