// Merges concurrent changes by two users into one dashboard. All three inputs use the same schema.
import { isDeepEqual, objectAt, valueAt, withValue, type JsonObject } from '../json'
import { appendItem, withElementCopy } from './arranging'
import { toDraft, idOf, toDashboardJson, nextId, type DashboardDraft } from './dashboarddraft'
import { elementName } from './classicrows'
import { childrenOf, gridsIn, isGrid, mapLayouts, nameOf, numberAt, savedBox, withDisplayedPositions, withChildren } from './layout'
import { mergeJson, type ConflictResolver } from './merge'
import { sectionPathTitle } from './names'
import { withReferencesRenumbered } from './references'
import { followVariables } from './variablechanges'

/** A classic panel duplicates its position in `gridPos`. Only the layout's position is merged. */
export const withoutGridPos = (draft: DashboardDraft): DashboardDraft => ({
  ...draft,
  elements: Object.fromEntries(
    Object.entries(draft.elements).map(([name, panel]) => [name, withValue(objectAt(panel), 'gridPos', undefined)]),
  ),
})

const rowIds = (draft: DashboardDraft): number[] =>
  childrenOf(draft.layout)
    .map((row) => numberAt(row, 'spec.id', 0))
    .filter(Boolean)
const idsOf = (draft: DashboardDraft): number[] => [...Object.keys(draft.elements).map((name) => idOf(draft, name)), ...rowIds(draft)]

/** Both sides gave their new panels the next free id. Local panels get later ids, unless both sides added the same panel. */
function renumberNewPanels(base: DashboardDraft, mine: DashboardDraft, theirs: DashboardDraft): DashboardDraft {
  const old = new Set(idsOf(base))
  const taken = new Set(idsOf(theirs).filter((id) => !old.has(id)))
  const names = new Map<string, string>()
  let [next, id] = [mine, Math.max(nextId(mine), nextId(theirs))]
  for (const name of Object.keys(mine.elements)) {
    if (!taken.has(idOf(mine, name)) || isDeepEqual(mine.elements[name], theirs.elements[name])) continue
    next = withValue(withElementCopy(withReferencesRenumbered(next, name, id), name, id), ['elements', name], undefined)
    names.set(name, elementName({ id: id++ }))
  }
  const renamed = (child: JsonObject): JsonObject => {
    if (names.has(nameOf(child))) return withValue(child, 'spec.element.name', names.get(nameOf(child)))
    const clashes = taken.has(numberAt(child, 'spec.id', -1)) && !childrenOf(theirs.layout).some((row) => isDeepEqual(row, child))
    return clashes ? withValue(child, 'spec.id', id++) : child
  }
  return taken.size === 0
    ? mine
    : { ...next, layout: mapLayouts(mine.layout, (layout) => withChildren(layout, childrenOf(layout).map(renamed))) }
}

/** Ensures that each remaining panel appears exactly once and that no panels overlap. */
function repairLayout(draft: DashboardDraft, sides: DashboardDraft[]): DashboardDraft {
  const seen = new Set<string>()
  const isFirstSeen = (item: JsonObject): boolean =>
    nameOf(item) in draft.elements && !seen.has(nameOf(item)) && Boolean(seen.add(nameOf(item)))
  const untouched = new Set(sides.flatMap((side) => gridsIn(side.layout).map((grid) => grid.layout)))
  const layout = mapLayouts(draft.layout, (inner) => {
    if (!isGrid(inner)) return inner
    const items = childrenOf(inner).filter(isFirstSeen)
    return untouched.has(inner) && items.length === childrenOf(inner).length ? inner : withDisplayedPositions(withChildren(inner, items))
  })
  let next = { ...draft, layout }
  for (const side of sides)
    for (const { layout: grid, steps } of gridsIn(side.layout))
      for (const item of childrenOf(grid).filter(isFirstSeen)) {
        const home = gridsIn(layout).find((other) => sectionPathTitle(draft, other.steps) === sectionPathTitle(side, steps))
        next = appendItem(next, home?.steps ?? ['layout'], item, savedBox(item))
      }
  return next
}

export function rebaseDashboard(base: JsonObject, mine: JsonObject, theirs: JsonObject, decide: ConflictResolver): JsonObject {
  const stored = toDraft(theirs)
  const sides = { old: withoutGridPos(toDraft(base)), mine: withoutGridPos(toDraft(mine)), theirs: withoutGridPos(stored) }
  const { old, mine: followed, theirs: their } = followVariables(followVariables(sides, 'theirs', decide), 'mine', decide)
  const my = renumberNewPanels(old, followed, their)
  const both = mergeJson(old, my, their, (conflict) => {
    // Vertical positions change as a side effect of other moves, so they are not reported as conflicts.
    if (conflict.path[0] === 'layout' && conflict.path.at(-1) === 'y') return conflict.mine
    if (conflict.path[0] === 'layout' && conflict.path.at(-2) === 'items') return undefined
    return decide(conflict)
  }) as DashboardDraft
  const elements = Object.entries(both.elements).map(([name, panel]) => [
    name,
    withValue(objectAt(panel), 'gridPos', valueAt(stored.elements, [name, 'gridPos'])),
  ])
  return toDashboardJson(repairLayout({ ...both, elements: Object.fromEntries(elements) }, [my, their]), theirs)
}
