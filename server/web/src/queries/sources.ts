// From what a query says about its data source to the source that answers it.
import { settings } from '../app/session'
import type { Instants } from '../dashboards/time/range'
import { objectAt, textAt, type Json, type JsonObject } from '../editor/json'
import type { Scope } from './scope'

export type SourceRef = { type: string; uid: string }
/** `range` is that of look-ups. */
export type Source = SourceRef & { name: string; jsonData: JsonObject; range?: Instants | undefined }

export const MIXED: SourceRef = { type: 'datasource', uid: '-- Mixed --' }
export const OTHER_PANEL: SourceRef = { type: 'datasource', uid: '-- Dashboard --' }
export const EXPRESSION: SourceRef = { type: '__expr__', uid: '__expr__' }

/** The likeliest first: the default, a Prometheus, what was added, the node's own metrics. */
export function knownSources(): Source[] {
  const all = Object.values(settings.value?.datasources ?? {}).filter(
    ({ uid, type }) => uid && !uid.startsWith('-- ') && type !== 'alertmanager',
  )
  const rank = (one: (typeof all)[number]): number =>
    [one.isDefault, one.type === 'prometheus', one.id !== -1, one.uid === 'self', true].indexOf(true)
  return all
    .toSorted((a, b) => rank(a) - rank(b))
    .map((one) => ({ type: one.type, uid: one.uid ?? '', name: one.name, jsonData: objectAt(one as JsonObject, 'jsonData') }))
}

export const usualSource = (): SourceRef => refOf(undefined)

/** Of any form that dashboards and links have: absent, a name, a uid, an object. A variable stays a variable. */
export function refOf(written: Json | undefined): SourceRef {
  const [uid, type] = [textAt(written) || textAt(written, 'uid'), textAt(written, 'type')]
  if (uid === '-100' || uid === EXPRESSION.uid || type === EXPRESSION.type) return EXPRESSION
  const all = knownSources()
  const found =
    uid === '' || uid === 'default'
      ? all.find((one) => !type || one.type === type)
      : (all.find((one) => one.uid === uid) ?? all.find((one) => one.name === uid))
  return { type: found?.type ?? type, uid: found?.uid ?? uid }
}

/** The source that the node asks in place of one that is not here. */
export function standInFor(ref: SourceRef, scope: Scope): Source | undefined {
  const uid = scope.missingSources?.find(({ name }) => name === ref.uid)?.uid
  return knownSources().find((one) => one.uid === uid)
}

/** A variable gives way to its present value, a missing source to its stand-in. */
export function sourceBehind(ref: SourceRef, scope: Scope): Source {
  const standIn = standInFor(ref, scope)
  if (standIn) return { ...standIn, range: scope.range }
  const name = /^\$\{?(\w+)/.exec(ref.uid)?.[1]
  const variable = scope.variables.find((one) => one['name'] === name)
  const { type, uid } = refOf(
    name ? { type: ref.type || textAt(variable, 'query'), uid: scope.values[name]?.[0] ?? textAt(variable, 'current.value') } : ref,
  )
  return { type, uid, name: uid, jsonData: {}, ...knownSources().find((one) => one.uid === uid), range: scope.range }
}
