import type { PanelView, Placed, ViewRequest } from '../api/panelview'
import type { Ask } from '../live/viewstream'
import type { PanelCell } from './cell'
import type { DrawQueue } from './drawqueue'
import type { VariableValues } from './shownvariables'

/** What a dashboard session needs from the browser and the page. */
export type Surroundings = {
  ask: Ask
  queue: DrawQueue
  now(): number
  /** Calls back once after a while; returns what cancels it */
  later(ms: number, run: () => void): () => void
  window(): { width: number; height: number }
  /** Zone and first day of the week of who reads */
  reader(): Pick<ViewRequest, 'browserZone' | 'weekStart'>
  /** Size of a panel's drawing area, CSS px */
  sizeOf(placed: Placed): { width: number; height: number }
  /** Null when the view can be drawn at once, else when the code that draws it has come */
  drawable(view: PanelView): Promise<unknown> | null
  /** A panel's drawing is on the screen */
  drawn?(cell: PanelCell): void
  /** The server has replaced values that are no longer options. They are already part of the session's choice. */
  reset?(values: VariableValues, followsSelection: boolean): void
}
