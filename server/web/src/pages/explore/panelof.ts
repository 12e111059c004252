// An Explore pane is rendered as a panel. "Add to dashboard" uses the same panel.
import type { Frame } from '../../api/queries'
import type { Instants } from '../../dashboards/time/range'
import { objectAt, textAt, withValue, type JsonObject } from '../../editor/json'
import { languageOfQuery, newQuery } from '../../queries/languages'
import { EXPRESSIONS } from '../../queries/languages/expression'
import { INFLUXQL } from '../../queries/languages/influx'
import { LOGSQL } from '../../queries/languages/logsql'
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

/** A preview has only so many of a frame's rows, so it cannot tell where a longer series ends. */
const SAMPLED_ROWS = 100

/** Whether a graph of `range` would show the frame. A series can begin a step before the range. */
function isSeries({ schema: { fields, meta }, data }: Frame, { from, to }: Instants): boolean {
  if (meta?.preferredVisualisationType === 'table' || !fields.some(({ type }) => type === 'number')) return false
  const times = data.values[fields.findIndex(({ type }) => type === 'time')] ?? []
  return times.length >= SAMPLED_ROWS || times.some((time) => Number(time) >= from - (to - from) && Number(time) <= to + (to - from))
}

const isInstant = (query: JsonObject): boolean =>
  (query['instant'] === true && !query['range']) || query['queryType'] === 'instant' || query['format'] === 'table'
const isBoth = (query: JsonObject): boolean => query['instant'] === true && query['range'] === true && languageOfQuery(query) === PROMQL
const asksForTable = (query: JsonObject): boolean => !query['hide'] && (isInstant(query) || isBoth(query))

/** The view that the queries ask for. Only this, or the user's choice, decides what the data sources are asked. */
export function viewOfQueries(queries: JsonObject[]): ViewKind {
  const preferred = queries.map((query) => !query['hide'] && languageOfQuery(query)?.view?.(query)).find(Boolean)
  if (preferred) return preferred
  if (queries.length > 0 && queries.every(isInstant)) return 'table'
  return queries.some(asksForTable) ? 'both' : 'graph'
}

const OWN_VIEWS: Record<string, PanelKind> = { logs: 'logs', trace: 'trace', nodeGraph: 'nodes' }

/** LogsQL returns the results of pipes such as `stats` as log lines without a text. */
const hasOnlyEmptyLines = ({ schema, data }: Frame): boolean =>
  data.values[schema.fields.findIndex(({ name }) => name === 'Line')]?.every((line) => line === '') ?? false

/** The view of frames that are neither series nor a plain table. */
export const ownViewOf = (frames: Frame[]): PanelKind | undefined =>
  frames
    .filter((frame) => !hasOnlyEmptyLines(frame))
    .map((frame) => OWN_VIEWS[frame.schema.meta?.preferredVisualisationType ?? ''])
    .find(Boolean)

/** How a response is drawn. `others` names the queries whose rows do not fit the view, and get a table below it. */
export type Layout = { view: ViewKind; others: string[] }

export function layoutOf(asked: ViewKind, frames: Frame[], range: Instants): Layout {
  const viewOfFrames = (some: Frame[]): PanelKind => ownViewOf(some) ?? (some.some((frame) => isSeries(frame, range)) ? 'graph' : 'table')
  const filled = frames.filter((frame) => frame.data.values[0]?.length)
  if (filled.length === 0) return { view: asked, others: [] }
  if (asked === 'both') return { view: ownViewOf(filled) ?? asked, others: [] }
  const view = asked === 'table' ? (ownViewOf(filled) ?? asked) : viewOfFrames(filled)
  const fits = (refId: string): boolean => view === 'table' || view === viewOfFrames(filled.filter(({ schema }) => schema.refId === refId))
  return { view, others: [...new Set(filled.flatMap(({ schema }) => schema.refId ?? []))].filter((refId) => !fits(refId)) }
}

export const mainKindOf = (view: ViewKind): PanelKind => (view === 'both' ? 'graph' : view)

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
  if (language === INFLUXQL) return { ...query, resultFormat: 'table' }
  return language === PROMQL && query['format'] !== 'table' ? { ...query, instant: true, range: false, format: 'table' } : query
}

