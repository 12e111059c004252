import { getDashboardAs } from '../../api/dashboards'
import { indentedJson } from '../../api/longnumbers'
import { errorSentence } from '../../ui/errors'
import { toast } from '../../ui/toast'
import { download } from './download'

/**
 * Omits the id, which is meaningless on another server. A dashboard with an `apiVersion` is wrapped as a resource, as other tools expect.
 */
export function downloadDashboard(dashboard: Record<string, unknown>): void {
  const { apiVersion, uid } = dashboard
  const spec = { ...dashboard, apiVersion: undefined, id: undefined, uid: undefined, version: undefined }
  const file = String(apiVersion).includes('/v2')
    ? { apiVersion, kind: 'Dashboard', metadata: { name: uid }, spec }
    : { ...dashboard, id: null, derivedFrom: undefined }
  download(new Blob([indentedJson(JSON.stringify(file)), '\n'], { type: 'application/json' }), String(dashboard['title']), 'json')
}

/** Downloads the stored dashboard as a file. */
export async function exportJson(uid: string): Promise<void> {
  const stored = await getDashboardAs(uid, 'stored')
  if (stored.ok) downloadDashboard(stored.value.dashboard)
  else toast(errorSentence(stored.error), { state: 'warning' })
}
