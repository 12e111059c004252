import { getDashboardAs } from '../api/dashboards'
import { errorSentence } from '../ui/errors'
import { toast } from '../ui/toast'
import { download } from './download'

/** Without its id, which means nothing on another server. One that names an `apiVersion` becomes a resource, as other programs want it. */
export function downloadDashboard(dashboard: Record<string, unknown>): void {
  const { apiVersion, uid } = dashboard
  const spec = { ...dashboard, apiVersion: undefined, id: undefined, uid: undefined, version: undefined }
  const file = String(apiVersion).includes('/v2')
    ? { apiVersion, kind: 'Dashboard', metadata: { name: uid }, spec }
    : { ...dashboard, id: null, derivedFrom: undefined }
  download(new Blob([JSON.stringify(file, null, 2), '\n'], { type: 'application/json' }), String(dashboard['title']), 'json')
}

/** The dashboard as it is stored, as a file. */
export async function exportJson(uid: string): Promise<void> {
  const stored = await getDashboardAs(uid, 'stored')
  if (stored.ok) downloadDashboard(stored.value.dashboard)
  else toast(errorSentence(stored.error), { state: 'warning' })
}
