// Search, tags and stars.
import { request, withQuery } from './client'
import { array, boolean, ignored, number, object, oneOf, optional, string, withDefault, type Decoded, type Reads } from './decode'
import type { ContentHit } from '../../generated/api'
import type { Result } from './result'

const hitDecoder = object({
  uid: string, title: string, url: string, type: oneOf('dash-db', 'dash-folder'), tags: withDefault(array(string), []), isStarred: withDefault(boolean, false),
  folderUid: optional(string), folderTitle: optional(string), folderUrl: optional(string),
  panels: optional(array(object({ id: number, title: string }))),
} satisfies Reads<ContentHit>)
export type Hit = Decoded<typeof hitDecoder>

export type SearchQuery = {
  query?: string
  tag?: string[]
  type?: 'dash-db' | 'dash-folder'
  folderUIDs?: string[]
  dashboardUIDs?: string[]
  starred?: boolean
  limit?: number
  page?: number
  sort?: string
  panelTitleSearch?: boolean
}

export const panelUrl = (dashboardUrl: string, id: number): string => (id ? `${dashboardUrl}?viewPanel=${id}` : dashboardUrl)

export const search = (query: SearchQuery, signal?: AbortSignal): Promise<Result<Hit[]>> =>
  request(withQuery('api/search', query), array(hitDecoder), signal ? { signal } : {})

const tagDecoder = object({ term: string, count: number })
export type Tag = Decoded<typeof tagDecoder>
export const tags = (signal?: AbortSignal): Promise<Result<Tag[]>> => request('api/dashboards/tags', array(tagDecoder), signal ? { signal } : {})

export const setStar = (uid: string, starred: boolean): Promise<Result<null>> =>
  request(`api/user/stars/dashboard/uid/${encodeURIComponent(uid)}`, ignored, { method: starred ? 'POST' : 'DELETE' })
