import { getLibraryPanel } from '../api/collections'
import { isRecord } from '../api/decode'
import { storedPanels } from '../pages/alerting/editor/storedpanels'

type Json = Record<string, unknown>

/** Returns the JSON model of a panel. A dashboard stores only a reference to a library panel, so that model is fetched. */
export async function loadPanelModel(dashboard: Json, panelId: number, signal: AbortSignal): Promise<Json | undefined> {
  const panel = storedPanels(dashboard).find((one) => one['id'] === panelId)
  const reference = panel?.['libraryPanel']
  if (!isRecord(reference) || !reference['uid']) return panel
  const libraryPanel = await getLibraryPanel(String(reference['uid']), signal)
  return libraryPanel.ok ? libraryPanel.value.model : panel
}
