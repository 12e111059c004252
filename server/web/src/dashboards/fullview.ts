import { send } from '../api/client'
import type { Line, PanelView, Placed, ViewRequest } from '../api/panelview'
import { readView, viewPath } from '../live/viewstream'
import type { PanelCell } from './cell'
import type { DashboardModel } from './dashboardmodel'
import { panelSize } from './model'
import { matchCells } from './repeats'

type Wanted = Pick<ViewRequest, 'data' | 'exportTo'> & { frame?: number | undefined }
type FetchedPanel = { view?: PanelView; response?: string; error?: string }

/** Fetches all data points of one panel, or its `data`, and the queries sent to its data sources. */
export async function fetchPanel(
  model: DashboardModel,
  cell: PanelCell,
  signal: AbortSignal,
  { frame, ...wanted }: Wanted,
): Promise<FetchedPanel> {
  const size = cell.size ?? panelSize(cell.placed.peek())
  const fetchAt = async ({ id, repeatIndex }: Placed) => {
    const body = { ...model.session.baseRequest(), inspect: true, ...wanted, panels: [{ id, repeatIndex, ...size, frame }] }
    const found: FetchedPanel & { placed?: Placed | undefined } = {}
    const onLine = (line: Line): void => {
      if (line.kind === 'panel' && line.view) found.view = line.view
      if (line.kind === 'response') found.response = line.json
      if (line.kind === 'error') found.error = line.message
      if (line.kind === 'dashboard') found.placed = line.layout[matchCells(model.session.cells.peek(), line.layout).indexOf(cell)]
    }
    await readView(send(viewPath(model.uid), { method: 'POST', body, signal, patient: false }), onLine, signal)
    return found.placed?.repeatIndex === repeatIndex ? { found } : { movedTo: found.placed }
  }
  // A clone may have moved since the last refresh.
  const { found, movedTo } = await fetchAt(cell.placed.peek())
  return (movedTo ? (await fetchAt(movedTo)).found : found) ?? {}
}

/** The view of fetchPanel(), or null on failure. */
export async function fetchFullView(
  model: DashboardModel,
  cell: PanelCell,
  signal: AbortSignal,
  wanted: Wanted = {},
): Promise<PanelView | null> {
  return (await fetchPanel(model, cell, signal, wanted)).view ?? null
}
