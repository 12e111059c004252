// Immutable JSON for the editors. Fields that no form handles are preserved.
import { isRecord } from '../api/decode'

export type Json = null | boolean | number | string | Json[] | JsonObject
export type JsonObject = { [name: string]: Json | undefined }
/** `a.b.0`, or an array of segments if a name can contain a dot. The empty path is the value itself. */
export type Path = string | readonly (string | number)[]

const MAX_PATHS = 2000
/** A cache, because each change to a large dashboard reads the same few paths thousands of times. */
const parsedPaths = new Map<string, (string | number)[]>()

function stepsOf(path: Path): readonly (string | number)[] {
  if (typeof path !== 'string') return path
  const known = parsedPaths.get(path)
  if (known) return known
  if (parsedPaths.size === MAX_PATHS) parsedPaths.clear()
  const steps = (path.match(/[^.]+/g) ?? []).map((step) => (/^\d+$/.test(step) ? Number(step) : step))
  parsedPaths.set(path, steps)
  return steps
}

export const isObject = (value: unknown): value is JsonObject => isRecord(value)

export function valueAt(root: Json | undefined, path: Path): Json | undefined {
  let value = root
  for (const step of stepsOf(path))
    value = typeof value === 'object' && value !== null && Object.hasOwn(value, step) ? (value as JsonObject)[step] : undefined
  return value
}

function replaceAt(root: Json | undefined, [step, ...rest]: readonly (string | number)[], value: Json | undefined): Json | undefined {
  if (step === undefined) return value
  const inner = replaceAt(valueAt(root, [step]), rest, value)
  if (typeof step === 'number' && !isObject(root)) {
    const list = listAt(root)
    if (inner === undefined) return list.toSpliced(step, 1)
    return Array.from({ length: Math.max(list.length, step + 1) }, (_, index) => (index === step ? inner : (list[index] ?? null)))
  }
  const copy = { ...objectAt(root), [step]: inner }
  if (inner === undefined) delete copy[step]
  return copy
}

/** Returns a copy with `value` at `path`, creating missing parents. An undefined value removes the field or element. */
export const withValue = <Root extends Json>(root: Root, path: Path, value: Json | undefined): Root =>
  valueAt(root, path) === value ? root : (replaceAt(root, stepsOf(path), value) as Root)

/** Numbers, also those of exactjson.ts, and booleans are converted to strings. Any other non-string value gives an empty string. */
export function textAt(root: Json | undefined, path: Path = ''): string {
  const value = valueAt(root, path)
  return value === undefined || typeof value === 'object' ? '' : String(value).replace(/^\uFDD0/, '')
}

export function listAt(root: Json | undefined, path: Path = ''): Json[] {
  const value = valueAt(root, path)
  return Array.isArray(value) ? value : []
}

export function objectAt(root: Json | undefined, path: Path = ''): JsonObject {
  const value = valueAt(root, path)
  return isObject(value) ? value : {}
}

export const objectsAt = (root: Json | undefined, path: Path = ''): JsonObject[] => listAt(root, path).filter(isObject)

/** Deep equality that ignores the order of fields. */
export function isDeepEqual(one: Json | undefined, other: Json | undefined): boolean {
  if (one === other) return true
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isDeepEqual(item, other[at]))
  if (!isObject(one) || !isObject(other)) return false
  return Object.keys({ ...one, ...other }).every((name) => isDeepEqual(valueAt(one, [name]), valueAt(other, [name])))
}

export const moveItem = <Item>(list: Item[], from: number, to: number): Item[] =>
  list.toSpliced(from, 1).toSpliced(to, 0, ...list.slice(from, from + 1))

export function parseJson(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json
  } catch {
    return undefined
  }
}
