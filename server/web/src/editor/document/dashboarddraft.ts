// A dashboard of either form, taken apart in the same way: its panels by name, where they stand, and all else.
import { isObject, objectAt, objectsAt, textAt, valueAt, withValue, type JsonObject } from '../json'
import { allPanels, elementName, isRow, panelsOf, rowsOf } from './classicrows'
import { childrenOf, childSteps, gridsIn, nameOf, numberAt, type Steps } from './layout'
import { annotationLens, panelLens, plainLens, settingsLens, variableLens, type Lens } from './lenses'
import { patched } from './merge'

export type Board = { isV2: boolean; elements: JsonObject; layout: JsonObject; rest: JsonObject }

export const isV2 = (json: JsonObject): boolean => isObject(json['elements']) || valueAt(json, 'layout.kind') !== undefined

export function boardOf(json: JsonObject): Board {
  if (isV2(json)) {
    const { elements, layout, ...rest } = json
    return { isV2: true, elements: objectAt(elements), layout: objectAt(layout), rest }
  }
  const elements = Object.fromEntries(
    allPanels(json)
      .filter((panel) => !isRow(panel))
      .map((panel) => [elementName(panel), panel]),
  )
  return { isV2: false, elements, layout: rowsOf(json), rest: withValue(json, 'panels', undefined) }
}

/** `before` is the dashboard that the board was made of: it has what else its rows say. */
export function jsonOf(board: Board, before: JsonObject): JsonObject {
  const { rest, elements, layout } = board
  if (board.isV2) return { ...rest, elements, layout }
  const panels = panelsOf(layout, elements, before)
  return panels.length > 0 || before['panels'] ? { ...rest, panels } : rest
}

const lensOf = (board: Board, lens: Lens): Lens => (board.isV2 ? lens : plainLens)

export const settingsOf = (board: Board): JsonObject => lensOf(board, settingsLens).read(board.rest)
export const withSettings = (board: Board, settings: JsonObject): Board => ({
  ...board,
  rest: lensOf(board, settingsLens).write(settings, board.rest),
})

/** A list of the board, and how its entries read in the classic notation. */
export type Listing = { steps: Steps; lens: Lens }
export const variableListing = (board: Board, section: Steps = ['rest']): Listing => ({
  steps: board.isV2 ? [...section, 'variables'] : ['rest', 'templating', 'list'],
  lens: lensOf(board, variableLens),
})
export const annotationListing = (board: Board): Listing => ({
  steps: ['rest', 'annotations', ...(board.isV2 ? [] : ['list'])],
  lens: lensOf(board, annotationLens),
})
export const linkListing: Listing = { steps: ['rest', 'links'], lens: plainLens }
export const entriesOf = (board: Board, { steps, lens }: Listing): JsonObject[] => objectsAt(board, steps).map(lens.read)

/** Steps to the `spec` of each section on the way to a place, the outermost first. */
export const sectionsAround = (steps: Steps): Steps[] =>
  steps.flatMap((step, at) => ((step === 'rows' || step === 'tabs') && at + 2 < steps.length ? [steps.slice(0, at + 3)] : []))

/** The variables that hold at a place; a section's hides one of the same name. */
export function variablesAt(board: Board, steps: Steps): JsonObject[] {
  const all = [undefined, ...(board.isV2 ? sectionsAround(steps) : [])].flatMap((section) =>
    entriesOf(board, variableListing(board, section)),
  )
  return [...new Map(all.map((variable) => [variable['name'], variable])).values()]
}

export type Place = { gridSteps: Steps; grid: JsonObject; itemSteps: Steps; item: JsonObject }

export function placeOf(board: Board, name: string): Place | undefined {
  for (const { layout: grid, steps } of gridsIn(board.layout))
    for (const [at, item] of childrenOf(grid).entries())
      if (nameOf(item) === name) return { gridSteps: steps, grid, itemSteps: [...steps, ...childSteps(grid), at], item }
  return undefined
}

/** Id and title stand at the same place in each kind of element. */
export const headSteps = (board: Board, name: string): Steps => ['elements', name, ...(board.isV2 ? ['spec'] : [])]
export const headOf = (board: Board, name: string): JsonObject => objectAt(board, headSteps(board, name))
export const idOf = (board: Board, name: string): number => numberAt(headOf(board, name), 'id', 0)

export function nextId(board: Board): number {
  const ofPanels = Object.keys(board.elements).flatMap((name) => [idOf(board, name), Number(/^panel-(\d{1,15})$/.exec(name)?.[1] ?? 0)])
  return (
    [...ofPanels, ...childrenOf(board.layout).map((row) => numberAt(row, 'spec.id', 0))].reduce((most, id) => Math.max(most, id), 0) + 1
  )
}

export const contentOf = (board: Board, name: string): JsonObject => lensOf(board, panelLens).read(objectAt(board.elements, [name]))

/** A classic panel, with the repeat that v2 keeps in the layout. */
export function panelOf(board: Board, name: string): JsonObject {
  const { value, direction, maxPerRow } = objectAt(placeOf(board, name)?.item, 'spec.repeat')
  return value ? { ...contentOf(board, name), repeat: value, repeatDirection: direction, maxPerRow } : contentOf(board, name)
}

function repeatOf(panel: JsonObject, item: JsonObject): JsonObject {
  const shape = item['kind'] === 'AutoGridLayoutItem' ? {} : { direction: panel['repeatDirection'], maxPerRow: panel['maxPerRow'] }
  return textAt(panel, 'repeat') ? { repeat: { mode: 'variable', value: panel['repeat'], ...shape } } : {}
}

export function withPanel(board: Board, name: string, panel: JsonObject): Board {
  if (!board.isV2) return withValue(board, ['elements', name], panel)
  const [stored, place] = [valueAt(board.elements, [name]), placeOf(board, name)]
  const next = withValue(
    board,
    ['elements', name],
    panelLens.write(withValue(panel, 'repeat', undefined), isObject(stored) ? stored : undefined),
  )
  if (!place) return next
  const { item, itemSteps } = place
  return withValue(
    next,
    [...itemSteps, 'spec'],
    patched(objectAt(item, 'spec'), repeatOf(panelOf(board, name), item), repeatOf(panel, item)),
  )
}
