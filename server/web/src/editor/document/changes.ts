// Compares two dashboards of the same schema by panel, section, variable, annotation and link.
import { msg, t, type PlainId } from '../../ui/i18n'
import { isObject, isDeepEqual, objectAt, textAt, valueAt, withValue, type Json, type JsonObject } from '../json'
import { annotationListing, toDraft, entriesOf, linkListing, variableListing, type DashboardDraft } from './dashboarddraft'
import { boxesOf, childrenOf, childSteps, gridsIn, isGrid, layoutsIn, nameOf } from './layout'
import { identityOf, isReordered, byIdentity } from './merge'
import { panelTitle, pathText, sectionPathTitle } from './names'
import { withoutGridPos } from './rebase'

export type Difference = { path: string; before: Json | undefined; after: Json | undefined }
export type Change = { noun: PlainId; title: string; verb: 'added' | 'removed' | 'changed' | 'moved'; differences: Difference[] }
type Part = { noun: PlainId; title: string; content: JsonObject; place?: string }

export function differences(before: Json | undefined, after: Json | undefined, path: string[] = []): Difference[] {
  if (isDeepEqual(before, after)) return []
  const whole = [{ path: pathText(path), before, after }]
  if (isObject(before ?? {}) && isObject(after ?? {})) {
    const inner = Object.keys({ ...objectAt(before), ...objectAt(after) }).flatMap((name) =>
      differences(valueAt(before, [name]), valueAt(after, [name]), [...path, name]),
    )
    return inner.length > 0 ? inner : whole
  }
  const lists = [before ?? [], after ?? []].map((list) =>
    Array.isArray(list) && list.every(isObject)
      ? (byIdentity(list) ?? new Map(list.map((entry, at) => [String(at + 1), entry])))
      : undefined,
  )
  const [old, now] = lists
  if (!old || !now) return whole
  const order = isReordered(old, now) ? [{ path: pathText(path), before: [...old.keys()], after: [...now.keys()] }] : []
  return [...order, ...differences(Object.fromEntries(old), Object.fromEntries(now), path)]
}

function panelParts(draft: DashboardDraft): [string, Part][] {
  const places = new Map<string, { place: string; rules: JsonObject }>()
  for (const { layout, steps } of gridsIn(draft.layout)) {
    const items = new Map(childrenOf(layout).map((item) => [nameOf(item), item]))
    for (const { name, x, y, w, h } of boxesOf(layout)) {
      const { x: _x, y: _y, width: _width, height: _height, element: _element, ...rules } = objectAt(items.get(name), 'spec')
      places.set(name, { place: t('edit.placeOf', sectionPathTitle(draft, steps), x + 1, y + 1, w, h), rules })
    }
  }
  return Object.entries(draft.elements).map(([name, element]) => [
    `panel ${name}`,
    {
      noun: msg('edit.panel'),
      title: panelTitle(draft, name),
      content: { ...objectAt(element), ...places.get(name)?.rules },
      place: places.get(name)?.place ?? '',
    },
  ])
}

/** Returns the layout with its content replaced by the names of its sections. */
const outline = (layout: JsonObject): JsonObject =>
  withValue(
    layout,
    childSteps(layout),
    isGrid(layout)
      ? undefined
      : childrenOf(layout)
          .map((section) => textAt(section, 'spec.title'))
          .filter(Boolean),
  )

function sectionParts(draft: DashboardDraft): [string, Part][] {
  return layoutsIn(draft.layout)
    .slice(1)
    .flatMap(({ layout, steps }): [string, Part][] => {
      const [spec, title] = [objectAt(draft, steps.slice(0, -1)), sectionPathTitle(draft, steps)]
      if (!draft.isV2 && spec['hideHeader']) return []
      const noun = steps.at(-4) === 'tabs' ? msg('edit.tab') : msg('edit.row')
      return [[`${noun} ${textAt(spec, 'id') || title}`, { noun, title, content: { ...spec, layout: outline(layout) } }]]
    })
}

function partsOf(json: JsonObject): Map<string, Part> {
  const draft = withoutGridPos(toDraft(json))
  const parts = [...panelParts(draft), ...sectionParts(draft)]
  let left = draft
  for (const [noun, listing] of [
    [msg('edit.variable'), variableListing(draft)],
    [msg('edit.annotation'), annotationListing(draft)],
    [msg('edit.link'), linkListing],
  ] as const) {
    const entries = entriesOf(draft, listing)
    for (const content of entries) parts.push([`${noun} ${identityOf(content)}`, { noun, title: identityOf(content), content }])
    left = withValue(left, listing.steps, entries.map(identityOf))
  }
  const named = new Map<string, Part>([
    ['', { noun: msg('edit.settings'), title: '', content: { ...left.rest, layout: outline(draft.layout) } }],
  ])
  const counts = new Map<string, number>()
  for (const [key, part] of parts) {
    counts.set(key, (counts.get(key) ?? 0) + 1)
    named.set(`${key} ${counts.get(key)}`, part)
  }
  return named
}

export function changesBetween(before: JsonObject, after: JsonObject): Change[] {
  const [old, now] = [partsOf(before), partsOf(after)]
  return [...new Map([...old, ...now])].flatMap(([key, { noun, title }]): Change[] => {
    const [was, is] = [old.get(key), now.get(key)]
    const inner = differences(was?.content, is?.content)
    if (!was || !is) return [{ noun, title, verb: is ? 'added' : 'removed', differences: inner }]
    const all = [...inner, ...differences(was.place, is.place, [t('edit.place')])]
    return all.length > 0 ? [{ noun, title, verb: inner.length > 0 ? 'changed' : 'moved', differences: all }] : []
  })
}
