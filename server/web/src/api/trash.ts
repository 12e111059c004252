// Deleted folders and dashboards.
import { request } from './client'
import { array, number, object, optional, string, type Decoded } from './decode'
import { mapped, PAGE_SIZE, write, type Lister } from './lists'
import type { Result } from './result'

const item = object({
  kind: string,
  id: number,
  title: string,
  deletedAt: number,
  deletedBy: string,
  publicLink: optional(string),
  alertRules: array(string),
})
export type TrashItem = Decoded<typeof item>
const itemList = object({ items: array(item) })
const pathOf = ({ kind, id }: TrashItem): string => `api/trash/${kind}s/${id}`

export const listTrash: Lister<TrashItem> = async ({ query, page }, signal) =>
  mapped(await request('api/trash', itemList, { signal }), ({ items }) => {
    const found = items.filter((one) => one.title.toLowerCase().includes(query.trim().toLowerCase()))
    return { rows: found.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE), total: found.length }
  })

/** The item, the deleted folders above it, and what was deleted with it. */
export const restoredWith = async (one: TrashItem): Promise<Result<TrashItem[]>> =>
  mapped(await request(pathOf(one), itemList, { patient: false }), ({ items }) => items)

export const restoreItem = (one: TrashItem): Promise<Result<{ warnings: string[] }>> =>
  write('POST', `${pathOf(one)}/restore`, {}, object({ warnings: array(string) }))
