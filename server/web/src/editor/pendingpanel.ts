// Passes a panel from another page to the editor.
import { navigate } from '../app/router'
import type { RangeText } from '../dashboards/time/range'

/** `text` is the panel's JSON. A new dashboard starts with `range`. */
type PendingPanel = { text: string; range: RangeText; to: string | undefined }

let pendingPanel: PendingPanel | undefined

/** Adds a classic panel to a dashboard's draft or, without a uid, to a new dashboard. */
export function openInEditor(panel: object, range: RangeText, dashboardUid?: string): void {
  pendingPanel = { text: JSON.stringify(panel), range, to: dashboardUid }
  navigate(dashboardUid ? `d-edit/${encodeURIComponent(dashboardUid)}` : 'dashboards/new')
}

/** Returns the panel passed for this dashboard, and clears it. */
export function takePendingPanel(dashboardUid?: string): PendingPanel | undefined {
  const taken = pendingPanel?.to === dashboardUid ? pendingPanel : undefined
  pendingPanel = undefined
  return taken
}
