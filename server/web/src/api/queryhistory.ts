// The user's query history in Explore.
import { request, withQuery } from './client'
import { array, boolean, ignored, number, object, string, unknown, withDefault, type Decoded } from './decode'
import type { Result } from './result'

const entryDecoder = object({
  uid: string,
  datasourceUid: string,
  createdAt: number,
  comment: withDefault(string, ''),
  queries: unknown,
  starred: boolean,
})
const pageDecoder = object({ result: object({ totalCount: number, queryHistory: withDefault(array(entryDecoder), []) }) })
export type HistoryEntry = Decoded<typeof entryDecoder>

const PATH = 'api/query-history'

export const searchHistory = (
  query: { searchString: string; onlyStarred: boolean; page: number; limit: number },
  signal: AbortSignal,
): Promise<Result<Decoded<typeof pageDecoder>>> => request(withQuery(PATH, query), pageDecoder, { signal })
export const addToHistory = (datasourceUid: string, queries: object[]): Promise<Result<null>> =>
  request(PATH, ignored, { method: 'POST', body: { datasourceUid, queries } })
export const starEntry = (uid: string, isStarred: boolean): Promise<Result<null>> =>
  request(`${PATH}/star/${uid}`, ignored, { method: isStarred ? 'POST' : 'DELETE' })
export const commentEntry = (uid: string, comment: string): Promise<Result<null>> =>
  request(`${PATH}/${uid}`, ignored, { method: 'PATCH', body: { comment } })
export const deleteEntry = (uid: string): Promise<Result<null>> => request(`${PATH}/${uid}`, ignored, { method: 'DELETE' })
