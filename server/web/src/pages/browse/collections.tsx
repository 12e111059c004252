import type { JSX } from 'preact'
import { getFolder } from '../../api/folders'
import { url } from '../../app/router'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { useData } from '../../ui/usedata'
import { EntryHeader } from '../admin/cells'
import { Permissions } from '../admin/permissions'
import { DASHBOARD_TABS } from '../admin/tabs'
import { Area, type SubpageRoute, type SubpageParams } from '../area'
import { LibraryPanelPage } from '../library/form'
import { LibraryList } from '../library/list'
import { PlaylistPage } from '../playlists/form'
import { PlaylistList } from '../playlists/list'
import { SnapshotList } from '../snapshots/list'
import { PublicLinkList } from '../snapshots/publiclinks'
import { TrashList } from '../trash/list'

function FolderPermissions({ params }: SubpageParams): JSX.Element {
  const folder = useData('folder', (signal) => getFolder(params['uid'] ?? '', signal))
  return (
    <Loaded data={folder}>
      {({ uid, title }) => (
        <>
          <EntryHeader name={title}>
            <a class="btn" href={url(`dashboards/f/${uid}`)}>
              {t('collections.openFolder')}
            </a>
          </EntryHeader>
          <Permissions kind="folders" uid={uid} />
        </>
      )}
    </Loaded>
  )
}

const ROUTES: SubpageRoute[] = [
  { pattern: 'dashboards/f/:uid/:slug/permissions', tab: 'dashboards', component: FolderPermissions },
  { pattern: 'playlists', tab: 'playlists', component: PlaylistList },
  { pattern: 'playlists/new', tab: 'playlists', component: PlaylistPage },
  { pattern: 'playlists/edit/:uid', tab: 'playlists', component: PlaylistPage },
  { pattern: 'library-panels', tab: 'library-panels', component: LibraryList },
  { pattern: 'library-panels/new', tab: 'library-panels', component: LibraryPanelPage },
  { pattern: 'library-panels/edit/:uid', tab: 'library-panels', component: LibraryPanelPage },
  { pattern: 'dashboard/snapshots', tab: 'dashboard/snapshots', component: SnapshotList },
  { pattern: 'dashboard/public', tab: 'dashboard/public', component: PublicLinkList },
  { pattern: 'dashboard/recently-deleted', tab: 'dashboard/recently-deleted', component: TrashList },
]

/** The tabs next to the dashboard list, such as playlists and library panels. */
export default function CollectionsPage(): JSX.Element {
  return <Area name="collections" title={t('nav.dashboards')} tabs={DASHBOARD_TABS} routes={ROUTES} />
}
