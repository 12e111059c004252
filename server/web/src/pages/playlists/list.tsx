import type { JSX } from 'preact'
import { deletePlaylist, listPlaylists, type Playlist } from '../../api/collections'
import { url } from '../../app/router'
import { may } from '../../app/session'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { PagedList, usePages } from '../../ui/pagedlist'
import type { Column } from '../../ui/table'
import { actionsColumn, NameCell, RowAction } from '../admin/cells'
import { confirmAndDelete } from '../admin/deletion'
import plus from 'icon:plus'

function StartButton({ playlist: { uid, name } }: { playlist: Playlist }): JSX.Element {
  const href = url(`playlists/play/${encodeURIComponent(uid)}`)
  const link = (label: string, query: string): JSX.Element => (
    <a class="btn small" href={href + query} aria-label={`${label}: ${name}`}>
      {label}
    </a>
  )
  return (
    <>
      {link(t('collections.play'), '')}
      {link(t('collections.kiosk'), '?kiosk')}
    </>
  )
}

export function PlaylistList(): JSX.Element {
  const pages = usePages(listPlaylists)
  const writes = may('playlists:write')
  const remove = ({ uid, name }: Playlist): Promise<void> =>
    confirmAndDelete({ name, effect: t('collections.deletePlaylistEffect'), remove: () => deletePlaylist(uid), onDone: pages.again })
  const columns: Column<Playlist>[] = [
    {
      id: 'name',
      title: t('table.name'),
      cell: (one) => <NameCell name={one.name} path={writes && `playlists/edit/${encodeURIComponent(one.uid)}`} />,
    },
    { id: 'interval', title: t('collections.interval'), hide: 'phone', cell: (one) => one.interval },
    actionsColumn((one) => (
      <>
        <StartButton playlist={one} />
        {writes && <RowAction label={t('browse.delete')} of={one.name} run={() => remove(one)} />}
      </>
    )),
  ]
  const actions = writes && (
    <a class="btn primary" href={url('playlists/new')}>
      <Icon of={plus} />
      {t('collections.newPlaylist')}
    </a>
  )
  const about = t('collections.playlistsAbout')
  return (
    <PagedList
      label={t('collections.playlists')}
      pages={pages}
      columns={columns}
      keyOf={(one) => one.uid}
      actions={actions}
      about={about}
    />
  )
}
