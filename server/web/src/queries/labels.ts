// Fetches metrics, labels and label values from Prometheus, Loki or the server's own metrics.
import { array, object, record, string } from '../api/decode'
import { ok, type Result } from '../api/result'
import { listAt } from '../editor/json'
import { fetchResource, resource } from './lookup'
import type { Source, SourceRef } from './sources'
import { can, languageName } from './sourcetypes'

type LabelSource = SourceRef & Pick<Source, 'range'>

export const METRIC = '__name__'
const MAX_NAMES = 50_000

/** Fetches the values of `label`, or the label names if it is undefined, for the series that match the selector. */
export async function fetchLabels(source: LabelSource, label: string | undefined, selector = ''): Promise<Result<string[]>> {
  const path = label ? `label/${encodeURIComponent(label)}/values` : 'labels'
  // Round to whole minutes, so that the response can be cached.
  const minute = (at: number): string => new Date(at - (at % 60_000)).toISOString()
  const range = source.range && { start: minute(source.range.from), end: minute(source.range.to + 60_000) }
  const response = await (languageName(source.type) === 'logql'
    ? fetchResource(source, path, { query: selector, ...range })
    : fetchResource(source, `api/v1/${path}`, { 'match[]': selector, limit: MAX_NAMES, ...range }))
  return response.ok
    ? ok(
        listAt(response.value, 'data')
          .map(String)
          .filter((name) => label || name !== METRIC),
      )
    : response
}

export async function labelValues(...question: Parameters<typeof fetchLabels>): Promise<string[]> {
  const response = await fetchLabels(...question)
  return response.ok ? response.value : []
}

const metadataDecoder = object({ data: record(array(object({ type: string, help: string }))) })

export async function metricMetadata(source: SourceRef): Promise<Record<string, { type: string; help: string }[]>> {
  const read = metadataDecoder(can(source.type, 'metricMetadata') && (await resource(source, 'api/v1/metadata')), '')
  return read.ok ? read.value.data : {}
}

const isPlainName = (name: string): boolean => /^[a-z_:][\w:]*$/i.test(name)

/** Builds a selector that matches one of the selected values for each label. */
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
