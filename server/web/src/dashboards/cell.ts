// What the page knows about one placed panel.
import { signal, type Signal } from '@preact/signals'
import type { PanelLine, PanelView, Placed, TableFilter, WantedPanel } from '../api/panelview'
import type { SeriesSelection } from '../panels/seriesselection'

/** `7`, or `7-2` for the third clone of a repeated panel */
export type PanelKey = string
export const keyOf = (id: number, repeatIndex?: number): PanelKey => (repeatIndex === undefined ? String(id) : `${id}-${repeatIndex}`)

export type PanelStatus = 'loading' | 'done' | 'nodata' | 'error' | 'unsupported'

export type PanelCell = {
  /** Changes when a clone moves to another position */
  readonly key: PanelKey
  /** Never changes, so that a clone keeps its elements when it moves */
  serial: number
  /** `view` belongs to other variable values or to another version of the dashboard */
  outdated: Signal<boolean>
  /** The line that waits to be drawn */
  pending?: PanelLine | undefined
  placed: Signal<Placed>
  /** The newest answer; with an error, `kept` still has the last one that was drawn */
  view: Signal<PanelView | null>
  kept: Signal<PanelView | null>
  /** New data is on its way */
  asking: Signal<boolean>
  /** When the values on the screen came, epoch ms of the browser; 0 while there are none. An error does not move it. */
  at: Signal<number>
  /** The round of those values */
  valuesRound: number
  /** When it was last asked for, epoch ms of the browser */
  askedAt: number
  /** The frame that the viewer chose in its table */
  frame?: number
  /** What the viewer selected in its legend */
  selection: Signal<SeriesSelection | null>
  /** The viewer has shown or hidden the legend, against what is saved */
  isLegendToggled: Signal<boolean>
  /** The viewer needs more than the first rows of its table */
  allRows?: true
  footerFilters?: TableFilter[]
  /** In its last request, unless the server chose it */
  size?: { width: number; height: number }
  etag: string | undefined
  /** The round of questions that the answer belongs to; lower than the session's: to be asked when it comes near */
  round: number
  /** The round in which it has been asked and not answered yet */
  asked: number
}

let serial = 0

export function createCell(place: Placed): PanelCell {
  const placed = signal(place)
  return {
    get key() { return keyOf(placed.value.id, placed.value.repeatIndex) },
    serial: serial++, outdated: signal(false), selection: signal(null), isLegendToggled: signal(false),
    placed, view: signal(null), kept: signal(null), asking: signal(false), at: signal(0), valuesRound: -1, askedAt: 0, etag: undefined, round: -1, asked: -1,
  }
}

export const statusOf = (cell: PanelCell): PanelStatus => cell.view.value?.state ?? 'loading'

/** The data source that is down or too slow for this panel. Visitors get no name. */
export function failedSourceOf(cell: PanelCell): string | undefined {
  const error = cell.view.value?.error
  return error?.messageId === 'panels.noSharedData' ? '' : error?.source
}

/** Whether its rule hides the panel for having data, or for having none. It is still asked for, and an error is always shown. */
export function isRuledOut(cell: PanelCell): boolean {
  const [wanted, state] = [cell.placed.value.shownWithData, statusOf(cell)]
  return wanted !== undefined && state !== 'error' && wanted === (state === 'nodata')
}

/** No answer is owed to the panel any more, so it can be asked for again. */
export function release(cell: PanelCell) {
  cell.asked = -1
  cell.asking.value = false
}

/** Hides the values of the panel until it has a new answer. */
export function outdate(cell: PanelCell) {
  cell.outdated.value = cell.view.peek() !== null
  cell.pending = undefined
  cell.round = -1
  cell.valuesRound = -1
}

/** Takes an answer in. An error after good data keeps that data and its age, unless the data is of a round before `oldestRound`. */
export function receive(cell: PanelCell, view: PanelView, now: number, oldestRound = 0) {
  const before = cell.view.value
  cell.view.value = view
  cell.outdated.value = false
  if (view.state !== 'error') {
    cell.kept.value = null
    cell.at.value = now
    cell.valuesRound = cell.round
    return
  }
  if (before?.state === 'done') cell.kept.value = before
  if (cell.valuesRound < oldestRound) cell.kept.value = null
  if (!cell.kept.value) cell.at.value = 0
}

/** The panel's entry in a view request, without its size. */
export function requestOf({ placed, allRows, footerFilters, etag, frame }: PanelCell): Omit<WantedPanel, 'width' | 'height'> {
  const { id, repeatIndex } = placed.value
  return {
    id,
    ...(repeatIndex !== undefined && { repeatIndex }),
    ...(allRows && { allRows }),
    ...(footerFilters && { footerFilters }),
    ...(etag && { etag }),
    ...(frame !== undefined && { frame }),
  }
}
