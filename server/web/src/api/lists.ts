// Helpers for paged lists and write requests, shared by the administration pages.
import { decodedAnswer, request, send, withQuery, type Method } from './client'
import { array, ignored, number, object, record, unknown, type Decoder } from './decode'
import { fail, ok, type Result } from './result'

export const PAGE_SIZE = 50
/** Page numbers start at 1. */
export type PageRequest = { query: string; page: number }
export type ListPage<Row> = { rows: Row[]; total: number }
export type PageLoader<Row> = (pageRequest: PageRequest, signal: AbortSignal) => Promise<Result<ListPage<Row>>>

export const mapResult = <A, B>(response: Result<A>, map: (value: A) => B): Result<B> => (response.ok ? ok(map(response.value)) : response)

/** For endpoints that return `{totalCount, <fieldName>: […]}`. */
export function countedList<Row>(path: string, fieldName: string, row: Decoder<Row>): PageLoader<Row> {
  const decoder: Decoder<ListPage<Row>> = (value, field) => {
    const body = record(unknown)(value, field)
    return body.ok
      ? object({ rows: array(row), total: number })({ rows: body.value[fieldName], total: body.value['totalCount'] }, fieldName)
      : body
  }
  return (pageRequest, signal) => request(withQuery(path, { ...pageRequest, perpage: PAGE_SIZE }), decoder, { signal })
}

/** For endpoints that return an array and an X-Total-Count header. */
export function plainList<Row>(path: string, row: Decoder<Row>): PageLoader<Row> {
  return async (pageRequest, signal) => {
    const response = await send(withQuery(path, { ...pageRequest, limit: PAGE_SIZE }), { signal })
    if (!response.ok) return response
    const total = response.value.headers.get('X-Total-Count')
    return mapResult(await decodedAnswer(response.value, array(row), signal), (rows) => ({ rows, total: Number(total ?? rows.length) }))
  }
}

/** If the server explains a failure (unknown user, quota, mail server), its message is shown instead of the generic one for the status. */
export async function write<T>(method: Method, path: string, body: unknown, decoder: Decoder<T>): Promise<Result<T>> {
  const response = await request(path, decoder, { method, body })
  if (response.ok || response.error.messageId === 'accesscontrol.denied' || !response.error.traceId) return response
  return [403, 404, 502].includes(response.error.status) ? fail({ ...response.error, kind: 'refused' }) : response
}

export const sendWrite = (method: Method, path: string, body?: unknown): Promise<Result<null>> => write(method, path, body, ignored)
