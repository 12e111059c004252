import { send } from '../api/client'
import { isRecord } from '../api/decode'
import type { Line, PanelView, QueryInfo } from '../api/panelview'
import { reader } from '../app/session'
import { readView, viewPath } from '../live/viewstream'
import type { PanelCell } from './cell'
import type { DashboardModel } from './dashboardmodel'
import { panelSize } from './model'

/** Fetches all data points of one panel and the queries sent to its data sources. Returns null on failure. */
export async function fetchFullView(
  model: DashboardModel,
  cell: PanelCell,
  signal: AbortSignal,
  frame = cell.frame,
): Promise<PanelView | null> {
  const { range, variables, timezone } = model.url.peek()
  const { id, repeatIndex } = cell.placed.peek()
  const body = {
    from: range?.from ?? '',
    to: range?.to ?? '',
    ...(timezone ? { timezone } : {}),
    ...reader.peek(),
    variables,
    ...model.session.loadedRange(),
    rows: model.session.rows.peek(),
    inspect: true,
    panelsOnly: true,
    panels: [{ id, ...(repeatIndex === undefined ? {} : { repeatIndex }), ...panelSize(cell.placed.peek()), frame }],
  }
  let view: PanelView | null = null
  const onLine = (line: Line): void => {
    if (line.kind === 'panel' && line.view) view = line.view
  }
  await readView(send(viewPath(model.uid), { method: 'POST', body, signal, patient: false }), onLine, signal)
  return view
}

/** The server reports SQL, Graphite and Elasticsearch queries as JSON, and other queries as text. */
export function executedQuery({ expression: expr = '' }: QueryInfo): Record<string, unknown> {
  try {
    const whole: unknown = JSON.parse(expr)
    return isRecord(whole) ? whole : { expr }
  } catch {
    return { expr }
  }
}
