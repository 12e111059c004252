import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { deletePermanently, listTrash, previewRestore, restoreItem, type TrashItem } from '../../api/trash'
import { may } from '../../app/session'
import { ask } from '../../ui/ask'
import { Button } from '../../ui/button'
import { errorSentence } from '../../ui/errors'
import { SelectField } from '../../ui/field'
import { useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { PagedList, usePages } from '../../ui/pagedlist'
import { FormDialog, showWarnings } from '../../ui/saving'
import type { Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import { useData } from '../../ui/usedata'
import { actionsColumn, NameCell, NameField, RowAction, timeColumn } from '../admin/cells'
import { useFolders } from '../alerting/forms/choices'
import './trash.css'

const DAY_MS = 86_400_000
const KEPT_DAYS = 30

const daysLeft = ({ deletedAt }: TrashItem): number =>
  Math.max(0, Math.min(KEPT_DAYS, Math.ceil(KEPT_DAYS - (Date.now() - deletedAt) / DAY_MS)))

const keyOf = (one: TrashItem): string => `${one.kind}/${one.id}`

/** The deleted parent folders precede the chosen item. */
const withoutParents = (chosen: TrashItem, items: TrashItem[]): TrashItem[] =>
  items.slice(items.findIndex((one) => keyOf(one) === keyOf(chosen)))

/** Lists the names of everything that is restored along with `chosen`. */
function factsOf(chosen: TrashItem[], items: TrashItem[]): string[] {
  const titles = (isWanted: (one: TrashItem) => boolean): string => items.flatMap((one) => (isWanted(one) ? [one.title] : [])).join(', ')
  const others = titles((one) => !chosen.map(keyOf).includes(keyOf(one)))
  const links = titles((one) => one.publicLink === 'enabled')
  const paused = titles((one) => one.publicLink === 'paused')
  const moved = titles((one) => one.isUidInUse === true)
  const rules = items.flatMap((one) => one.alertRules).join(', ')
  return [
    others && t('trash.others', others),
    links && t('trash.links', links),
    paused && t('trash.pausedLinks', paused),
    rules && t('trash.rules', rules),
    moved && t('trash.newUids', moved),
  ].filter(Boolean)
}

function RestoreDialog({ chosen, onClose, onDone }: { chosen: TrashItem; onClose: () => void; onDone: () => void }): JSX.Element {
  const [{ title, folderUid }, bind] = useRecord({ title: chosen.title, folderUid: '' })
  const items = useData('items', () => previewRestore(chosen))
  const places = [{ value: '', text: t('trash.formerPlace') }, { value: 'general', text: t('browse.root') }, ...useFolders().choices]
  return (
    <FormDialog
      narrow
      title={t('trash.restoreTitle', chosen.title)}
      submitLabel={t('trash.restore')}
      save={async () => showWarnings(await restoreItem(chosen, { title, ...(folderUid && { folderUid }) }))}
      onSaved={({ warnings }) => {
        if (warnings.length === 0) toast(t('trash.restored', title))
        onDone()
      }}
      onClose={onClose}
    >
      <p>{t('trash.effect')}</p>
      <Loaded data={items}>
        {(all) => (
          <>
            {factsOf([chosen], folderUid ? withoutParents(chosen, all) : all).map((fact) => (
              <p key={fact}>{fact}</p>
            ))}
          </>
        )}
      </Loaded>
      <NameField {...bind('title')} />
      <SelectField {...bind('folderUid')} label={t('table.folder')} options={places} />
    </FormDialog>
  )
}

async function confirmAndRestore(chosen: TrashItem[], onDone: () => void): Promise<void> {
  const plans: { item: TrashItem; items: TrashItem[]; parents: number }[] = []
  for (const item of chosen) {
    const items = await previewRestore(item)
    if (!items.ok) return toast(`${item.title}: ${errorSentence(items.error)}`, { state: 'warning' })
    plans.push({ item, items: items.value, parents: items.value.length - withoutParents(item, items.value).length })
  }
  const all = new Map(plans.flatMap(({ items }) => items.map((one) => [keyOf(one), one] as const)))
  const question = { title: t('trash.restoreSelected', chosen.length), effect: t('trash.selectedEffect'), act: t('trash.restore') }
  if (!(await ask({ ...question, facts: factsOf(chosen, [...all.values()]) }))) return

  // Outer folders go first: one that returns as a parent lacks its contents. Dashboards go last, after their library panels.
  plans.sort((a, b) => Number(b.item.kind === 'folder') - Number(a.item.kind === 'folder') || a.parents - b.parents)
  const restored = new Set<string>()
  const failed: { title: string; reason: string }[] = []
  for (const { item, items } of plans) {
    if (restored.has(keyOf(item))) continue
    const response = showWarnings(await restoreItem(item, { title: item.title }))
    if (response.ok) for (const one of items) restored.add(keyOf(one))
    else failed.push({ title: item.title, reason: errorSentence(response.error) })
  }
  if (failed[0]) toast(t('browse.someFailed', failed.length, failed[0].title, failed[0].reason), { state: 'warning' })
  else toast(t('trash.restoredSelected', chosen.length))
  return onDone()
}

async function confirmAndDelete(chosen: TrashItem, onDone: () => void): Promise<void> {
  const items = await previewRestore(chosen)
  if (!items.ok) return toast(errorSentence(items.error), { state: 'warning' })
  const contents = withoutParents(chosen, items.value).slice(1)
  const facts = contents.length > 0 ? [t('trash.alsoDeleted', contents.map((one) => one.title).join(', '))] : []
  const question = { title: t('trash.deleteTitle', chosen.title), effect: t('trash.deleteEffect'), facts, act: t('trash.delete') }
  if (!(await ask({ ...question, danger: true }))) return
  const deleted = await deletePermanently(chosen)
  if (!deleted.ok) toast(errorSentence(deleted.error), { state: 'warning' })
  return onDone()
}

export function TrashList(): JSX.Element {
  const pages = usePages(listTrash)
  const [chosen, setChosen] = useState<TrashItem>()
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set())
  const [busy, setBusy] = useState(false)
  const ticked = (pages.value?.rows ?? []).filter((one) => selected.has(keyOf(one)))
  const restoreTicked = (): void => {
    setBusy(true)
    void confirmAndRestore(ticked, pages.again).finally(() => setBusy(false))
  }
  const columns: Column<TrashItem>[] = [
    { id: 'name', title: t('table.name'), cell: (one) => <NameCell name={one.title} badge={one.kind === 'folder' && t('trash.folder')} /> },
    { id: 'folder', title: t('table.folder'), hide: 'phone', cell: (one) => (one.folderUid ? (one.folderTitle ?? '–') : t('browse.root')) },
    timeColumn(t('trash.deletedAt'), (one) => new Date(one.deletedAt).toISOString()),
    { id: 'by', title: t('trash.deletedBy'), hide: 'phone', cell: (one) => one.deletedBy },
    { id: 'left', title: t('trash.keptFor'), number: true, hide: 'phone', cell: (one) => t('trash.days', daysLeft(one)) },
    actionsColumn((one) => (
      <>
        <RowAction label={t('trash.restore')} of={one.title} run={() => setChosen(one)} />
        {may('orgs:write') && <RowAction label={t('trash.delete')} of={one.title} run={() => confirmAndDelete(one, pages.again)} />}
      </>
    )),
  ]
  return (
    <div class="trash">
      <PagedList
        label={t('trash.title')}
        pages={pages}
        columns={columns}
        keyOf={keyOf}
        nameOf={(one) => one.title}
        selected={selected}
        onSelected={setSelected}
        actions={ticked.length > 0 && <Button label={t('trash.restoreTicked')} busy={busy} onClick={restoreTicked} />}
        about={t('trash.about')}
      />
      {chosen && <RestoreDialog chosen={chosen} onClose={() => setChosen(undefined)} onDone={pages.again} />}
    </div>
  )
}
