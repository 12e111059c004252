import { send } from '../api/client'
import { isRecord } from '../api/decode'
import type { Line, PanelView, Placed, QueryInfo } from '../api/panelview'
import { readView, viewPath } from '../live/viewstream'
import type { PanelCell } from './cell'
import type { DashboardModel } from './dashboardmodel'
import { panelSize } from './model'
import { matchCells } from './repeats'

/** Fetches all data points of one panel and the queries sent to its data sources. Returns null on failure. */
export async function fetchFullView(
  model: DashboardModel,
  cell: PanelCell,
  signal: AbortSignal,
  frame = cell.frame,
): Promise<PanelView | null> {
  const fetchAt = async ({ id, repeatIndex }: Placed) => {
    const body = { ...model.session.baseRequest(), inspect: true, panels: [{ id, repeatIndex, ...panelSize(cell.placed.peek()), frame }] }
    const found: { view?: PanelView; placed?: Placed | undefined } = {}
    const onLine = (line: Line): void => {
      if (line.kind === 'panel' && line.view) found.view = line.view
      if (line.kind === 'dashboard') found.placed = line.layout[matchCells(model.session.cells.peek(), line.layout).indexOf(cell)]
    }
    await readView(send(viewPath(model.uid), { method: 'POST', body, signal, patient: false }), onLine, signal)
    return found.placed?.repeatIndex === repeatIndex ? { view: found.view } : { movedTo: found.placed }
  }
  // A clone may have moved since the last refresh.
  const { view, movedTo } = await fetchAt(cell.placed.peek())
  return (movedTo ? (await fetchAt(movedTo)).view : view) ?? null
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
