// Playlists, library panels, snapshots and public dashboards.
import { request, withQuery } from './client'
import { array, boolean, number, object, optional, record, string, unknown, withDefault, type Decoded } from './decode'
import { requestExact } from './exactjson'
import { countedList, mapResult, sendWrite, PAGE_SIZE, plainList, type PageLoader } from './lists'

const item = object({ type: string, value: string })
const playlist = object({
  uid: string,
  name: string,
  interval: withDefault(string, ''),
  version: optional(number),
  items: withDefault(array(item), []),
})
export type Playlist = Decoded<typeof playlist>
export type PlaylistItem = Decoded<typeof item>
const playlistPath = (uid: string): string => `api/playlists/${encodeURIComponent(uid)}`

export const listPlaylists = plainList('api/playlists', playlist)
export const getPlaylist = (uid: string, signal: AbortSignal) => request(playlistPath(uid), playlist, { signal })
export const savePlaylist = ({ uid, ...draft }: Playlist) =>
  uid ? sendWrite('PUT', playlistPath(uid), draft) : sendWrite('POST', 'api/playlists', draft)
export const deletePlaylist = (uid: string) => sendWrite('DELETE', playlistPath(uid))

const PANEL_KIND = 1
const libraryPanel = object({
  uid: string,
  name: string,
  type: string,
  folderUid: string,
  version: number,
  model: record(unknown),
  meta: object({ folderName: string, connectedDashboards: number, deletedDashboards: optional(number) }),
})
const connection = object({ connectionUid: string, title: withDefault(string, '') })
export type LibraryPanel = Decoded<typeof libraryPanel>
const libraryPath = (uid: string): string => `api/library-elements/${encodeURIComponent(uid)}`

const libraryPage = object({ result: object({ totalCount: number, elements: array(libraryPanel) }) })

export const listLibraryPanels: PageLoader<LibraryPanel> = async ({ query, page }, signal) => {
  const path = withQuery('api/library-elements', { kind: PANEL_KIND, searchString: query, page, perPage: PAGE_SIZE })
  const response = await requestExact(path, libraryPage, { signal })
  return mapResult(response, ({ result }) => ({ rows: result.elements, total: result.totalCount }))
}
export const libraryPanelsIn = (folderFilterUIDs: string[]) =>
  requestExact(withQuery('api/library-elements', { folderFilterUIDs, perPage: 5000 }), libraryPage)
export const getLibraryPanel = async (uid: string, signal: AbortSignal) =>
  mapResult(await requestExact(libraryPath(uid), object({ result: libraryPanel }), { signal }), ({ result }) => result)
export const connectionsOf = async (uid: string) =>
  mapResult(
    await request(`${libraryPath(uid)}/connections`, object({ result: array(connection) }), { patient: false }),
    ({ result }) => result,
  )
export const saveLibraryPanel = ({ uid, name, folderUid, model, version }: LibraryPanel) =>
  sendWrite(uid ? 'PATCH' : 'POST', uid ? libraryPath(uid) : 'api/library-elements', { kind: PANEL_KIND, name, folderUid, model, version })
export const deleteLibraryPanel = (uid: string) => sendWrite('DELETE', libraryPath(uid))

const snapshot = object({ key: string, name: string, created: string, expires: string })
export type Snapshot = Decoded<typeof snapshot>

export const listSnapshots = plainList('api/dashboard/snapshots', snapshot)
export const deleteSnapshot = (key: string) => sendWrite('DELETE', `api/snapshots/${encodeURIComponent(key)}`)

const publicLink = object({ uid: string, accessToken: string, title: string, dashboardUid: string, isEnabled: boolean })
const publicOptions = object({ isEnabled: boolean, timeSelectionEnabled: boolean, annotationsEnabled: boolean })
export type PublicLink = Decoded<typeof publicLink>
export type PublicOptions = Decoded<typeof publicOptions>
const publicPath = (dashboardUid: string): string => `api/dashboards/uid/${encodeURIComponent(dashboardUid)}/public-dashboards`
const linkPath = (link: PublicLink): string => `${publicPath(link.dashboardUid)}/${encodeURIComponent(link.uid)}`

export const listPublicLinks = countedList('api/dashboards/public-dashboards', 'publicDashboards', publicLink)
export const publicOptionsOf = (link: PublicLink) => request(publicPath(link.dashboardUid), publicOptions, { patient: false })
export const createPublicLink = (dashboardUid: string, options: PublicOptions) => sendWrite('POST', publicPath(dashboardUid), options)
export const changePublicLink = (link: PublicLink, options: Partial<PublicOptions>) => sendWrite('PATCH', linkPath(link), options)
export const deletePublicLink = (link: PublicLink) => sendWrite('DELETE', linkPath(link))
