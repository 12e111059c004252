import type { JSX } from 'preact'
import { deletePermanently, listTrash, previewRestore, restoreItem, type TrashItem } from '../../api/trash'
import { may } from '../../app/session'
import { ask } from '../../ui/ask'
import { errorSentence } from '../../ui/errors'
import { t } from '../../ui/i18n'
import { PagedList, usePages } from '../../ui/pagedlist'
import type { Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import { actionsColumn, NameCell, RowAction, timeColumn } from '../admin/cells'

const DAY_MS = 86_400_000
const KEPT_DAYS = 30

const daysLeft = ({ deletedAt }: TrashItem): number =>
  Math.max(0, Math.min(KEPT_DAYS, Math.ceil(KEPT_DAYS - (Date.now() - deletedAt) / DAY_MS)))

/** Lists the names of everything that is restored along with `chosen`. */
function factsOf(chosen: TrashItem, items: TrashItem[]): string[] {
  const titles = (isWanted: (one: TrashItem) => boolean): string => items.flatMap((one) => (isWanted(one) ? [one.title] : [])).join(', ')
  const others = titles((one) => one.kind !== chosen.kind || one.id !== chosen.id)
  const links = titles((one) => one.publicLink === 'enabled')
  const paused = titles((one) => one.publicLink === 'paused')
  const rules = items.flatMap((one) => one.alertRules).join(', ')
  return [
    others && t('trash.others', others),
    links && t('trash.links', links),
    paused && t('trash.pausedLinks', paused),
    rules && t('trash.rules', rules),
  ].filter(Boolean)
}

async function confirmAndRestore(chosen: TrashItem, onDone: () => void): Promise<void> {
  const items = await previewRestore(chosen)
  if (!items.ok) return toast(errorSentence(items.error), { state: 'warning' })
  const facts = factsOf(chosen, items.value)
  if (!(await ask({ title: t('trash.restoreTitle', chosen.title), effect: t('trash.effect'), facts, act: t('trash.restore') }))) return
  const restored = await restoreItem(chosen)
  if (!restored.ok) return toast(errorSentence(restored.error), { state: 'warning' })
  const { warnings } = restored.value
  if (warnings.length > 0) toast(warnings.join('; '), { state: 'warning' })
  else toast(t('trash.restored', chosen.title))
  return onDone()
}

async function confirmAndDelete(chosen: TrashItem, onDone: () => void): Promise<void> {
  const items = await previewRestore(chosen)
  if (!items.ok) return toast(errorSentence(items.error), { state: 'warning' })
  // The parent folders, which stay in the trash, precede the chosen item.
  const contents = items.value.slice(items.value.findIndex((one) => one.kind === chosen.kind && one.id === chosen.id) + 1)
  const facts = contents.length > 0 ? [t('trash.alsoDeleted', contents.map((one) => one.title).join(', '))] : []
  const question = { title: t('trash.deleteTitle', chosen.title), effect: t('trash.deleteEffect'), facts, act: t('trash.delete') }
  if (!(await ask({ ...question, danger: true }))) return
  const deleted = await deletePermanently(chosen)
  if (!deleted.ok) toast(errorSentence(deleted.error), { state: 'warning' })
  return onDone()
}

export function TrashList(): JSX.Element {
  const pages = usePages(listTrash)
  const columns: Column<TrashItem>[] = [
    { id: 'name', title: t('table.name'), cell: (one) => <NameCell name={one.title} badge={one.kind === 'folder' && t('trash.folder')} /> },
    { id: 'folder', title: t('table.folder'), hide: 'phone', cell: (one) => (one.folderUid ? (one.folderTitle ?? '–') : t('browse.root')) },
    timeColumn(t('trash.deletedAt'), (one) => new Date(one.deletedAt).toISOString()),
    { id: 'by', title: t('trash.deletedBy'), hide: 'phone', cell: (one) => one.deletedBy },
    { id: 'left', title: t('trash.keptFor'), number: true, cell: (one) => t('trash.days', daysLeft(one)) },
    actionsColumn((one) => (
      <>
        <RowAction label={t('trash.restore')} of={one.title} run={() => confirmAndRestore(one, pages.again)} />
        {may('orgs:write') && <RowAction label={t('trash.delete')} of={one.title} run={() => confirmAndDelete(one, pages.again)} />}
      </>
    )),
  ]
  return (
    <PagedList label={t('trash.title')} pages={pages} columns={columns} keyOf={(one) => `${one.kind}/${one.id}`} about={t('trash.about')} />
  )
}