const forGraph = (query: JsonObject): JsonObject =>
  languageOfQuery(query) === PROMQL ? { ...query, instant: false, range: true, format: 'time_series' } : query

function targetsFor(queries: JsonObject[], view: PanelKind): JsonObject[] {
  if (view === 'table') return queries.map(forTable)
  return queries.map((query) => (isBoth(query) || queries.every(isInstant) ? forGraph(query) : query))
}

/** Series stay columns that are joined by time, but single numbers are rows with their labels. */
const hasSingleNumbers = (query: JsonObject): boolean =>
  isInstant(query) || languageOfQuery(query) === EXPRESSIONS || languageOfQuery(query)?.view?.(query) === 'table'

function tableSteps(targets: JsonObject[]): JsonObject[] {
  const shown = targets.filter((query) => !query['hide'])
  // Merging drops equal rows, so it is only for PromQL, whose rows differ in their labels.
  if (shown.length > 1 && shown.every((query) => languageOfQuery(query) === PROMQL && query['format'] === 'table'))
    return [{ id: 'merge', options: {} }]
  if (shown.every((query) => languageOfQuery(query) === LOGSQL && LOGSQL.view?.(query) === 'logs'))
    return [
      { id: 'extractFields', options: { source: 'labels', format: 'json' } },
      { id: 'organize', options: { excludeByName: { id: true, labels: true } } },
    ]
  return shown.some(hasSingleNumbers) ? [{ id: 'labelsToFields', options: {} }] : []
}

const ALL_FRAMES = -1

const refIdFilter = (option: 'include' | 'exclude', refIds: string[]): JsonObject => ({
  id: 'filterByRefId',
  options: { [option]: `/^(${refIds.map((refId) => refId.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')).join('|')})$/` },
})

function panelOf(targets: JsonObject[], view: PanelKind, style: JsonObject, filters: JsonObject[] = []): JsonObject {
  const own: Record<PanelKind, JsonObject> = {
    graph: {
      options: { tooltip: { mode: 'multi', sort: 'desc' } },
      fieldConfig: { defaults: { unit: 'short', custom: STYLES[textAt(style, 'style')] }, overrides: [] },
    },
    table: {
      options: { frameIndex: ALL_FRAMES },
      fieldConfig: { defaults: { unit: 'string', custom: { filterable: true } }, overrides: [] }, // the only unit that does not round
    },
    logs: { options: { showTime: true, ...objectAt(style, 'logs') } },
    trace: {},
    nodes: {},
  }
  const transformations = [...filters, ...(view === 'table' ? tableSteps(targets) : [])]
  return withTargets({ type: PANEL_TYPES[view], ...own[view], ...(transformations.length > 0 && { transformations }) }, targets)
}

/**
 * The panels of a view. With both a graph and a table, each shows the queries that ask for it, or all if none does.
 * `layout` changes how the response is drawn, but never the queries, so it cannot lead to another response.
 */
export function panelsOf(
  queries: JsonObject[],
  asked: ViewKind,
  style: JsonObject,
  { view, others }: Layout = { view: asked, others: [] },
): { main: JsonObject; table?: JsonObject } {
  const kind = mainKindOf(view)
  if (asked !== 'both') {
    const targets = targetsFor(queries, asked)
    if (others.length === 0) return { main: panelOf(targets, kind, style) }
    return {
      main: panelOf(targets, kind, style, [refIdFilter('exclude', others)]),
      table: panelOf(targets, 'table', style, [refIdFilter('include', others)]),
    }
  }
  // The others are hidden, not removed, because an expression may need them.
  const only = (isWanted: (query: JsonObject) => boolean): JsonObject[] =>
    queries.map((query) => (isWanted(query) || !queries.some(isWanted) ? query : { ...query, hide: true }))
  const forLines = only((query) => !query['hide'] && !isInstant(query))
  return {
    main: panelOf(targetsFor(forLines, 'graph'), kind, style),
    table: panelOf(targetsFor(only(asksForTable), 'table'), 'table', style),
  }
}
