// Folders.
import * as Api from '../../generated/decoders'
import { request } from './client'
import { array, boolean, ignored, number, object, optional, string, withDefault, type Decoded } from './decode'
import { sendWrite } from './lists'
import type { Result } from './result'

const parentDecoder = object({ uid: string, title: string })
const folderDecoder = object({
  uid: string, title: string, url: withDefault(string, ''), version: withDefault(number, 0), parentUid: optional(string), parents: withDefault(array(parentDecoder), []),
  canSave: withDefault(boolean, false), canEdit: withDefault(boolean, false), canDelete: withDefault(boolean, false), canAdmin: withDefault(boolean, false),
})
const count = withDefault(number, 0)
const countsDecoder = object({ folder: count, dashboard: count, alertrule: count, librarypanel: count })

export type Folder = Decoded<typeof folderDecoder>

const path = (uid: string): string => `api/folders/${encodeURIComponent(uid)}`
const signalled = (signal: AbortSignal | undefined): { signal?: AbortSignal } => (signal ? { signal } : {})

export const getFolder = (uid: string, signal?: AbortSignal): Promise<Result<Folder>> => request(path(uid), folderDecoder, signalled(signal))
export const folderCounts = (uid: string): Promise<Result<Decoded<typeof countsDecoder>>> => request(`${path(uid)}/counts`, countsDecoder)
export const createFolder = (title: string, parentUid: string | undefined): Promise<Result<Folder>> =>
  request('api/folders', folderDecoder, { method: 'POST', body: { title, ...(parentUid ? { parentUid } : {}) } })
export const renameFolder = (uid: string, title: string, version: number): Promise<Result<Folder>> => request(path(uid), folderDecoder, { method: 'PUT', body: { title, version } })
export const moveFolder = (uid: string, parentUid: string): Promise<Result<null>> => request(`${path(uid)}/move`, ignored, { method: 'POST', body: { parentUid } })
export type Moved = { folders?: string[]; dashboards?: string[] }
export type MovePreview = Decoded<typeof Api.MovePreview>
export const previewMove = (moved: Moved, folderUid: string, signal?: AbortSignal): Promise<Result<MovePreview>> =>
  request('api/content/move/preview', Api.MovePreview, { method: 'POST', body: { ...moved, folderUid }, ...signalled(signal) })
/** With its alert rules: whoever calls this has named them. */
export const deleteFolder = (uid: string): Promise<Result<null>> => sendWrite('DELETE', `${path(uid)}?forceDeleteRules=true`)
