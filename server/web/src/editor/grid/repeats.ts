// The displayed layout of a grid: each repeated panel with its copies, and the other panels moved down to make room.
import { COLUMNS, type Box, type NamedBox } from '../document/boxes'
import { boxesOf, childrenOf, kindOf, nameOf, withChildren } from '../document/layout'
import type { JsonObject } from '../json'

/** The columns that the server assigned to each copy of a panel. Undefined for a copy that uses the panel's own columns. */
export type Copies = (name: string) => (Pick<Box, 'x' | 'w'> | undefined)[]
/** `copy` is 0 for the original panel. `savedY` is the saved row of a panel dropped at the top of this box. */
export type ShownBox = NamedBox & { copy: number; savedY: number }

function inAutoGrid(grid: JsonObject, copies: Copies): ShownBox[] {
  const saved = new Map(boxesOf(grid).map((box) => [box.name, box.y]))
  const all = childrenOf(grid).flatMap((item) => copies(nameOf(item)).map((_, copy) => ({ item, copy })))
  const boxes = boxesOf(
    withChildren(
      grid,
      all.map(({ item }) => item),
    ),
  )
  return boxes.map((box, at) => ({ ...box, copy: all[at]?.copy ?? 0, savedY: saved.get(box.name) ?? 0 }))
}

export function shownBoxes(grid: JsonObject, copies: Copies): ShownBox[] {
  if (kindOf(grid) === 'AutoGridLayout') return inAutoGrid(grid, copies)
  const used = Array.from({ length: COLUMNS }, () => 0)
  return boxesOf(grid).flatMap((box) => {
    const places = copies(box.name).map((place) => ({ ...box, ...place }))
    const [left, right] = [places[0]?.x ?? 0, Math.max(...places.map(({ x, w }) => x + w))]
    const top = Math.max(...used.slice(left, right))
    let line = -1
    return places.map((place, copy) => {
      if (place.x === left) line += 1
      const y = top + line * box.h
      used.fill(y + box.h, place.x, place.x + place.w)
      return { ...place, y, copy, savedY: box.y + (line > 0 ? box.h : 0) }
    })
  })
}

/** Converts the displayed row `y` of a dragged panel to a saved row. A panel at its displayed position keeps its saved row. */
export function savedRow(boxes: ShownBox[], draggedName: string, y: number): number {
  const above = boxes.filter((box) => box.y <= y)
  const top = above.reduce((lowest, box) => Math.max(lowest, box.y), 0)
  const nearest = above.find((box) => box.y === top && box.name === draggedName) ?? above.findLast((box) => box.y === top)
  return nearest ? nearest.savedY + y - nearest.y : y
}
