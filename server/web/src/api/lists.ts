// What the pages of administration share in speaking to a node: pages of lists, and changes.
import { decodedAnswer, request, send, withQuery, type Method } from './client'
import { array, ignored, number, object, record, unknown, type Decoder } from './decode'
import { fail, ok, type Result } from './result'

export const PAGE_SIZE = 50
/** Pages count from 1. */
export type Wanted = { query: string; page: number }
export type Listed<Row> = { rows: Row[]; total: number }
export type Lister<Row> = (wanted: Wanted, signal: AbortSignal) => Promise<Result<Listed<Row>>>

export const mapped = <A, B>(answer: Result<A>, map: (value: A) => B): Result<B> => (answer.ok ? ok(map(answer.value)) : answer)

/** A list that is answered as `{totalCount, <member>: […]}`. */
export function countedList<Row>(path: string, member: string, row: Decoder<Row>): Lister<Row> {
  const decoder: Decoder<Listed<Row>> = (value, field) => {
    const whole = record(unknown)(value, field)
    return whole.ok
      ? object({ rows: array(row), total: number })({ rows: whole.value[member], total: whole.value['totalCount'] }, member)
      : whole
  }
  return (wanted, signal) => request(withQuery(path, { ...wanted, perpage: PAGE_SIZE }), decoder, { signal })
}

/** A list that is answered as an array, with X-Total-Count. */
export function plainList<Row>(path: string, row: Decoder<Row>): Lister<Row> {
  return async (wanted, signal) => {
    const answer = await send(withQuery(path, { ...wanted, limit: PAGE_SIZE }), { signal })
    if (!answer.ok) return answer
    const total = answer.value.headers.get('X-Total-Count')
    return mapped(await decodedAnswer(answer.value, array(row), signal), (rows) => ({ rows, total: Number(total ?? rows.length) }))
  }
}

/** Where the node says why it did not do it (no such user, a quota, the mail server), that sentence is the one to show. */
export async function write<T>(method: Method, path: string, body: unknown, decoder: Decoder<T>): Promise<Result<T>> {
  const answer = await request(path, decoder, { method, body })
  if (answer.ok || answer.error.messageId === 'accesscontrol.denied' || !answer.error.traceId) return answer
  return [403, 404, 502].includes(answer.error.status) ? fail({ ...answer.error, kind: 'refused' }) : answer
}

export const order = (method: Method, path: string, body?: unknown): Promise<Result<null>> => write(method, path, body, ignored)
