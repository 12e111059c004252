// Three-way merge of JSON. Objects merge by member; lists merge by entry where their entries can be told apart.
import { isObject, isSame, objectAt, textAt, valueAt, type Json, type JsonObject } from '../json'

type Value = Json | undefined
export type Conflict = { path: string[]; mine: Value; theirs: Value }
export type Decide = (conflict: Conflict) => Value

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

/** What tells an entry of a list from the others. */
export const identityOf = (entry: Value): string => textAt(entry, isObject(entry) ? IDENTITIES.find((path) => textAt(entry, path)) : '')

/** Entries by identity; one that took the place of an entry of `base` under another name counts as that one. */
export function keyed(list: Json[], base: string[] = []): Map<string, Json> | undefined {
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
  !isSame(
    [...before.keys()].filter((key) => after.has(key)),
    [...after.keys()].filter((key) => before.has(key)),
  )

/** The order of `leading`; what only `other` has stands before what followed it there. */
function interleaved(leading: Map<string, Json>, other: Map<string, Json>): string[] {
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

function mergedList(base: Json[], mine: Json[], theirs: Json[], decide: Decide, path: string[]): Value {
  const old = keyed(base)
  const [my, their] = [mine, theirs].map((list) => old && keyed(list, [...old.keys()]))
  if (!old || !my || !their) return decide({ path, mine, theirs })
  const order = isReordered(old, my) ? interleaved(my, their) : interleaved(their, my)
  return order
    .map((key) => merged(old.get(key), my.get(key), their.get(key), decide, [...path, key]))
    .filter((entry) => entry !== undefined)
}

export function merged(base: Value, mine: Value, theirs: Value, decide: Decide, path: string[] = []): Value {
  if (isSame(base, mine)) return theirs
  if (isSame(base, theirs) || isSame(mine, theirs)) return mine
  if (Array.isArray(mine) && Array.isArray(theirs)) return mergedList(Array.isArray(base) ? base : [], mine, theirs, decide, path)
  if (!isObject(mine) || !isObject(theirs) || (mine['kind'] && theirs['kind'] && mine['kind'] !== theirs['kind']))
    return decide({ path, mine, theirs })
  const members = Object.keys({ ...theirs, ...mine }).map((name) => [
    name,
    merged(valueAt(base, [name]), valueAt(mine, [name]), valueAt(theirs, [name]), decide, [...path, name]),
  ])
  return Object.fromEntries(members.filter(([, value]) => value !== undefined))
}

/** Does to `target` what made `after` of `before`. */
export const patched = (target: JsonObject, before: JsonObject, after: JsonObject): JsonObject =>
  objectAt(merged(before, after, target, ({ mine }) => mine))
