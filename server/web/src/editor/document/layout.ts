// Layouts in the v2 format. Grids and auto grids contain items. Rows and tabs contain sections, each with its own layout.
import { objectAt, objectsAt, textAt, valueAt, withValue, type Json, type JsonObject } from '../json'
import { bottomOf, clamp, COLUMNS, compactBoxes, findFreePosition, MAX_HEIGHT, withBox, type Box, type NamedBox } from './boxes'

export type Steps = (string | number)[]
export type LayoutKind = 'GridLayout' | 'AutoGridLayout' | 'RowsLayout' | 'TabsLayout'
export type SectionKind = 'RowsLayout' | 'TabsLayout'

/** The distance between two grid rows, in px. */
export const ROW_STEP = 38
const LISTS = { GridLayout: 'items', AutoGridLayout: 'items', RowsLayout: 'rows', TabsLayout: 'tabs' }
const AUTO_HEIGHTS: Record<string, number> = { short: 5, standard: 9, tall: 14 }

export function numberAt(root: Json | undefined, path: string, fallback: number): number {
  const value = valueAt(root, path)
  return typeof value === 'number' ? value : fallback
}

export const isLayoutKind = (kind: string): kind is LayoutKind => Object.hasOwn(LISTS, kind)
export function kindOf(layout: JsonObject): LayoutKind {
  const kind = textAt(layout, 'kind')
  return isLayoutKind(kind) ? kind : 'GridLayout'
}
export const isGrid = (layout: JsonObject): boolean => LISTS[kindOf(layout)] === 'items'
export const childSteps = (layout: JsonObject): Steps => ['spec', LISTS[kindOf(layout)]]
export const childrenOf = (layout: JsonObject): JsonObject[] => objectsAt(layout, childSteps(layout))
export const withChildren = (layout: JsonObject, children: JsonObject[]): JsonObject =>
  withValue<JsonObject>({ kind: kindOf(layout), ...layout }, childSteps(layout), children)
export const nameOf = (item: JsonObject): string => textAt(item, 'spec.element.name')

export const newLayout = (kind: LayoutKind, children: JsonObject[] = []): JsonObject =>
  withChildren(
    { kind, spec: kind === 'AutoGridLayout' ? { maxColumnCount: 3, columnWidthMode: 'standard', rowHeightMode: 'standard' } : {} },
    children,
  )
export const newSection = (kind: SectionKind, spec: JsonObject): JsonObject => ({
  kind: kind === 'RowsLayout' ? 'RowsLayoutRow' : 'TabsLayoutTab',
  spec,
})
export const newItem = (name: string): JsonObject => ({ spec: { element: { kind: 'ElementReference', name } } })

export const savedBox = (item: JsonObject): Box => ({
  x: numberAt(item, 'spec.x', 0),
  y: numberAt(item, 'spec.y', 0),
  w: numberAt(item, 'spec.width', 12),
  h: numberAt(item, 'spec.height', 8),
})

export function gridItem(item: JsonObject, { x, y, w, h }: Box): JsonObject {
  const kept = item['kind'] === 'AutoGridLayoutItem' ? withValue(item, 'spec.conditionalRendering', undefined) : item
  return { ...item, kind: 'GridLayoutItem', spec: { ...objectAt(kept, 'spec'), x, y, width: w, height: h } }
}

const autoItem = (item: JsonObject): JsonObject =>
  ['x', 'y', 'width', 'height', 'repeat.direction', 'repeat.maxPerRow'].reduce<JsonObject>(
    (left, field) => withValue(left, `spec.${field}`, undefined),
    { ...item, kind: 'AutoGridLayoutItem' },
  )

function autoCells(grid: JsonObject): { columns: number; h: number } {
  const mode = textAt(grid, 'spec.rowHeightMode')
  const h = mode === 'custom' ? Math.ceil(numberAt(grid, 'spec.rowHeight', 320) / ROW_STEP) : (AUTO_HEIGHTS[mode] ?? 9)
  return { columns: clamp(numberAt(grid, 'spec.maxColumnCount', 3), 1, COLUMNS), h: clamp(h, 1, MAX_HEIGHT) }
}

/** The displayed positions of a grid's items, in reading order. */
export function boxesOf(grid: JsonObject): NamedBox[] {
  if (kindOf(grid) === 'GridLayout') return compactBoxes(childrenOf(grid).map((item) => ({ name: nameOf(item), ...savedBox(item) })))
  const { columns, h } = autoCells(grid)
  const edge = (column: number): number => Math.floor((COLUMNS * column) / columns)
  return childrenOf(grid).map((item, at) => {
    const x = edge(at % columns)
    return { name: nameOf(item), x, y: Math.floor(at / columns) * h, w: edge((at % columns) + 1) - x, h }
  })
}

