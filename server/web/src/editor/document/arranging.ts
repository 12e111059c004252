// Adds, removes and moves panels and sections. Each function returns a new draft.
import { moveItem, objectAt, objectsAt, valueAt, withValue, type JsonObject } from '../json'
import { metadataSteps, nextId, positionOf, withPanel, type DashboardDraft } from './dashboarddraft'
import { findFreePosition, clampToGrid, type Box } from './boxes'
import { elementName, gridPosOf } from './classicrows'
import {
  appendToGrid,
  boxesOf,
  childrenOf,
  flattenLayouts,
  gridsIn,
  isGrid,
  itemsIn,
  kindOf,
  mapLayouts,
  nameOf,
  newItem,
  newLayout,
  newSection,
  savedBox,
  withChildren,
  withItem,
  withoutItem,
  type SectionKind,
  type Steps,
} from './layout'

export const withLayout = (draft: DashboardDraft, steps: Steps, change: (layout: JsonObject) => JsonObject): DashboardDraft =>
  withValue(draft, steps, change(objectAt(draft, steps)))
export const nextName = (draft: DashboardDraft): string => elementName({ id: nextId(draft) })
export const boxOf = (draft: DashboardDraft, name: string): Box =>
  boxesOf(positionOf(draft, name)?.grid ?? {}).find((box) => box.name === name) ?? savedBox({})

/** Appends to the first grid of a layout. A rows or tabs layout without sections becomes a grid. */
export function appendItem(draft: DashboardDraft, steps: Steps, item: JsonObject, size: Box): DashboardDraft {
  const [grid = { steps, layout: newLayout('GridLayout') }] = gridsIn(objectAt(draft, steps), steps)
  return withValue(draft, grid.steps, appendToGrid(grid.layout, item, size))
}

/** The panel gets the name that `nextName` returns before this call. */
export function addPanel(draft: DashboardDraft, steps: Steps, panel: JsonObject): DashboardDraft {
  const name = nextName(draft)
  return withPanel(appendItem(draft, steps, newItem(name), clampToGrid(gridPosOf(panel))), name, { ...panel, id: nextId(draft) })
}

function removeFromLayout(draft: DashboardDraft, name: string): DashboardDraft {
  const place = positionOf(draft, name)
  return place ? withValue(draft, place.gridSteps, withoutItem(place.grid, name)) : draft
}

/** Removes those of the named panels that no layout references. */
function removeUnusedPanels(draft: DashboardDraft, names: string[]): DashboardDraft {
  const gone = new Set(names)
  for (const item of itemsIn(draft.layout)) gone.delete(nameOf(item))
  return { ...draft, elements: Object.fromEntries(Object.entries(draft.elements).filter(([name]) => !gone.has(name))) }
}

export const removePanel = (draft: DashboardDraft, name: string): DashboardDraft =>
  removeUnusedPanels(removeFromLayout(draft, name), [name])

/** Moves a panel to `box` in a grid or, without `box`, to the end of a layout. */
export function movePanel(draft: DashboardDraft, name: string, steps: Steps, box?: Box): DashboardDraft {
  const place = positionOf(draft, name)
  if (!place) return draft
  if (!box) return appendItem(removeFromLayout(draft, name), steps, place.item, boxOf(draft, name))
  return withLayout(objectAt(draft, steps) === place.grid ? draft : removeFromLayout(draft, name), steps, (grid) =>
    withItem(grid, place.item, box),
  )
}

export function withElementCopy(draft: DashboardDraft, name: string, id: number): DashboardDraft {
  const copy = elementName({ id })
  return withValue(withValue(draft, ['elements', copy], objectAt(draft.elements, [name])), [...metadataSteps(draft, copy), 'id'], id)
}

export function duplicatePanel(draft: DashboardDraft, name: string): DashboardDraft {
  const [place, own] = [positionOf(draft, name), boxOf(draft, name)]
  if (!place) return draft
  const free = findFreePosition(boxesOf(place.grid), own, own)
  const grid = withItem(
    place.grid,
    withValue(place.item, 'spec.element.name', nextName(draft)),
    free.y === own.y ? free : { ...own, y: own.y + own.h },
  )
  return withValue(withElementCopy(draft, name, nextId(draft)), place.gridSteps, grid)
}

