// How another page brings a panel to the editor.
import { navigate } from '../app/router'

let handed: { text: string; to: string | undefined } | undefined

/** Adds a classic panel to the draft of a dashboard; without a uid, to a new one. */
export function openInEditor(panel: object, dashboardUid?: string): void {
  handed = { text: JSON.stringify(panel), to: dashboardUid }
  navigate(dashboardUid ? `d-edit/${encodeURIComponent(dashboardUid)}` : 'dashboards/new')
}

/** The JSON of the panel that was brought for this dashboard, once. */
export function takeHandedPanel(dashboardUid?: string): string | undefined {
  const text = handed?.to === dashboardUid ? handed?.text : undefined
  handed = undefined
  return text
}