function withItemPositions(items: JsonObject[], boxes: NamedBox[]): JsonObject[] {
  const named = new Map(items.map((item) => [nameOf(item), item]))
  return boxes.map((box) => gridItem(named.get(box.name) ?? {}, box))
}

/** Places a new or existing item in the grid, as close to `box` as possible. */
export function withItem(grid: JsonObject, item: JsonObject, box: Box): JsonObject {
  const name = nameOf(item)
  const others = childrenOf(grid).filter((other) => nameOf(other) !== name)
  if (kindOf(grid) === 'GridLayout')
    return withChildren(grid, withItemPositions([...others, item], withBox(boxesOf(grid), { ...box, name })))
  const { columns, h } = autoCells(grid)
  const at = Math.max(0, Math.round(box.y / h)) * columns + clamp((box.x * columns) / COLUMNS, 0, columns - 1)
  return withChildren(grid, others.toSpliced(at, 0, autoItem(item)))
}

/** Adds an item without moving other items. */
export function appendToGrid(grid: JsonObject, item: JsonObject, size: Pick<Box, 'w' | 'h'>): JsonObject {
  const items = childrenOf(grid)
  return withChildren(grid, [
    ...items,
    kindOf(grid) === 'GridLayout' ? gridItem(item, findFreePosition(items.map(savedBox), size)) : autoItem(item),
  ])
}

/** Stores the displayed position in each item. */
export const withDisplayedPositions = (grid: JsonObject): JsonObject =>
  kindOf(grid) === 'GridLayout' ? withChildren(grid, withItemPositions(childrenOf(grid), boxesOf(grid))) : grid
export const withoutItem = (grid: JsonObject, name: string): JsonObject =>
  withDisplayedPositions(
    withChildren(
      grid,
      childrenOf(grid).filter((item) => nameOf(item) !== name),
    ),
  )

/** Returns the layout and all nested layouts, each with its path. */
export function layoutsIn(layout: JsonObject, steps: Steps = ['layout']): { layout: JsonObject; steps: Steps }[] {
  const sections = isGrid(layout) ? [] : childrenOf(layout)
  return [
    { layout, steps },
    ...sections.flatMap((section, at) =>
      layoutsIn(objectAt(section, 'spec.layout'), [...steps, ...childSteps(layout), at, 'spec', 'layout']),
    ),
  ]
}
export const gridsIn = (layout: JsonObject, steps?: Steps): ReturnType<typeof layoutsIn> =>
  layoutsIn(layout, steps).filter((one) => isGrid(one.layout))
export const itemsIn = (layout: JsonObject): JsonObject[] => gridsIn(layout).flatMap((grid) => childrenOf(grid.layout))

/** Applies `change` to the layout and all nested layouts, innermost first. */
export function mapLayouts(layout: JsonObject, change: (layout: JsonObject) => JsonObject): JsonObject {
  if (isGrid(layout)) return change(layout)
  return change(
    withChildren(
      layout,
      childrenOf(layout).map((section) => withValue(section, 'spec.layout', mapLayouts(objectAt(section, 'spec.layout'), change))),
    ),
  )
}

/** Combines all items into one grid, with the sections stacked vertically. */
export function flattenLayouts(layouts: JsonObject[], kind: LayoutKind): JsonObject {
  const grids = layouts.flatMap((layout) => gridsIn(layout)).map((grid) => grid.layout)
  if (kind === 'AutoGridLayout') return newLayout(kind, grids.flatMap((grid) => childrenOf(withDisplayedPositions(grid))).map(autoItem))
  let top = 0
  return newLayout(
    kind,
    grids.flatMap((grid) => {
      const boxes = boxesOf(grid).map((box) => ({ ...box, y: box.y + top }))
      top = Math.max(top, bottomOf(boxes))
      return withItemPositions(childrenOf(grid), boxes)
    }),
  )
}

/** Converts a layout to another kind. `title` is used for a section that has no title. */
export function convertLayout(layout: JsonObject, kind: LayoutKind, title: string): JsonObject {
  if (kind === kindOf(layout)) return layout
  if (kind === 'GridLayout' || kind === 'AutoGridLayout') return flattenLayouts([layout], kind)
  const specs: JsonObject[] = isGrid(layout) ? [{ layout }] : childrenOf(layout).map((section) => objectAt(section, 'spec'))
  return newLayout(
    kind,
    specs.map(({ collapse: _collapse, hideHeader: _hidden, fillScreen: _fills, ...spec }) =>
      newSection(kind, { ...spec, title: textAt(spec, 'title') || title }),
    ),
  )
}
