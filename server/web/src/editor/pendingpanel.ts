// Passes a panel from another page to the editor.
import { navigate } from '../app/router'

let pendingPanel: { text: string; to: string | undefined } | undefined

/** Adds a classic panel to a dashboard's draft or, without a uid, to a new dashboard. */
export function openInEditor(panel: object, dashboardUid?: string): void {
  pendingPanel = { text: JSON.stringify(panel), to: dashboardUid }
  navigate(dashboardUid ? `d-edit/${encodeURIComponent(dashboardUid)}` : 'dashboards/new')
}

/** Returns the JSON of the panel passed for this dashboard, and clears it. */
export function takePendingPanel(dashboardUid?: string): string | undefined {
  const text = pendingPanel?.to === dashboardUid ? pendingPanel?.text : undefined
  pendingPanel = undefined
  return text
}
