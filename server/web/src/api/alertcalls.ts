// How the alerting pages ask. They ask again by themselves and say when a node is away, so no request waits for one.
import { request } from './client'
import {
  array,
  boolean,
  ignored,
  isRecord,
  number,
  object,
  optional,
  record,
  string,
  withDefault,
  type Decoded,
  type Decoder,
} from './decode'
import { fail, ok, type Result } from './result'

export const labelsDecoder = withDefault(record(string), {})
export const textOrEmpty = withDefault(string, '')
export const countOrZero = withDefault(number, 0)
export const flagOrFalse = withDefault(boolean, false)
export const listOf = <T>(item: Decoder<T>): Decoder<T[]> => withDefault(array(item), [])
export type LabelSet = Record<string, string>

type Shape = Record<string, Decoder<unknown>>
type Editable<Always, Sometimes> = { [K in keyof Always]: Decoded<Always[K]> } & {
  [K in keyof Sometimes]?: Decoded<Sometimes[K]> | undefined
}

/** An object that is sent back after an edit: members that this page does not know stay as they came. */
export function editable<Always extends Shape, Sometimes extends Shape>(
  always: Always,
  sometimes: Sometimes,
): Decoder<Editable<Always, Sometimes>> {
  const known = object({ ...always, ...Object.fromEntries(Object.entries(sometimes).map(([name, inner]) => [name, optional(inner)])) })
  return (value, field) => {
    const decoded = known(value, field)
    return decoded.ok ? ok({ ...(value as object), ...decoded.value } as Editable<Always, Sometimes>) : decoded
  }
}

/** The list in an answer `{name: […]}`. */
export const listIn =
  <T>(name: string, item: Decoder<T>): Decoder<T[]> =>
  (value, field) =>
    isRecord(value) ? listOf(item)(value[name], name) : fail({ field, expected: 'an object' })

export const get = <T>(path: string, decoder: Decoder<T>, signal?: AbortSignal): Promise<Result<T>> =>
  request(path, decoder, { patient: false, ...(signal && { signal }) })
export const post = <T>(path: string, body: unknown, decoder: Decoder<T>, signal?: AbortSignal): Promise<Result<T>> =>
  request(path, decoder, { method: 'POST', body, ...(signal && { signal }) })
export const remove = (path: string): Promise<Result<null>> => request(path, ignored, { method: 'DELETE' })
