import type { JSX } from 'preact'
import { deleteSnapshot, listSnapshots, type Snapshot } from '../../api/collections'
import { url } from '../../app/router'
import { may } from '../../app/session'
import { t } from '../../ui/i18n'
import { PagedList, usePages } from '../../ui/pagedlist'
import type { Column } from '../../ui/table'
import { actionsColumn, CopyLink, NameCell, RowAction, timeColumn } from '../admin/cells'
import { confirmAndDelete } from '../admin/deletion'

const pathOf = ({ key }: Snapshot): string => `dashboard/snapshot/${encodeURIComponent(key)}`

export function SnapshotList(): JSX.Element {
  const pages = usePages(listSnapshots)
  const remove = ({ key, name }: Snapshot): Promise<void> =>
    confirmAndDelete({ name, effect: t('admin.linkEnds'), remove: () => deleteSnapshot(key), onDone: pages.again })
  const columns: Column<Snapshot>[] = [
    { id: 'name', title: t('table.name'), cell: (one) => <NameCell name={one.name || one.key} path={pathOf(one)} /> },
    timeColumn(t('admin.created'), (one) => one.created),
    timeColumn(t('admin.expires'), (one) => one.expires),
    actionsColumn((one) => (
      <>
        <CopyLink of={one.name} href={url(pathOf(one))} />
        {may('snapshots:delete') && <RowAction label={t('browse.delete')} of={one.name} run={() => remove(one)} />}
      </>
    )),
  ]
  const about = t('collections.snapshotsAbout')
  return <PagedList label={t('collections.snapshots')} pages={pages} columns={columns} keyOf={(one) => one.key} about={about} />
}