/** If the layout is of another kind, its content becomes the first section: a row without a header, or a tab. */
export function addSection(draft: DashboardDraft, steps: Steps, kind: SectionKind, titleOf: (count: number) => string): DashboardDraft {
  return withLayout(draft, steps, (layout) => {
    const first = newSection(kind, { ...(kind === 'RowsLayout' ? { title: '', hideHeader: true } : { title: titleOf(1) }), layout })
    const outer = kindOf(layout) === kind ? layout : newLayout(kind, childrenOf(layout).length > 0 ? [first] : [])
    const title = titleOf(childrenOf(outer).filter((section) => !valueAt(section, 'spec.hideHeader')).length + 1)
    const inner = withChildren(draft.isV2 ? objectAt(draft.rest, 'preferences.layout') : {}, [])
    return withChildren(outer, [
      ...childrenOf(outer),
      newSection(kind, { ...(draft.isV2 ? {} : { id: nextId(draft) }), title, layout: inner }),
    ])
  })
}

export const moveSection = (draft: DashboardDraft, steps: Steps, from: number, to: number): DashboardDraft =>
  withLayout(draft, steps, (layout) => withChildren(layout, moveItem(childrenOf(layout), from, to)))

const withSections = (draft: DashboardDraft, steps: Steps, sections: JsonObject[]): DashboardDraft =>
  withLayout(draft, steps, (layout) => (sections.length > 0 ? withChildren(layout, sections) : newLayout('GridLayout')))

export function removeSection(draft: DashboardDraft, steps: Steps, at: number): DashboardDraft {
  const sections = childrenOf(objectAt(draft, steps))
  return removeUnusedPanels(
    withSections(draft, steps, sections.toSpliced(at, 1)),
    itemsIn(objectAt(sections[at], 'spec.layout')).map(nameOf),
  )
}

/** Removes a section and moves its panels and variables to the adjacent section or the parent. */
export function dissolveSection(draft: DashboardDraft, steps: Steps, at: number): DashboardDraft {
  const sections = childrenOf(objectAt(draft, steps))
  const [own, left] = [objectAt(sections[at], 'spec'), sections.toSpliced(at, 1)]
  const inherit = (recipient: JsonObject): JsonObject => {
    const known = objectsAt(recipient, 'variables')
    const more = objectsAt(own, 'variables').filter(
      (one) => !known.some((other) => valueAt(other, 'spec.name') === valueAt(one, 'spec.name')),
    )
    return more.length > 0 ? { ...recipient, variables: [...known, ...more] } : recipient
  }
  if (left.length === 0)
    return withLayout(withValue(draft, steps, objectAt(own, 'layout')), steps.length > 1 ? steps.slice(0, -1) : ['rest'], inherit)
  const recipientIndex = Math.max(0, at - 1)
  const section = inherit(objectAt(left[recipientIndex], 'spec'))
  const grid = gridsIn(objectAt(section, 'layout')).at(-1) ?? { steps: ['layout'], layout: {} }
  const joined = withChildren(grid.layout, childrenOf(flattenLayouts([grid.layout, objectAt(own, 'layout')], kindOf(grid.layout))))
  return withSections(draft, steps, withValue(left, [recipientIndex, 'spec'], withValue(section, grid.steps, joined)))
}

/** Replaces the selected panels of a layout with copies. Returns the new layout and the draft that contains the copies. */
function withCopies(draft: DashboardDraft, original: JsonObject, isCopied: (name: string) => boolean): [DashboardDraft, JsonObject] {
  let [next, id] = [draft, nextId(draft)]
  const copyOf = (item: JsonObject): JsonObject => {
    if (!isCopied(nameOf(item))) return item
    next = withElementCopy(next, nameOf(item), id)
    return withValue(item, 'spec.element.name', elementName({ id: id++ }))
  }
  const layout = mapLayouts(original, (inner) => (isGrid(inner) ? withChildren(inner, childrenOf(inner).map(copyOf)) : inner))
  return [next, layout]
}

/** Schema v2 allows a panel to appear in several positions; each additional one gets a copy. Returns the same object if there is none. */
export function copySharedPanels(draft: DashboardDraft): DashboardDraft {
  const seen = new Set<string>()
  const [next, layout] = withCopies(draft, draft.layout, (name) => name in draft.elements && (seen.has(name) || !seen.add(name)))
  return next === draft ? draft : { ...next, layout }
}

export function duplicateSection(draft: DashboardDraft, steps: Steps, at: number, title: string): DashboardDraft {
  const sections = childrenOf(objectAt(draft, steps))
  const spec = objectAt(sections[at], 'spec')
  const [next, layout] = withCopies(draft, objectAt(spec, 'layout'), () => true)
  const id = nextId(next)
  return withSections(
    next,
    steps,
    sections.toSpliced(at + 1, 0, { ...sections[at], spec: { ...spec, ...(draft.isV2 ? {} : { id }), title, layout } }),
  )
}
