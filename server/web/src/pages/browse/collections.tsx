import type { JSX } from 'preact'
import { getFolder } from '../../api/folders'
import { url } from '../../app/router'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { useData } from '../../ui/usedata'
import { EntryHead } from '../admin/cells'
import { Permissions } from '../admin/permissions'
import { DASHBOARD_PLACES } from '../admin/places'
import { Area, type Spot, type SpotProps } from '../area'
import { LibraryPanelPage } from '../library/form'
import { LibraryList } from '../library/list'
import { PlaylistPage } from '../playlists/form'
import { PlaylistList } from '../playlists/list'
import { SnapshotList } from '../snapshots/list'
import { PublicLinkList } from '../snapshots/publiclinks'
import { TrashList } from '../trash/list'

function FolderPermissions({ params }: SpotProps): JSX.Element {
  const folder = useData('folder', (signal) => getFolder(params['uid'] ?? '', signal))
  return (
    <Loaded data={folder}>
      {({ uid, title }) => (
        <>
          <EntryHead name={title}>
            <a class="btn" href={url(`dashboards/f/${uid}`)}>
              {t('collections.openFolder')}
            </a>
          </EntryHead>
          <Permissions kind="folders" uid={uid} />
        </>
      )}
    </Loaded>
  )
}

const SPOTS: Spot[] = [
  { pattern: 'dashboards/f/:uid/:slug/permissions', tab: 'dashboards', part: FolderPermissions },
  { pattern: 'playlists', tab: 'playlists', part: PlaylistList },
  { pattern: 'playlists/new', tab: 'playlists', part: PlaylistPage },
  { pattern: 'playlists/edit/:uid', tab: 'playlists', part: PlaylistPage },
  { pattern: 'library-panels', tab: 'library-panels', part: LibraryList },
  { pattern: 'library-panels/new', tab: 'library-panels', part: LibraryPanelPage },
  { pattern: 'library-panels/edit/:uid', tab: 'library-panels', part: LibraryPanelPage },
  { pattern: 'dashboard/snapshots', tab: 'dashboard/snapshots', part: SnapshotList },
  { pattern: 'dashboard/public', tab: 'dashboard/public', part: PublicLinkList },
  { pattern: 'dashboard/recently-deleted', tab: 'dashboard/recently-deleted', part: TrashList },
]

/** What is kept beside dashboards. */
export default function CollectionsPage(): JSX.Element {
  return <Area name="collections" title={t('nav.dashboards')} places={DASHBOARD_PLACES} spots={SPOTS} />
}
