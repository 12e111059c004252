import type { Frame } from '../../../api/queries'

const FEW_ROWS = 10

/** The visualizations that suit the data, best first. */
export function suggestedTypes(frames: Frame[] = []): string[] {
  const filled = frames.filter((frame) => frame.data.values[0]?.length)
  if (filled.length === 0) return []
  const fields = filled.flatMap((frame) => frame.schema.fields)
  const count = (type: string): number => fields.filter((field) => field.type === type).length
  const has = (...names: RegExp[]): boolean => names.every((name) => fields.some((field) => name.test(field.name)))
  const prefers = (type: string): boolean => filled.some((frame) => frame.schema.meta?.preferredVisualisationType === type)
  const numbers = count('number')
  const rows = filled.reduce((highest, frame) => Math.max(highest, frame.data.values[0]?.length ?? 0), 0)
  const isOverTime = count('time') > 0 && rows > 1 && filled.some((frame) => frame.data.values[0]?.[0] !== frame.data.values[0]?.at(-1))
  if (prefers('logs')) return ['logs', 'table']
  if (prefers('trace')) return ['traces', 'table']
  if (prefers('nodeGraph') || has(/^source$/i, /^target$/i)) return ['nodeGraph', 'table']
  if (has(/^lat(itude)?$/i, /^(lng|lon(gitude)?)$/i) || has(/^geohash$/i)) return ['geomap', 'table']
  if (numbers === 0) return isOverTime ? ['state-timeline', 'status-history', 'table'] : ['table']
  if (isOverTime && has(/^open$/i, /^close$/i)) return ['candlestick', 'timeseries', 'table']
  if (isOverTime && fields.some((field) => field.labels?.['le'] || (numbers > 2 && /^\d/.test(field.name))))
    return ['heatmap', 'bargauge', 'timeseries']
  if (isOverTime)
    return numbers > FEW_ROWS ? ['timeseries', 'heatmap', 'table'] : ['timeseries', 'stat', numbers > 1 ? 'bargauge' : 'gauge']
  if (rows === 1) return numbers > 1 ? ['bargauge', 'stat', numbers > FEW_ROWS ? 'table' : 'piechart'] : ['stat', 'gauge']
  return count('string') > 0 ? ['table', 'barchart', 'piechart'] : ['table', numbers > 1 ? 'xychart' : 'stat', 'histogram']
}
