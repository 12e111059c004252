// What the browse page shows for an address: a folder's content, or what a search found in it and below it.
import { withQuery } from '../../api/client'
import { getFolder, type Folder } from '../../api/folders'
import { ok, type Result } from '../../api/result'
import { search, type Hit, type SearchQuery } from '../../api/search'

export type Filter = { query: string; tags: string[]; starred: boolean; descending: boolean; page: number; panels?: boolean }
export type Row = { kind: 'folder' | 'dashboard'; uid: string; title: string; url: string; tags: string[]; isStarred: boolean; folderTitle: string | undefined
  panels?: Hit['panels']; folderUid?: string | undefined }
export type Listing = { folder: Folder | undefined; rows: Row[]; page: number; more: boolean; /** Found by a search, so from any folder. */ searched: boolean; /** A folder may be created here. */ canSave: boolean }

export const LIMIT = 100
const ROOT = 'general'

export const filterOf = (query: URLSearchParams): Filter => ({
  query: query.get('query') ?? '', tags: query.getAll('tag'), starred: query.get('starred') === 'true', descending: query.get('sort') === 'alpha-desc',
  page: Math.max(1, Math.trunc(Number(query.get('page'))) || 1),
  panels: query.get('panelTitleSearch') === 'true',
})

/** Of the first page, unless another is named. */
export const addressOf = (path: string, filter: Filter, page = 1): string =>
  withQuery(path, { query: filter.query, tag: filter.tags, starred: filter.starred || undefined, sort: filter.descending ? 'alpha-desc' : undefined,
    page: page > 1 ? page : undefined, panelTitleSearch: filter.panels || undefined })

export const isSearch = (filter: Filter): boolean => filter.query !== '' || filter.tags.length > 0 || filter.starred

const toRow = (hit: Hit): Row => ({
  kind: hit.type === 'dash-folder' ? 'folder' : 'dashboard', uid: hit.uid, title: hit.title, url: hit.url, tags: hit.tags, isStarred: hit.isStarred, folderTitle: hit.folderTitle,
  panels: hit.panels, folderUid: hit.folderUid,
})

/** Folders before dashboards, each by title. */
export function sorted(rows: Row[], descending: boolean): Row[] {
  return rows.toSorted((a, b) => a.kind === b.kind ? (descending ? -1 : 1) * a.title.localeCompare(b.title) : a.kind === 'folder' ? -1 : 1)
}

const questionOf = (folderUid: string | undefined, filter: Filter): SearchQuery => ({
  query: filter.query, tag: filter.tags, ...(filter.starred ? { starred: true, type: 'dash-db' } : {}), ...(filter.descending ? { sort: 'alpha-desc' } : {}),
  ...(filter.panels && { panelTitleSearch: true }),
  ...(folderUid || !isSearch(filter) ? { folderUIDs: [folderUid ?? ROOT] } : {}),
  ...(folderUid && isSearch(filter) ? { subfolders: true } : {}),
})

/** In place of a page that is not there any more, the first. */
export async function loadListing(folderUid: string | undefined, filter: Filter, signal: AbortSignal): Promise<Result<Listing>> {
  const { page } = filter
  const question = questionOf(folderUid, filter)
  const [folder, hits] = await Promise.all([getFolder(folderUid ?? ROOT, signal), search({ ...question, limit: LIMIT, page }, signal)])
  if (!folder.ok && folderUid) return folder
  if (!hits.ok) return hits
  if (hits.value.length === 0 && page > 1) return loadListing(folderUid, { ...filter, page: 1 }, signal)
  const next = hits.value.length === LIMIT ? await search({ ...question, limit: 1, page: page * LIMIT + 1 }, signal) : ok([])
  if (!next.ok) return next
  return ok({ folder: folder.ok && folderUid ? folder.value : undefined, canSave: folder.ok && folder.value.canSave, rows: sorted(hits.value.map(toRow), filter.descending), page, more: next.value.length > 0, searched: isSearch(filter) })
}
