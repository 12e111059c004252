// A clone of a repeated panel or row is identified by its values. Its `repeatIndex` holds only within one response.
import type { Placed } from '../api/panelview'
import { createCell, keyOf, type PanelCell } from './cell'

const hasValues = (layout: Placed[]): boolean => layout.some((placed) => placed.repeatValues)

function identitiesOf(layout: Placed[], byValues: boolean): string[] {
  const byKey = new Map<string, string>()
  const counts = new Map<string, number>()
  return layout.map(({ id, repeatIndex, repeatValues, title, row }) => {
    const outer = row && byKey.get(keyOf(row.id, row.repeatIndex))
    const label = repeatIndex === undefined ? '' : byValues ? JSON.stringify(repeatValues) : `${JSON.stringify(title)}${outer}`
    const name = `${id} ${label}`
    const count = counts.get(name) ?? 0
    counts.set(name, count + 1)
    byKey.set(keyOf(id, repeatIndex), `${count} ${name}`)
    return `${count} ${name}`
  })
}

/** For each place in `layout`, the cell that shows it, if any. Visitors have no values, so their titles decide. */
export function matchCells(cells: PanelCell[], layout: Placed[]): (PanelCell | undefined)[] {
  const shown = cells.map((cell) => cell.placed.peek())
  const byValues = hasValues(shown) && hasValues(layout)
  const known = new Map(identitiesOf(shown, byValues).map((identity, index) => [identity, cells[index]]))
  return identitiesOf(layout, byValues).map((identity) => known.get(identity))
}

/** Moves `cells` to their places in `layout`, and creates the missing ones. */
export function placeCells(cells: PanelCell[], layout: Placed[]): PanelCell[] {
  const matched = matchCells(cells, layout)
  return layout.map((placed, index) => {
    const cell = matched[index] ?? createCell(placed)
    cell.placed.value = placed
    return cell
  })
}

/** Whether a repeat that has values in `shown` has none in `layout`. */
export function losesRepeat(shown: Placed[], layout: Placed[]): boolean {
  const depths = new Map(shown.map(({ id, repeatValues }) => [id, repeatValues?.length ?? 0]))
  return layout.some(({ id, repeatValues }) => (repeatValues?.length ?? 0) < (depths.get(id) ?? 0))
}

/** How a URL names the panel: `7`, or `web-2$panel-7` for a clone. */
export function referenceOf(cell: PanelCell): string {
  const { id, repeatValues } = cell.placed.peek()
  return repeatValues ? [...repeatValues, `panel-${id}`].join('$') : cell.key
}

/** Also accepts `7-2` and `7-clone-2` for the third clone, and `7` for the first. */
export function findCell(cells: PanelCell[], reference: string): PanelCell | undefined {
  const key = reference.replace(/^panel-/, '').replace('-clone-', '-')
  return cells.find((cell) => referenceOf(cell) === reference || cell.key === key || cell.key === `${key}-0`)
}
