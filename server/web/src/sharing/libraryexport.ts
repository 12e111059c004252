import { isRecord, number, object, string, unknown } from '../api/decode'
import { requestExact } from '../api/exactjson'
import { ok, type Result } from '../api/result'

const elementDecoder = object({ result: object({ uid: string, name: string, kind: number, model: unknown }) })

function libraryUids(container: unknown): string[] {
  if (!isRecord(container)) return []
  const { libraryPanel, panels, rows } = container
  const own = isRecord(libraryPanel) && libraryPanel['uid'] ? [String(libraryPanel['uid'])] : []
  return [...own, ...[panels, rows].flat().flatMap(libraryUids)]
}

/** Adds the referenced library panels that the user may read to a classic dashboard, in the format that an import expects. */
export async function withLibraryPanels(dashboard: Record<string, unknown>): Promise<Result<Record<string, unknown>>> {
  const paths = [...new Set(libraryUids(dashboard))].map((uid) => `api/library-elements/${encodeURIComponent(uid)}`)
  const elements = new Map<string, unknown>()
  for (const response of await Promise.all(paths.map((path) => requestExact(path, elementDecoder)))) {
    if (response.ok) elements.set(response.value.result.uid, response.value.result)
    else if (response.error.status !== 404 && response.error.status !== 403) return response
  }
  return ok(elements.size ? { ...dashboard, __elements: Object.fromEntries(elements) } : dashboard)
}
