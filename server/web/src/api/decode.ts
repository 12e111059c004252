// Checks of foreign data where it enters. A decoder gives the value or says which field was not as expected.
import { readable } from '../ui/i18n'
import { fail, ok, type Result } from './result'

export type Mismatch = { field: string; expected: string }
export type Decoder<T> = (value: unknown, field: string) => Result<T, Mismatch>
export type Decoded<D> = D extends Decoder<infer T> ? T : never

const primitive = <T>(expected: string, fits: (value: unknown) => value is T): Decoder<T> =>
  (value, field) => (fits(value) ? ok(value) : fail({ field, expected }))

export const string = primitive('text', (value): value is string => typeof value === 'string')
export const number = primitive('a number', (value): value is number => typeof value === 'number')
export const boolean = primitive('true or false', (value): value is boolean => typeof value === 'boolean')
export const unknown: Decoder<unknown> = (value) => ok(value)
/** For answers whose body does not matter. */
export const ignored: Decoder<null> = () => ok(null)

/** Absent and null become undefined. */
export const optional = <T>(inner: Decoder<T>): Decoder<T | undefined> =>
  (value, field) => (value === undefined || value === null ? ok(undefined) : inner(value, field))

/** Absent and null become the fallback. */
export const withDefault = <T>(inner: Decoder<T>, fallback: T): Decoder<T> =>
  (value, field) => (value === undefined || value === null ? ok(fallback) : inner(value, field))

/** Absent and null are read as if the response had `absent` there. */
export const sparse =
  <T>(inner: Decoder<T>, absent: unknown): Decoder<T> =>
  (value, field) =>
    inner(value ?? absent, field)

export const either =
  <A, B>(first: Decoder<A>, second: Decoder<B>): Decoder<A | B> =>
  (value, field) => {
    const decoded = first(value, field)
    return decoded.ok ? decoded : second(value, field)
  }

export const array = <T>(inner: Decoder<T>): Decoder<T[]> => (value, field) => {
  if (!Array.isArray(value)) return fail({ field, expected: 'a list' })
  const items: T[] = []
  for (const [index, item] of value.entries()) {
    const decoded = inner(item, `${field}[${index}]`)
    if (!decoded.ok) return decoded
    items.push(decoded.value)
  }
  return ok(items)
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Any object with values of one kind. */
export const record = <T>(inner: Decoder<T>): Decoder<Record<string, T>> => (value, field) => {
  if (!isRecord(value)) return fail({ field, expected: 'an object' })
  const entries: [string, T][] = []
  for (const [key, item] of Object.entries(value)) {
    const decoded = inner(item, `${field}.${key}`)
    if (!decoded.ok) return decoded
    entries.push([key, decoded.value])
  }
  return ok(Object.fromEntries(entries))
}

type Shape = Record<string, Decoder<unknown>>
type Shaped<S extends Shape> = { [K in keyof S]: Decoded<S[K]> }

/** A field of an object. A server text, or a list of them, is translated by the field `<key>Translation` if there is one. */
export function fieldOf(from: Record<string, unknown>, key: string): unknown {
  const [value, translation] = [from[key], from[`${key}Translation`]]
  if (!translation) return value
  const text = (english: unknown, own: unknown): unknown => (typeof english === 'string' ? readable(english, own) : english)
  return Array.isArray(value) && Array.isArray(translation) ? value.map((each, index) => text(each, translation[index])) : text(value, translation)
}

/** An object with at least these fields; others are left out. */
export const object = <S extends Shape>(shape: S): Decoder<Shaped<S>> => (value, field) => {
  if (!isRecord(value)) return fail({ field, expected: 'an object' })
  const entries: [string, unknown][] = []
  for (const [key, inner] of Object.entries(shape)) {
    const decoded = inner(fieldOf(value, key), field ? `${field}.${key}` : key)
    if (!decoded.ok) return decoded
    entries.push([key, decoded.value])
  }
  return ok(Object.fromEntries(entries) as Shaped<S>)
}

/** A generated decoder, with other decoders for some fields, such as those that the server describes only as JSON. */
export const refined =
  <T, S extends Shape>(whole: Decoder<T>, shape: S): Decoder<Omit<T, keyof S> & Shaped<S>> =>
  (value, field) => {
    const [all, own] = [whole(value, field), object(shape)(value, field)]
    return !all.ok ? all : !own.ok ? own : ok({ ...all.value, ...own.value })
  }

export const oneOf = <const T extends string>(...choices: T[]): Decoder<T> =>
  (value, field) => {
    const found = choices.find((choice) => choice === value)
    return found === undefined ? fail({ field, expected: `one of ${choices.join(', ')}` }) : ok(found)
  }

export { isRecord }
