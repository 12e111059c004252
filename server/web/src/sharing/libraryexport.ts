import { request } from '../api/client'
import { isRecord, number, object, string, unknown } from '../api/decode'
import { ok, type Result } from '../api/result'

const elementDecoder = object({ result: object({ uid: string, name: string, kind: number, model: unknown }) })

function libraryUids(holder: unknown): string[] {
  if (!isRecord(holder)) return []
  const { libraryPanel, panels, rows } = holder
  const own = isRecord(libraryPanel) && libraryPanel['uid'] ? [String(libraryPanel['uid'])] : []
  return [...own, ...[panels, rows].flat().flatMap(libraryUids)]
}

/** A classic dashboard with the library panels that it names and this person may see, as an import takes them. */
export async function withLibraryPanels(dashboard: Record<string, unknown>): Promise<Result<Record<string, unknown>>> {
  const paths = [...new Set(libraryUids(dashboard))].map((uid) => `api/library-elements/${encodeURIComponent(uid)}`)
  const elements = new Map<string, unknown>()
  for (const answer of await Promise.all(paths.map((path) => request(path, elementDecoder)))) {
    if (answer.ok) elements.set(answer.value.result.uid, answer.value.result)
    else if (answer.error.status !== 404 && answer.error.status !== 403) return answer
  }
  return ok(elements.size ? { ...dashboard, __elements: Object.fromEntries(elements) } : dashboard)
}
