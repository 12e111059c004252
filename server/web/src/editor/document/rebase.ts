// Two people changed one dashboard: one dashboard with the changes of both. All three have the same form.
import { isSame, objectAt, valueAt, withValue, type JsonObject } from '../json'
import { appendItem, withElementCopy } from './arranging'
import { boardOf, idOf, jsonOf, nextId, type Board } from './board'
import { elementName } from './classicrows'
import { childrenOf, gridsIn, isGrid, mapLayouts, nameOf, numberAt, savedBox, settled, withChildren } from './layout'
import { merged, type Decide } from './merge'
import { placeTitle } from './names'
import { withUsesRenumbered } from './references'

/** A classic panel has its place a second time; only the layout's counts. */
export const withoutPlaces = (board: Board): Board => ({
  ...board,
  elements: Object.fromEntries(
    Object.entries(board.elements).map(([name, panel]) => [name, withValue(objectAt(panel), 'gridPos', undefined)]),
  ),
})

const rowIds = (board: Board): number[] =>
  childrenOf(board.layout)
    .map((row) => numberAt(row, 'spec.id', 0))
    .filter(Boolean)
const idsOf = (board: Board): number[] => [...Object.keys(board.elements).map((name) => idOf(board, name)), ...rowIds(board)]

/** Both took the next free id for what they added: mine get later ones, unless both added the same. */
function renumbered(base: Board, mine: Board, theirs: Board): Board {
  const old = new Set(idsOf(base))
  const taken = new Set(idsOf(theirs).filter((id) => !old.has(id)))
  const names = new Map<string, string>()
  let [next, id] = [mine, Math.max(nextId(mine), nextId(theirs))]
  for (const name of Object.keys(mine.elements)) {
    if (!taken.has(idOf(mine, name)) || isSame(mine.elements[name], theirs.elements[name])) continue
    next = withValue(withElementCopy(withUsesRenumbered(next, name, id), name, id), ['elements', name], undefined)
    names.set(name, elementName({ id: id++ }))
  }
  const renamed = (child: JsonObject): JsonObject => {
    if (names.has(nameOf(child))) return withValue(child, 'spec.element.name', names.get(nameOf(child)))
    const clashes = taken.has(numberAt(child, 'spec.id', -1)) && !childrenOf(theirs.layout).some((row) => isSame(row, child))
    return clashes ? withValue(child, 'spec.id', id++) : child
  }
  return taken.size === 0
    ? mine
    : { ...next, layout: mapLayouts(mine.layout, (layout) => withChildren(layout, childrenOf(layout).map(renamed))) }
}

/** Each panel that is left stands once, and none on another. */
function mended(board: Board, sides: Board[]): Board {
  const seen = new Set<string>()
  const isFirstSeen = (item: JsonObject): boolean =>
    nameOf(item) in board.elements && !seen.has(nameOf(item)) && Boolean(seen.add(nameOf(item)))
  const untouched = new Set(sides.flatMap((side) => gridsIn(side.layout).map((grid) => grid.layout)))
  const layout = mapLayouts(board.layout, (inner) => {
    if (!isGrid(inner)) return inner
    const items = childrenOf(inner).filter(isFirstSeen)
    return untouched.has(inner) && items.length === childrenOf(inner).length ? inner : settled(withChildren(inner, items))
  })
  let next = { ...board, layout }
  for (const side of sides)
    for (const { layout: grid, steps } of gridsIn(side.layout))
      for (const item of childrenOf(grid).filter(isFirstSeen)) {
        const home = gridsIn(layout).find((other) => placeTitle(board, other.steps) === placeTitle(side, steps))
        next = appendItem(next, home?.steps ?? ['layout'], item, savedBox(item))
      }
  return next
}

export function rebased(base: JsonObject, mine: JsonObject, theirs: JsonObject, decide: Decide): JsonObject {
  const stored = boardOf(theirs)
  const [old, their] = [withoutPlaces(boardOf(base)), withoutPlaces(stored)]
  const my = renumbered(old, withoutPlaces(boardOf(mine)), their)
  const both = merged(old, my, their, (conflict) => {
    // Panels push each other up and down: that is nobody's wish, and nothing to ask about.
    if (conflict.path[0] === 'layout' && conflict.path.at(-1) === 'y') return conflict.mine
    if (conflict.path[0] === 'layout' && conflict.path.at(-2) === 'items') return undefined
    return decide(conflict)
  }) as Board
  const elements = Object.entries(both.elements).map(([name, panel]) => [
    name,
    withValue(objectAt(panel), 'gridPos', valueAt(stored.elements, [name, 'gridPos'])),
  ])
  return jsonOf(mended({ ...both, elements: Object.fromEntries(elements) }, [my, their]), theirs)
}
