import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { deleteDashboard, moveDashboard } from '../../api/dashboards'
import { deleteFolder, moveFolder } from '../../api/folders'
import { mapResult } from '../../api/lists'
import type { ApiError, Result } from '../../api/result'
import { forgetVisit } from '../../app/recent'
import { Button } from '../../ui/button'
import { errorSentence } from '../../ui/errors'
import { t } from '../../ui/i18n'
import { toast } from '../../ui/toast'
import type { TreeNode } from '../../ui/tree'
import { confirmWithUsages, namedUsage } from '../admin/deletion'
import { affectedByDeletion, reportDeleted } from './contents'
import { below, without } from './foldertree'
import { MoveDialog } from './movedialog'
import type { Row } from './listing'

type BulkBarProps = { rows: Row[]; tree: TreeNode[]; onClear: () => void; onChanged: () => void }

/** Does one after another and says how far it came: half a job done is not hidden. */
async function each(rows: Row[], act: (row: Row) => Promise<Result<unknown>>): Promise<{ row: Row; error: ApiError }[]> {
  const failed: { row: Row; error: ApiError }[] = []
  for (const row of rows) {
    const answer = await act(row)
    if (!answer.ok) failed.push({ row, error: answer.error })
  }
  // A folder's library panels may have been used only by what was deleted after it.
  const mayWorkNow = failed.length < rows.length && failed.length > 0 && failed.every(({ error }) => error.messageId === 'library.inUse')
  return mayWorkNow ? each(failed.map(({ row }) => row), act) : failed
}

/** Acts on ticked rows. */
export function BulkBar({ rows, tree, onClear, onChanged }: BulkBarProps): JSX.Element {
  const [moving, setMoving] = useState(false)
  const [busy, setBusy] = useState(false)
  const blocked = new Set(rows.filter((row) => row.kind === 'folder').flatMap((row) => [...below(tree, row.uid)]))
  const outermost = rows.filter((row) => !blocked.has(row.folderUid ?? '')) // the others go with their folder
  const finish = (said: string, failed: { row: Row; error: ApiError }[], report: (text: string) => void = toast): void => {
    setBusy(false)
    setMoving(false)
    const first = failed[0]
    if (first) toast(t('browse.someFailed', failed.length, first.row.title, errorSentence(first.error)), { state: 'warning' })
    else report(said)
    onChanged()
  }
  const remove = async (): Promise<void> => {
    const folders = rows.filter((row) => row.kind === 'folder')
    const effect = folders.length > 0 ? t('browse.deleteEffectFolders') : t('browse.deleteEffect')
    setBusy(true)
    const concerned = affectedByDeletion(moved.folders, moved.dashboards, tree).finally(() => setBusy(false))
    const only = rows.length === 1 ? rows[0] : undefined
    const title = !only ? t('browse.deleteTitle', rows.length) : only.kind === 'folder' ? t('browse.deleteFolderTitle', only.title) : t('browse.deleteDashboardTitle', only.title)
    const named = concerned.then((uses) => mapResult(uses, (found) => (only ? found : [namedUsage('selected', rows.map((row) => row.title)), ...found])))
    if (!await confirmWithUsages({ title, effect, act: t('browse.delete'), ...(folders[0] ? { typed: folders[0].title } : {}) }, named)) return
    setBusy(true)
    const failed = await each(outermost, async (row) => {
      if (row.kind === 'folder') return deleteFolder(row.uid)
      forgetVisit(row.uid)
      return deleteDashboard(row.uid)
    })
    finish(t('browse.deleted', rows.length), failed, reportDeleted)
  }
  const move = async (target: string, name: string): Promise<void> => {
    setBusy(true)
    const failed = await each(outermost, (row) => row.kind === 'folder' ? moveFolder(row.uid, target) : moveDashboard(row.uid, target, t('browse.moveMessage', name)))
    finish(t('browse.moved', rows.length, name), failed)
  }
  const uidsOf = (isFolder: boolean): string[] => outermost.filter((row) => (row.kind === 'folder') === isFolder).map((row) => row.uid)
  const moved = { folders: uidsOf(true), dashboards: uidsOf(false) }
  return (
    <div class="row wrap bulk" role="toolbar" aria-label={t('browse.bulk')}>
      <b class="strong">{t('browse.selected', rows.length)}</b>
      <Button label={t('browse.move')} busy={busy} onClick={() => setMoving(true)} />
      <Button kind="danger" label={t('browse.deleteAsk')} busy={busy} onClick={() => void remove()} />
      <span class="grow" />
      <Button kind="ghost" label={t('browse.unselect')} onClick={onClear} />
      {moving && <MoveDialog title={t('browse.moveTitle', rows.length)} moved={moved} tree={without(tree, blocked)} busy={busy} onClose={() => setMoving(false)} onMove={(target, name) => void move(target, name)} />}
    </div>
  )
}
