// JSON as the editors hold it: never changed in place, so that members which no form knows stay as they came.
import { isRecord } from '../api/decode'

export type Json = null | boolean | number | string | Json[] | JsonObject
export type JsonObject = { [name: string]: Json | undefined }
/** `a.b.0`, or its steps where a name may hold a dot. The empty path is the value itself. */
export type Path = string | readonly (string | number)[]

const MOST_PATHS = 2000
/** Each change of a large dashboard reads the same few paths thousands of times. */
const parsedPaths = new Map<string, (string | number)[]>()

function stepsOf(path: Path): readonly (string | number)[] {
  if (typeof path !== 'string') return path
  const known = parsedPaths.get(path)
  if (known) return known
  if (parsedPaths.size === MOST_PATHS) parsedPaths.clear()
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

function replaced(root: Json | undefined, [step, ...rest]: readonly (string | number)[], value: Json | undefined): Json | undefined {
  if (step === undefined) return value
  const inner = replaced(valueAt(root, [step]), rest, value)
  if (typeof step === 'number' && !isObject(root)) {
    const list = listAt(root)
    if (inner === undefined) return list.toSpliced(step, 1)
    return Array.from({ length: Math.max(list.length, step + 1) }, (_, index) => (index === step ? inner : (list[index] ?? null)))
  }
  const copy = { ...objectAt(root), [step]: inner }
  if (inner === undefined) delete copy[step]
  return copy
}

/** A copy with the value at the path; undefined removes the member or the element. What is missing on the way is made. */
export const withValue = <Root extends Json>(root: Root, path: Path, value: Json | undefined): Root =>
  valueAt(root, path) === value ? root : (replaced(root, stepsOf(path), value) as Root)

/** Numbers and truths as text; empty for anything else. */
export function textAt(root: Json | undefined, path: Path = ''): string {
  const value = valueAt(root, path)
  return value === undefined || typeof value === 'object' ? '' : String(value)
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

/** Whatever the order of members. */
export function isSame(one: Json | undefined, other: Json | undefined): boolean {
  if (one === other) return true
  if (Array.isArray(one) && Array.isArray(other)) return one.length === other.length && one.every((item, at) => isSame(item, other[at]))
  if (!isObject(one) || !isObject(other)) return false
  return Object.keys({ ...one, ...other }).every((name) => isSame(valueAt(one, [name]), valueAt(other, [name])))
}

export const moved = <Item>(list: Item[], from: number, to: number): Item[] =>
  list.toSpliced(from, 1).toSpliced(to, 0, ...list.slice(from, from + 1))

export function parsedJson(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json
  } catch {
    return undefined
  }
}
