// Request helpers for the alerting pages. These pages poll and report outages themselves, so requests do not wait for a node to return.
import { request } from './client'
import {
  array,
  boolean,
  fieldOf,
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
type Editable<RequiredFields, OptionalFields> = { [K in keyof RequiredFields]: Decoded<RequiredFields[K]> } & {
  [K in keyof OptionalFields]?: Decoded<OptionalFields[K]> | undefined
}

/** Decodes an object that is sent back after editing. Unknown fields are preserved. */
export function editable<RequiredFields extends Shape, OptionalFields extends Shape>(
  requiredFields: RequiredFields,
  optionalFields: OptionalFields,
): Decoder<Editable<RequiredFields, OptionalFields>> {
  const known = object({
    ...requiredFields,
    ...Object.fromEntries(Object.entries(optionalFields).map(([name, inner]) => [name, optional(inner)])),
  })
  return (value, field) => {
    const decoded = known(value, field)
    return decoded.ok ? ok({ ...(value as object), ...decoded.value } as Editable<RequiredFields, OptionalFields>) : decoded
  }
}

/** Decodes the array in a response of the form `{name: […]}`. */
export const listIn =
  <T>(name: string, item: Decoder<T>): Decoder<T[]> =>
  (value, field) =>
    isRecord(value) ? listOf(item)(fieldOf(value, name), name) : fail({ field, expected: 'an object' })

export const get = <T>(path: string, decoder: Decoder<T>, signal?: AbortSignal): Promise<Result<T>> =>
  request(path, decoder, { patient: false, ...(signal && { signal }) })
export const post = <T>(path: string, body: unknown, decoder: Decoder<T>, signal?: AbortSignal): Promise<Result<T>> =>
  request(path, decoder, { method: 'POST', body, ...(signal && { signal }) })
export const remove = (path: string): Promise<Result<null>> => request(path, ignored, { method: 'DELETE' })
