import { folderCounts } from '../../api/folders'
import { mapResult } from '../../api/lists'
import { usagesOf, type Usage } from '../../api/permissions'
import type { Result } from '../../api/result'
import { navigate } from '../../app/router'
import { t } from '../../ui/i18n'
import { toast } from '../../ui/toast'

/** A rule that only links to a dashboard is not deleted with it. */
const linked = (use: Usage): Usage => (use.kind === 'rules' ? { ...use, kind: 'linkedRules', label: '' } : use)

/** Lists what would be deleted with the folders, and what uses the affected dashboards. */
export async function affectedByDeletion(folderUids: string[], dashboardUids: string[]): Promise<Result<Usage[]>> {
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
  return mapResult(uses, (found) => [
    ...Object.entries(inside).map(([kind, count]) => ({ kind, count, titles: found.find((use) => use.kind === kind)?.titles ?? [] })),
    ...found.filter((use) => !(use.kind in inside)).map(linked),
  ])
}

/** Shows a toast for a deletion, with a link for restoring it. */
export function reportDeleted(text: string): void {
  toast(text, { act: { label: t('trash.title'), run: () => navigate('dashboard/recently-deleted') } })
}
