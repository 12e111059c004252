import { connectionsOf, libraryPanelsIn } from '../../api/collections'
import { folderCounts } from '../../api/folders'
import { mapResult } from '../../api/lists'
import { usagesOf, type Usage } from '../../api/permissions'
import { ok, type Result } from '../../api/result'
import { search } from '../../api/search'
import { navigate } from '../../app/router'
import { t } from '../../ui/i18n'
import { toast } from '../../ui/toast'
import type { TreeNode } from '../../ui/tree'
import { below } from './foldertree'

/** A rule that only links to a dashboard is not deleted with it. */
const linked = (use: Usage): Usage => (use.kind === 'rules' ? { ...use, kind: 'linkedRules', label: '' } : use)

/** Names each library panel in the folders that is still in use after the deletion, with the dashboards that the user may see. */
async function panelsStillUsed(folderUIDs: string[], dashboardUids: string[]): Promise<Result<string[]>> {
  const [panels, inside] = await Promise.all([libraryPanelsIn(folderUIDs), search({ type: 'dash-db', folderUIDs, limit: 5000 })])
  if (!panels.ok) return panels
  if (!inside.ok) return inside
  const deleted = new Set([...dashboardUids, ...inside.value.map((hit) => hit.uid)])
  const names: string[] = []
  for (const { uid, name, meta } of panels.value.result.elements.filter((one) => one.meta.connectedDashboards > 0)) {
    const users = await connectionsOf(uid)
    if (!users.ok) return users
    const kept = users.value.filter((one) => !deleted.has(one.connectionUid)).map((one) => one.title)
    if (kept.length > 0) names.push(`${name} (${kept.join(', ')})`)
    else if (meta.connectedDashboards > users.value.length) names.push(name)
  }
  return ok(names)
}

/** Lists what would be deleted with the folders, and what uses the affected dashboards. */
export async function affectedByDeletion(folderUids: string[], dashboardUids: string[], tree: TreeNode[]): Promise<Result<Usage[]>> {
  const inside = { folders: 0, dashboards: 0, libraryPanels: 0, folderRules: 0 }
  for (const uid of folderUids) {
    const counts = await folderCounts(uid)
    if (!counts.ok) return counts
    inside.folders += counts.value.folder
    inside.dashboards += counts.value.dashboard
    inside.libraryPanels += counts.value.librarypanel
    inside.folderRules += counts.value.alertrule
  }
  const uses = await usagesOf(
    ...folderUids.map((uid) => `folders/${encodeURIComponent(uid)}`),
    ...dashboardUids.map((uid) => `dashboards/uid/${encodeURIComponent(uid)}`),
  )
  const blocker = uses.ok && uses.value.find((use) => use.kind === 'libraryPanelsInUse')
  if (blocker) {
    const names = await panelsStillUsed(
      folderUids.flatMap((uid) => [...below(tree, uid)]),
      dashboardUids,
    )
    if (!names.ok) return names
    Object.assign(blocker, { count: names.value.length, titles: names.value })
  }
  return mapResult(uses, (found) => [
    ...Object.entries(inside).map(([kind, count]) => ({ kind, count, titles: found.find((use) => use.kind === kind)?.titles ?? [] })),
    ...found.filter((use) => !(use.kind in inside)).map(linked),
  ])
}

/** Shows a toast for a deletion, with a link for restoring it. */
export function reportDeleted(text: string): void {
  toast(text, { act: { label: t('trash.title'), run: () => navigate('dashboard/recently-deleted') } })
}
