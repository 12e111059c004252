// The state of Explore in its address. It writes `panes`, and reads `left` and `right` and `source`, `query`, `view` as well.
import type { RangeText } from '../../dashboards/time/range'
import { objectAt, objectsAt, parseJson, textAt, valueAt, type Json, type JsonObject } from '../../editor/json'

const VIEWS = ['graph', 'table', 'both', 'logs', 'trace', 'nodes'] as const
export type ViewKind = (typeof VIEWS)[number]
/** The view `both` consists of two of these. */
export type PanelKind = Exclude<ViewKind, 'both'>

/** Without a view, the data decides. `options` are the query options of the panel that it came from. */
export type Pane = {
  datasource?: Json | undefined
  queries: JsonObject[]
  range: RangeText
  view?: ViewKind | undefined
  options?: JsonObject | undefined
  /** The style of the graph, and the options and filters of the logs. */
  style?: JsonObject | undefined
  /** Names the selected span of a trace. */
  panelsState?: Json | undefined
}

/** A pane as it is on the screen. `now` is the moment for which its result was queried. */
export type ShownPane = { pane: Pane; isUnrun: boolean; now: number | undefined }

function paneOf(written: Json | undefined): Pane {
  if (Array.isArray(written)) {
    const [from, to, datasource, ...rest] = written
    return paneOf({ datasource, range: { from, to }, queries: objectsAt(rest).filter((one) => !one['ui'] && !one['mode']) })
  }
  return {
    datasource: valueAt(written, 'datasource'),
    queries: objectsAt(written, 'queries'),
    range: { from: textAt(written, 'range.from') || 'now-1h', to: textAt(written, 'range.to') || 'now' },
    panelsState: valueAt(written, 'panelsState'),
    view: VIEWS.find((view) => view === valueAt(written, 'view')),
    ...(valueAt(written, 'style') ? { style: objectAt(written, 'style') } : {}),
    ...(valueAt(written, 'options')
      ? { options: { interval: valueAt(written, 'options.interval'), maxDataPoints: valueAt(written, 'options.maxDataPoints') } }
      : {}),
  }
}

const jsonIn = (query: URLSearchParams, name: string): Json | undefined => parseJson(query.get(name) ?? '')

/** One or two. */
export function panesOf(query: URLSearchParams): Pane[] {
  const linked = [...Object.values(objectAt(jsonIn(query, 'panes'))), jsonIn(query, 'left'), jsonIn(query, 'right')].filter(Boolean)
  if (linked.length > 0) return linked.slice(0, 2).map(paneOf)
  const { source, query: expr, from, to, view } = Object.fromEntries(query)
  return [paneOf({ datasource: source, queries: expr ? [{ expr }] : [], range: { from, to }, view })]
}

/** The parameter that holds no JSON, as happens to a link that was cut. */
export const brokenParameter = (query: URLSearchParams): string | undefined =>
  ['panes', 'left', 'right'].find((name) => query.get(name) && typeof jsonIn(query, name) !== 'object')

export const addressOf = ([a, b]: Pane[]): string =>
  `explore?${new URLSearchParams({ schemaVersion: '1', panes: JSON.stringify({ a, b }) })}`
