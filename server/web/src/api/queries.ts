// Queries of people who may ask freely, and the frames that answer them.
import { decodedAnswer, send } from './client'
import { array, number, object, optional, record, string, unknown, withDefault, type Decoded } from './decode'
import { withLongNumbersQuoted } from './longnumbers'
import { fail, ok, type Result } from './result'

const fieldDecoder = object({
  name: withDefault(string, ''), type: withDefault(string, 'other'), labels: optional(record(string)), config: optional(object({ displayName: optional(string), displayNameFromDS: optional(string), unit: optional(string) })),
})
const noticeDecoder = object({ severity: withDefault(string, 'info'), text: withDefault(string, '') })
export const frameDecoder = object({
  schema: object({ name: optional(string), refId: optional(string), fields: withDefault(array(fieldDecoder), []), meta: optional(object({ executedQueryString: optional(string), preferredVisualisationType: optional(string), notices: optional(array(noticeDecoder)) })) }),
  data: object({ values: withDefault(array(array(unknown)), []) }),
})
const resultDecoder = object({ status: withDefault(number, 200), error: optional(string), frames: withDefault(array(frameDecoder), []) })
const answerDecoder = object({ results: record(resultDecoder) })

export type Field = Decoded<typeof fieldDecoder>
export type Frame = Decoded<typeof frameDecoder>
export type QueryBody = { from: string; to: string; queries: Record<string, unknown>[] }

/** Frames of one query A, with long numbers as strings. A failure of the query itself comes with its sentence as `refused`. */
export async function runQuery(body: QueryBody, signal: AbortSignal): Promise<Result<Frame[]>> {
  const sent = await send('api/ds/query', { method: 'POST', body, signal })
  if (!sent.ok) return sent
  const text = async (): Promise<string> => withLongNumbersQuoted(await sent.value.text())
  const answer = await decodedAnswer({ status: sent.value.status, text }, answerDecoder, signal)
  if (!answer.ok) return answer
  const result = Object.values(answer.value.results)[0]
  if (result?.error) return fail({ kind: 'refused', status: result.status, message: result.error })
  return ok(result?.frames ?? [])
}
