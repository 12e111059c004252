// Panels and sections come, go and change places. Each function gives a new board.
import { moved, objectAt, objectsAt, valueAt, withValue, type JsonObject } from '../json'
import { headSteps, nextId, placeOf, withPanel, type Board } from './board'
import { freePlace, withinGrid, type Box } from './boxes'
import { elementName, gridPosOf } from './classicrows'
import {
  appended,
  boxesOf,
  childrenOf,
  flattened,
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

export const withLayout = (board: Board, steps: Steps, change: (layout: JsonObject) => JsonObject): Board =>
  withValue(board, steps, change(objectAt(board, steps)))
export const nextName = (board: Board): string => elementName({ id: nextId(board) })
export const boxOf = (board: Board, name: string): Box =>
  boxesOf(placeOf(board, name)?.grid ?? {}).find((box) => box.name === name) ?? savedBox({})

/** Into the first grid of a layout; rows or tabs without a section become a grid. */
export function appendItem(board: Board, steps: Steps, item: JsonObject, size: Box): Board {
  const [grid = { steps, layout: newLayout('GridLayout') }] = gridsIn(objectAt(board, steps), steps)
  return withValue(board, grid.steps, appended(grid.layout, item, size))
}

/** The panel gets the name that `nextName` gave before. */
export function addPanel(board: Board, steps: Steps, panel: JsonObject): Board {
  const name = nextName(board)
  return withPanel(appendItem(board, steps, newItem(name), withinGrid(gridPosOf(panel))), name, { ...panel, id: nextId(board) })
}

function unplaced(board: Board, name: string): Board {
  const place = placeOf(board, name)
  return place ? withValue(board, place.gridSteps, withoutItem(place.grid, name)) : board
}

/** Drops those of the named panels that stand nowhere. */
function swept(board: Board, names: string[]): Board {
  const gone = new Set(names)
  for (const item of itemsIn(board.layout)) gone.delete(nameOf(item))
  return { ...board, elements: Object.fromEntries(Object.entries(board.elements).filter(([name]) => !gone.has(name))) }
}

export const removePanel = (board: Board, name: string): Board => swept(unplaced(board, name), [name])

/** To a place in a grid; without one, to the end of a layout. */
export function movePanel(board: Board, name: string, steps: Steps, box?: Box): Board {
  const place = placeOf(board, name)
  if (!place) return board
  if (!box) return appendItem(unplaced(board, name), steps, place.item, boxOf(board, name))
  return withLayout(objectAt(board, steps) === place.grid ? board : unplaced(board, name), steps, (grid) => withItem(grid, place.item, box))
}

export function withElementCopy(board: Board, name: string, id: number): Board {
  const copy = elementName({ id })
  return withValue(withValue(board, ['elements', copy], objectAt(board.elements, [name])), [...headSteps(board, copy), 'id'], id)
}

export function duplicatePanel(board: Board, name: string): Board {
  const [place, own] = [placeOf(board, name), boxOf(board, name)]
  if (!place) return board
  const free = freePlace(boxesOf(place.grid), own, own)
  const grid = withItem(
    place.grid,
    withValue(place.item, 'spec.element.name', nextName(board)),
    free.y === own.y ? free : { ...own, y: own.y + own.h },
  )
  return withValue(withElementCopy(board, name, nextId(board)), place.gridSteps, grid)
}

/** What a layout of another kind held becomes its first section: a row without a header, or a tab. */
export function addSection(board: Board, steps: Steps, kind: SectionKind, titleOf: (count: number) => string): Board {
  return withLayout(board, steps, (layout) => {
    const first = newSection(kind, { ...(kind === 'RowsLayout' ? { title: '', hideHeader: true } : { title: titleOf(1) }), layout })
    const outer = kindOf(layout) === kind ? layout : newLayout(kind, childrenOf(layout).length > 0 ? [first] : [])
    const title = titleOf(childrenOf(outer).filter((section) => !valueAt(section, 'spec.hideHeader')).length + 1)
    const inner = withChildren(board.isV2 ? objectAt(board.rest, 'preferences.layout') : {}, [])
    return withChildren(outer, [
      ...childrenOf(outer),
      newSection(kind, { ...(board.isV2 ? {} : { id: nextId(board) }), title, layout: inner }),
    ])
  })
}

export const moveSection = (board: Board, steps: Steps, from: number, to: number): Board =>
  withLayout(board, steps, (layout) => withChildren(layout, moved(childrenOf(layout), from, to)))

const withSections = (board: Board, steps: Steps, sections: JsonObject[]): Board =>
  withLayout(board, steps, (layout) => (sections.length > 0 ? withChildren(layout, sections) : newLayout('GridLayout')))

export function removeSection(board: Board, steps: Steps, at: number): Board {
  const sections = childrenOf(objectAt(board, steps))
  return swept(withSections(board, steps, sections.toSpliced(at, 1)), itemsIn(objectAt(sections[at], 'spec.layout')).map(nameOf))
}

/** Removes a section; its panels and variables go to its neighbour, or to what holds it. */
export function dissolveSection(board: Board, steps: Steps, at: number): Board {
  const sections = childrenOf(objectAt(board, steps))
  const [own, left] = [objectAt(sections[at], 'spec'), sections.toSpliced(at, 1)]
  const inherit = (heir: JsonObject): JsonObject => {
    const known = objectsAt(heir, 'variables')
    const more = objectsAt(own, 'variables').filter(
      (one) => !known.some((other) => valueAt(other, 'spec.name') === valueAt(one, 'spec.name')),
    )
    return more.length > 0 ? { ...heir, variables: [...known, ...more] } : heir
  }
  if (left.length === 0)
    return withLayout(withValue(board, steps, objectAt(own, 'layout')), steps.length > 1 ? steps.slice(0, -1) : ['rest'], inherit)
  const heirAt = Math.max(0, at - 1)
  const heir = inherit(objectAt(left[heirAt], 'spec'))
  const grid = gridsIn(objectAt(heir, 'layout')).at(-1) ?? { steps: ['layout'], layout: {} }
  const joined = withChildren(grid.layout, childrenOf(flattened([grid.layout, objectAt(own, 'layout')], kindOf(grid.layout))))
  return withSections(board, steps, withValue(left, [heirAt, 'spec'], withValue(heir, grid.steps, joined)))
}

/** A layout with copies in place of some of its panels, and the board that has them. */
function withCopies(board: Board, original: JsonObject, isCopied: (name: string) => boolean): [Board, JsonObject] {
  let [next, id] = [board, nextId(board)]
  const copyOf = (item: JsonObject): JsonObject => {
    if (!isCopied(nameOf(item))) return item
    next = withElementCopy(next, nameOf(item), id)
    return withValue(item, 'spec.element.name', elementName({ id: id++ }))
  }
  const layout = mapLayouts(original, (inner) => (isGrid(inner) ? withChildren(inner, childrenOf(inner).map(copyOf)) : inner))
  return [next, layout]
}

/** Schema v2 lets a panel stand in several places; each further place gets a copy. The very same board if there is none. */
export function placedOnce(board: Board): Board {
  const seen = new Set<string>()
  const [next, layout] = withCopies(board, board.layout, (name) => name in board.elements && (seen.has(name) || !seen.add(name)))
  return next === board ? board : { ...next, layout }
}

export function duplicateSection(board: Board, steps: Steps, at: number, title: string): Board {
  const sections = childrenOf(objectAt(board, steps))
  const spec = objectAt(sections[at], 'spec')
  const [next, layout] = withCopies(board, objectAt(spec, 'layout'), () => true)
  const id = nextId(next)
  return withSections(
    next,
    steps,
    sections.toSpliced(at + 1, 0, { ...sections[at], spec: { ...spec, ...(board.isV2 ? {} : { id }), title, layout } }),
  )
}
