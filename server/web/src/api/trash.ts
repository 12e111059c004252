// Deleted folders and dashboards.
import { request } from './client'
import { array, boolean, number, object, optional, string, type Decoded } from './decode'
import { mapResult, PAGE_SIZE, write, type PageLoader } from './lists'
import type { Result } from './result'
import { search } from './search'

const item = object({
  kind: string,
  id: number,
  uid: string,
  title: string,
  folderUid: string,
  deletedAt: number,
  deletedBy: string,
  publicLink: optional(string),
  alertRules: array(string),
  isUidInUse: optional(boolean),
})
export type TrashItem = Decoded<typeof item> & {
  /** Absent if the item was at the top level or its folder no longer exists. */ folderTitle?: string | undefined
}
const itemList = object({ items: array(item) })
const pathOf = ({ kind, id }: TrashItem): string => `api/trash/${kind}s/${id}`

export const listTrash: PageLoader<TrashItem> = async ({ query, page }, signal) => {
  const [trash, folders] = await Promise.all([
    request('api/trash', itemList, { signal }),
    search({ type: 'dash-folder', limit: 5000 }, signal),
  ])
  if (!folders.ok) return folders
  return mapResult(trash, ({ items }) => {
    const titles = new Map([...folders.value, ...items.filter((one) => one.kind === 'folder')].map(({ uid, title }) => [uid, title]))
    const found = items.filter((one) => one.title.toLowerCase().includes(query.trim().toLowerCase()))
    const rows = found
      .slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE)
      .map((one) => Object.assign(one, { folderTitle: titles.get(one.folderUid) }))
    return { rows, total: found.length }
  })
}

/** Lists everything that a restore brings back: the item, its deleted parent folders, and the items deleted with it. */
export const previewRestore = async (one: TrashItem): Promise<Result<TrashItem[]>> =>
  mapResult(await request(pathOf(one), itemList, { patient: false }), ({ items }) => items)

export const restoreItem = (one: TrashItem, as: { title: string; folderUid?: string }): Promise<Result<{ warnings: string[] }>> =>
  write('POST', `${pathOf(one)}/restore`, as, object({ warnings: array(string) }))

export const deletePermanently = (one: TrashItem): Promise<Result<unknown>> => write('DELETE', pathOf(one), undefined, object({}))
