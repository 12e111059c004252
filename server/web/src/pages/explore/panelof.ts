// An Explore pane is rendered as a panel. "Add to dashboard" uses the same panel.
import type { Frame } from '../../api/queries'
import { objectAt, textAt, withValue, type JsonObject } from '../../editor/json'
import { languageOfQuery, newQuery } from '../../queries/languages'
import { PROMQL } from '../../queries/languages/prometheus'
import { CLICKHOUSE_SQL, SQL } from '../../queries/languages/sql'
import { sourceOfTarget, withTargets } from '../../queries/targets'
import { nextRefId } from '../alerting/editor/steps'
import type { Pane, PanelKind, ViewKind } from './place'

/** Gives each query a refId and a data source. Links may pass the text of any language as `expr`. */
export function queriesOf({ datasource, queries }: Pick<Pane, 'datasource' | 'queries'>): JsonObject[] {
  const names = queries.map((query) => ({ refId: textAt(query, 'refId') }))
  return queries.map((query) => {
    const [refId, source] = [textAt(query, 'refId') || nextRefId(names), sourceOfTarget({ datasource }, query)]
    names.push({ refId })
    const named = { ...query, refId, datasource: source }
    const language = languageOfQuery(named)
    const path = language?.text?.path
    if (!path || path in query || !query['expr']) return named
    const written = { ...newQuery(source, refId), ...withValue(named, 'expr', undefined), [path]: query['expr'] }
    return language.builder?.switched(written, false) ?? written
  })
}

const isSeries = ({ schema: { fields, meta } }: Frame): boolean =>
  meta?.preferredVisualisationType !== 'table' && ['time', 'number'].every((type) => fields.some((field) => field.type === type))
const isInstant = (query: JsonObject): boolean =>
  (query['instant'] === true && !query['range']) || query['queryType'] === 'instant' || query['format'] === 'table'
const isBoth = (query: JsonObject): boolean => query['instant'] === true && query['range'] === true && languageOfQuery(query) === PROMQL
const asksForTable = (query: JsonObject): boolean => !query['hide'] && (isInstant(query) || isBoth(query))

export function suggestedView(queries: JsonObject[], frames: Frame[] = []): ViewKind {
  const views: Record<string, ViewKind> = { logs: 'logs', trace: 'trace', nodeGraph: 'nodes' }
  const preferred = [
    ...frames.map((frame) => views[frame.schema.meta?.preferredVisualisationType ?? '']),
    ...queries.map((query) => !query['hide'] && languageOfQuery(query)?.view?.(query)),
  ].find(Boolean)
  if (preferred) return preferred
  if (queries.length > 0 && queries.every(isInstant)) return 'table'
  if (queries.some(asksForTable)) return 'both'
  return frames.some(isSeries) || frames.every((frame) => !frame.data.values[0]?.length) ? 'graph' : 'table'
}

export const PANEL_TYPES = { graph: 'timeseries', table: 'table', logs: 'logs', trace: 'traces', nodes: 'nodeGraph' }

const STACKED = { stacking: { mode: 'normal', group: 'A' } }
const STYLES: Record<string, JsonObject> = {
  bars: { drawStyle: 'bars', fillOpacity: 100, ...STACKED },
  points: { drawStyle: 'points' },
  stacked: { fillOpacity: 50, ...STACKED },
}

/** A PromQL table shows the latest value of each series, with its labels as columns. */
function forTable(query: JsonObject): JsonObject {
  const language = languageOfQuery(query)
  if (language === CLICKHOUSE_SQL) return { ...query, format: 1 }
  if (language === SQL) return { ...query, format: 'table' }
  return language === PROMQL && query['format'] !== 'table' ? { ...query, instant: true, range: false, format: 'table' } : query
}

const forGraph = (query: JsonObject): JsonObject =>
  languageOfQuery(query) === PROMQL ? { ...query, instant: false, range: true, format: 'time_series' } : query

function panelOf(queries: JsonObject[], view: PanelKind, style: JsonObject): JsonObject {
  const own: Record<PanelKind, JsonObject> = {
    graph: {
      options: { tooltip: { mode: 'multi', sort: 'desc' } },
      fieldConfig: { defaults: { unit: 'short', custom: STYLES[textAt(style, 'style')] }, overrides: [] },
    },
    table: {
      transformations: [
        { id: 'labelsToFields', options: {} },
        { id: 'merge', options: {} },
      ],
      fieldConfig: { defaults: { custom: { filterable: true } }, overrides: [] },
    },
    logs: { options: { showTime: true, ...objectAt(style, 'logs') } },
    trace: {},
    nodes: {},
  }
  return withTargets(
    { type: PANEL_TYPES[view], ...own[view] },
    view === 'table'
      ? queries.map(forTable)
      : queries.map((query) => (isBoth(query) || queries.every(isInstant) ? forGraph(query) : query)),
  )
}

/** The panels of a view. With both a graph and a table, each shows the queries that ask for it, or all if none does. */
export function panelsOf(queries: JsonObject[], view: ViewKind, style: JsonObject): { main: JsonObject; table?: JsonObject } {
  if (view !== 'both') return { main: panelOf(queries, view, style) }
  // The others are hidden, not removed, because an expression may need them.
  const only = (isWanted: (query: JsonObject) => boolean): JsonObject[] =>
    queries.map((query) => (isWanted(query) || !queries.some(isWanted) ? query : { ...query, hide: true }))
  const forLines = only((query) => !query['hide'] && !isInstant(query))
  return { main: panelOf(forLines, 'graph', style), table: panelOf(only(asksForTable), 'table', style) }
}
