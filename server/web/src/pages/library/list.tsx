import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { deleteLibraryPanel, listLibraryPanels, type LibraryPanel } from '../../api/collections'
import { url } from '../../app/router'
import { may } from '../../app/session'
import { Dialog } from '../../ui/dialog'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { PagedList, usePages } from '../../ui/pagedlist'
import type { Column } from '../../ui/table'
import { actionsColumn, NameCell, RowAction } from '../admin/cells'
import { confirmAndDelete } from '../admin/deletion'
import { Connections, unusedText } from './connections'
import plus from 'icon:plus'

const usageText = ({ connectedDashboards: live, deletedDashboards: deleted }: LibraryPanel['meta']): string =>
  deleted ? t('collections.andDeleted', t('collections.dashboards', live), deleted) : t('collections.dashboards', live)

export function LibraryList(): JSX.Element {
  const pages = usePages(listLibraryPanels)
  const [used, setUsed] = useState<LibraryPanel>()
  const remove = (panel: LibraryPanel): unknown =>
    panel.meta.connectedDashboards > 0
      ? setUsed(panel)
      : confirmAndDelete({
          name: panel.name,
          effect: unusedText(panel.meta),
          remove: () => deleteLibraryPanel(panel.uid),
          onDone: pages.again,
        })
  const columns: Column<LibraryPanel>[] = [
    {
      id: 'name',
      title: t('table.name'),
      cell: (one) => <NameCell name={one.name} path={`library-panels/edit/${encodeURIComponent(one.uid)}`} />,
    },
    { id: 'type', title: t('datasources.kind'), hide: 'phone', cell: (one) => one.type },
    { id: 'folder', title: t('table.folder'), hide: 'phone', cell: (one) => (one.folderUid ? one.meta.folderName : t('browse.root')) },
    { id: 'used', title: t('collections.usedBy'), number: true, cell: (one) => usageText(one.meta) },
    actionsColumn((one) => may('library.panels:delete') && <RowAction label={t('browse.delete')} of={one.name} run={() => remove(one)} />),
  ]
  const actions = may('library.panels:create') && (
    <a class="btn primary" href={url('library-panels/new')}>
      <Icon of={plus} />
      {t('collections.newPanel')}
    </a>
  )
  const about = t('collections.libraryAbout')
  return (
    <>
      <PagedList
        label={t('collections.library')}
        pages={pages}
        columns={columns}
        keyOf={(one) => one.uid}
        actions={actions}
        about={about}
      />
      {used && (
        <Dialog title={t('collections.inUse', used.name)} onClose={() => setUsed(undefined)}>
          <p>{t('collections.inUseDo')}</p>
          <Connections panel={used} />
        </Dialog>
      )}
    </>
  )
}
