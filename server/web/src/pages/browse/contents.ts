import { folderCounts } from '../../api/folders'
import { mapped } from '../../api/lists'
import { usesOf, type Use } from '../../api/permissions'
import type { Result } from '../../api/result'

/** What would be deleted with these folders, and what uses their dashboards or these. */
export async function concernedBy(folderUids: string[], dashboardUids: string[]): Promise<Result<Use[]>> {
  const inside = { folders: 0, dashboards: 0, libraryPanels: 0, rulesInside: 0 }
  for (const uid of folderUids) {
    const counts = await folderCounts(uid)
    if (!counts.ok) return counts
    inside.folders += counts.value.folder
    inside.dashboards += counts.value.dashboard
    inside.libraryPanels += counts.value.librarypanel
    inside.rulesInside += counts.value.alertrule
  }
  const uses = await usesOf(
    ...folderUids.map((uid) => `folders/${encodeURIComponent(uid)}`),
    ...dashboardUids.map((uid) => `dashboards/uid/${encodeURIComponent(uid)}`),
  )
  return mapped(uses, (found) => [...Object.entries(inside).map(([kind, count]) => ({ kind, count, titles: [] })), ...found])
}
