import type { Tooltip } from '../api/panelview'
import type { Tip, TipRow } from './environment'
import { chooseTipRows } from './tiprows'

type Shape = Pick<TipRow, 'name' | 'text' | 'colour'> & { value: number; nearest: boolean }

/** The tooltip of bars or slices, or null if the options leave nothing to show. */
export function shapeTip(event: PointerEvent, head: Pick<Tip, 'key' | 'title'>, shapes: Shape[], options?: Tooltip): Tip | null {
  const { rows, total } = chooseTipRows(shapes, options)
  if (rows.length === 0) return null
  return {
    ...head,
    rows: rows.map((row) => ({ ...row, dash: null, strong: row.nearest && rows.length > 1 })),
    total: total > rows.length ? total : 0,
    x: event.clientX,
    y: event.clientY,
    pinned: false,
    links: [],
    notes: [],
  }
}
