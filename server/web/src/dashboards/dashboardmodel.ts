import type { ReadonlySignal, Signal } from '@preact/signals'
import type { JSX } from 'preact'
import type { Annotation } from '../api/panelview'
import type { News } from '../live/dashboardnews'
import type { PanelEnvironment } from '../panels/environment'
import type { PanelCell } from './cell'
import type { DashboardSession } from './session'
import type { Instants, RangeText } from './time/range'
import type { DashboardUrl, UrlChange } from './urlstate'

export type DashboardModel = {
  uid: string
  session: DashboardSession
  /** The present key of the panel that the address shows alone */
  viewedKey: ReadonlySignal<string | null>
  environment: PanelEnvironment
  url: ReadonlySignal<DashboardUrl>
  /** The time range as text: from the URL, or else as saved */
  range: ReadonlySignal<RangeText>
  /** The resolved time range; it advances with each refresh */
  instants: ReadonlySignal<Instants>
  zone: ReadonlySignal<string>
  refresh: ReadonlySignal<string>
  /** The key of the hovered panel, for keyboard shortcuts that apply to a panel */
  pointed: Signal<string | null>
  /** A change that another user has made since the dashboard was opened */
  news: Signal<News | null>
  /** For alert rules linked to panels: a header badge per panel id, and state bands for the charts */
  alerts: { badgeOf: Signal<(cell: PanelCell) => JSX.Element | null>; bands: Signal<Annotation[]> }
  change(change: UrlChange, options?: { replace?: boolean }): void
  setRange(range: RangeText): void
  setInstants(range: Instants): void
  shiftRange(direction: -1 | 1): void
  zoomRange(factor: number): void
  /** With `again`, the change replaces the previous history entry, so Back undoes both */
  setVariable(name: string, values: string[], again?: boolean): void
  /** Refreshes immediately; a relative time range advances */
  reload(): void
  close(): void
}
