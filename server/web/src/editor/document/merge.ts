// Three-way merge of JSON. Objects are merged by field, and arrays by entry if their entries have an identity.
import { isObject, isDeepEqual, objectAt, textAt, valueAt, type Json, type JsonObject } from '../json'

type Value = Json | undefined
export type Conflict = { path: string[]; mine: Value; theirs: Value }
export type ConflictResolver = (conflict: Conflict) => Value

const IDENTITIES = [
  'spec.element.name',
  'refId',
  'spec.refId',
  'name',
  'spec.name',
  'spec.id',
  'spec.title',
  'id',
  'title',
  'matcher.options',
  'group',
  'kind',
]

/** The value that identifies an entry within its array. */
export const identityOf = (entry: Value): string => textAt(entry, isObject(entry) ? IDENTITIES.find((path) => textAt(entry, path)) : '')

/** Maps entries by identity. An entry that replaced an entry of `base` under another name is treated as that entry. */
export function byIdentity(list: Json[], base: string[] = []): Map<string, Json> | undefined {
  const counts = new Map<string, number>()
  const names = list.map(identityOf).map((name) => {
    counts.set(name, (counts.get(name) ?? 0) + 1)
    return counts.get(name) === 1 ? name : `${name} (${counts.get(name)})`
  })
  if (counts.has('')) return undefined
  const [known, present] = [new Set(base), new Set(names)]
  return new Map(
    list.map((entry, at) => {
      const [name = '', former] = [names[at], base[at]]
      const mayBeRenamed = isObject(entry) && !valueAt(entry, 'spec.element') && !valueAt(entry, 'spec.id')
      return [mayBeRenamed && former !== undefined && !known.has(name) && !present.has(former) ? former : name, entry]
    }),
  )
}

export const isReordered = (before: Map<string, Json>, after: Map<string, Json>): boolean =>
  !isDeepEqual(
    [...before.keys()].filter((key) => after.has(key)),
    [...after.keys()].filter((key) => before.has(key)),
  )

/** Uses the order of `leading`. An entry found only in `other` is inserted before its successor in `other`. */
function mergeOrder(leading: Map<string, Json>, other: Map<string, Json>): string[] {
  const before = new Map<string, string[]>()
  let waiting: string[] = []
  for (const key of other.keys()) {
    if (leading.has(key)) {
      before.set(key, waiting)
      waiting = []
    } else waiting.push(key)
  }
  return [...[...leading.keys()].flatMap((key) => [...(before.get(key) ?? []), key]), ...waiting]
}

function mergeLists(base: Json[], mine: Json[], theirs: Json[], decide: ConflictResolver, path: string[]): Value {
  const old = byIdentity(base)
  const [my, their] = [mine, theirs].map((list) => old && byIdentity(list, [...old.keys()]))
  if (!old || !my || !their) return decide({ path, mine, theirs })
  const order = isReordered(old, my) ? mergeOrder(my, their) : mergeOrder(their, my)
  return order
    .map((key) => mergeJson(old.get(key), my.get(key), their.get(key), decide, [...path, key]))
    .filter((entry) => entry !== undefined)
}

export function mergeJson(base: Value, mine: Value, theirs: Value, decide: ConflictResolver, path: string[] = []): Value {
  if (isDeepEqual(base, mine)) return theirs
  if (isDeepEqual(base, theirs) || isDeepEqual(mine, theirs)) return mine
  if (Array.isArray(mine) && Array.isArray(theirs)) return mergeLists(Array.isArray(base) ? base : [], mine, theirs, decide, path)
  if (!isObject(mine) || !isObject(theirs) || (mine['kind'] && theirs['kind'] && mine['kind'] !== theirs['kind']))
    return decide({ path, mine, theirs })
  const fields = Object.keys({ ...theirs, ...mine }).map((name) => [
    name,
    mergeJson(valueAt(base, [name]), valueAt(mine, [name]), valueAt(theirs, [name]), decide, [...path, name]),
  ])
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined))
}

/** Applies the difference between `before` and `after` to `target`. */
export const applyPatch = (target: JsonObject, before: JsonObject, after: JsonObject): JsonObject =>
  objectAt(mergeJson(before, after, target, ({ mine }) => mine))
