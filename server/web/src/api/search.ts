// Search and tags.
import { request, withQuery } from './client'
import { array, number, object, string, type Decoded } from './decode'
import * as Api from '../../generated/decoders'
import type { Result } from './result'

export type Hit = Api.ContentHit

export type SearchQuery = {
  query?: string
  tag?: string[]
  type?: 'dash-db' | 'dash-folder'
  folderUIDs?: string[]
  subfolders?: boolean
  dashboardUIDs?: string[]
  starred?: boolean
  limit?: number
  page?: number
  sort?: string
  panelTitleSearch?: boolean
}

export const panelUrl = (dashboardUrl: string, id: number): string => (id ? `${dashboardUrl}?viewPanel=${id}` : dashboardUrl)

export const search = (query: SearchQuery, signal?: AbortSignal): Promise<Result<Hit[]>> =>
  request(withQuery('api/search', query), array(Api.ContentHit), signal ? { signal } : {})

const tagDecoder = object({ term: string, count: number })
export type Tag = Decoded<typeof tagDecoder>
export const tags = (signal?: AbortSignal): Promise<Result<Tag[]>> => request('api/dashboards/tags', array(tagDecoder), signal ? { signal } : {})
