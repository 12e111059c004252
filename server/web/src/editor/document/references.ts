// Finds and updates references in a dashboard. Variables are referenced as `$x`, `${x:format}` or `[[x]]` in any string, in repeat options
// and in show/hide rules. Panels are referenced by queries that use their results and by annotation filters.
import { isObject, isDeepEqual, listAt, objectAt, objectsAt, valueAt, withValue, type Json, type JsonObject } from '../json'
import { annotationListing, contentOf, idOf, panelOf, withPanel, type DashboardDraft } from './dashboarddraft'
import { childrenOf, isGrid, nameOf, withChildren, type Steps } from './layout'

const REFERENCE = /(\$\{?|\[\[)(\w+)/g

function withVariableRenamed<Value extends Json | undefined>(value: Value, from: string, to: string): Value {
  if (typeof value === 'string')
    return value.replace(REFERENCE, (whole, lead: string, name: string) => (name === from ? lead + to : whole)) as Value
  if (Array.isArray(value)) return value.map((entry) => withVariableRenamed(entry, from, to)) as Value
  if (!isObject(value)) return value
  const isBare = (field: string): boolean =>
    field === 'repeat' || field === 'variable' || (field === 'value' && value['mode'] === 'variable')
  return Object.fromEntries(
    Object.entries(value).map(([field, inner]) => [field, inner === from && isBare(field) ? to : withVariableRenamed(inner, from, to)]),
  ) as Value
}

export const usesVariable = (value: Json | undefined, name: string): boolean => !isDeepEqual(value, withVariableRenamed(value, name, ''))

/** The other panels that use the query results of the named panels. */
export function dependentPanels(draft: DashboardDraft, names: string[]): string[] {
  const ids = new Set<Json | undefined>(names.map((name) => idOf(draft, name)))
  return Object.keys(draft.elements).filter(
    (name) => objectsAt(contentOf(draft, name), 'targets').some((target) => ids.has(target['panelId'])) && !names.includes(name),
  )
}

/** Changes all references to the panel's id to `to`. */
export function withReferencesRenumbered(draft: DashboardDraft, name: string, to: number): DashboardDraft {
  const [from, { steps }] = [idOf(draft, name), annotationListing(draft)]
  let next = draft
  for (const user of dependentPanels(draft, [name])) {
    const panel = panelOf(draft, user)
    const targets = objectsAt(panel, 'targets').map((target) => (target['panelId'] === from ? withValue(target, 'panelId', to) : target))
    next = withPanel(next, user, { ...panel, targets })
  }
  for (const at of listAt(draft, steps).keys()) {
    const ids = [...steps, at, ...(draft.isV2 ? ['spec'] : []), 'filter', 'ids']
    const found = listAt(draft, ids).indexOf(from)
    if (found >= 0) next = withValue(next, [...ids, found], to)
  }
  return next
}

/** Renames the references to a dashboard or section variable, except inside sections that shadow it. */
export function withReferencesRenamed(draft: DashboardDraft, section: Steps | undefined, from: string, to: string): DashboardDraft {
  const elements = { ...draft.elements }
  const inSection = ({ layout, ...own }: JsonObject): JsonObject => ({
    ...withVariableRenamed(own, from, to),
    layout: inLayout(objectAt(layout)),
  })
  const hasOwn = (inner: JsonObject): boolean =>
    objectsAt(inner, 'spec.variables').some((variable) => valueAt(variable, 'spec.name') === from)
  function inLayout(layout: JsonObject): JsonObject {
    if (!isGrid(layout))
      return withChildren(
        layout,
        childrenOf(layout).map((inner) => (hasOwn(inner) ? inner : { ...inner, spec: inSection(objectAt(inner, 'spec')) })),
      )
    for (const name of childrenOf(layout).map(nameOf)) elements[name] = withVariableRenamed(elements[name], from, to)
    return withVariableRenamed(layout, from, to)
  }
  if (section) return { ...withValue(draft, section, inSection(objectAt(draft, section))), elements }
  return { ...draft, rest: withVariableRenamed(draft.rest, from, to), layout: inLayout(draft.layout), elements }
}
