// Resolves a query's data source reference to the data source that runs it.
import { settings } from '../app/session'
import type { Instants } from '../dashboards/time/range'
import { objectAt, textAt, type Json, type JsonObject } from '../editor/json'
import type { Scope } from './scope'
import { can } from './sourcetypes'

export type SourceRef = { type: string; uid: string }
/** `range` is the time range for metadata lookups. */
export type Source = SourceRef & { name: string; jsonData: JsonObject; range?: Instants | undefined }

export const MIXED: SourceRef = { type: 'datasource', uid: '-- Mixed --' }
export const OTHER_PANEL: SourceRef = { type: 'datasource', uid: '-- Dashboard --' }
export const EXPRESSION: SourceRef = { type: '__expr__', uid: '__expr__' }

/** Most likely choice first: the default, Prometheus, other added data sources, and the server's own metrics. */
export function knownSources(): Source[] {
  const all = Object.values(settings.value?.datasources ?? {}).filter(
    ({ uid, type }) => uid && !uid.startsWith('-- ') && !can(type, 'alerts'),
  )
  const rank = (one: (typeof all)[number]): number =>
    [one.isDefault, can(one.type, 'metricMetadata'), one.id !== -1, one.uid === 'self', true].indexOf(true)
  return all
    .toSorted((a, b) => rank(a) - rank(b))
    .map((one) => ({ type: one.type, uid: one.uid ?? '', name: one.name, jsonData: objectAt(one as JsonObject, 'jsonData') }))
}

export const defaultSource = (): SourceRef => refOf(undefined)

/** Normalises any reference format in dashboards and links: absent, a name, a uid or an object. Variables are not resolved. */
export function refOf(written: Json | undefined): SourceRef {
  const [uid, type] = [textAt(written) || textAt(written, 'uid'), textAt(written, 'type')]
  if (uid === '-100' || uid === EXPRESSION.uid || type === EXPRESSION.type) return EXPRESSION
  const all = knownSources()
  const renamed = Object.values(settings.value?.datasources ?? {}).find((one) => one.formerNames?.includes(uid))
  const found =
    uid === '' || uid === 'default'
      ? all.find((one) => !type || one.type === type)
      : (all.find((one) => one.uid === uid) ?? all.find((one) => one.name === uid) ?? renamed)
  return { type: found?.type ?? type, uid: found?.uid ?? uid }
}

/** The data source that the server substitutes for a missing one. */
export function substituteFor(ref: SourceRef, scope: Scope): Source | undefined {
  const uid = scope.missingSources?.find(({ name }) => name === ref.uid)?.uid
  return knownSources().find((one) => one.uid === uid)
}

/** Resolves a variable to its current value, and a missing data source to its substitute. */
export function resolveSource(ref: SourceRef, scope: Scope): Source {
  const substitute = substituteFor(ref, scope)
  if (substitute) return { ...substitute, range: scope.range }
  const name = /^\$\{?(\w+)/.exec(ref.uid)?.[1]
  const variable = scope.variables.find((one) => one['name'] === name)
  const { type, uid } = refOf(
    name ? { type: ref.type || textAt(variable, 'query'), uid: scope.values[name]?.[0] ?? textAt(variable, 'current.value') } : ref,
  )
  return { type, uid, name: uid, jsonData: {}, ...knownSources().find((one) => one.uid === uid), range: scope.range }
}
