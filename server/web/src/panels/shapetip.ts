import type { Tooltip } from '../api/panelview'
import type { Tip, TipRow } from './environment'
import { chooseTipRows } from './tiprows'

type Shape = Pick<TipRow, 'name' | 'text' | 'colour'> & { value: number; nearest: boolean }
export type TipContent = Pick<Tip, 'rows' | 'total' | 'maxWidth'>

export function tipContent(shapes: Shape[], options?: Tooltip): TipContent {
  const { rows, total } = chooseTipRows(shapes, options)
  return {
    rows: rows.map((row) => ({ ...row, dash: null, strong: row.nearest && rows.length > 1 })),
    total: total > rows.length ? total : 0,
    maxWidth: options?.maxWidth,
  }
}

/** The tooltip of bars or slices, or null if the options leave nothing to show. */
export function shapeTip(event: PointerEvent, head: Pick<Tip, 'key' | 'title'>, shapes: Shape[], options?: Tooltip): Tip | null {
  const content = tipContent(shapes, options)
  return content.rows.length > 0 ? { ...head, ...content, x: event.clientX, y: event.clientY, pinned: false, links: [], notes: [] } : null
}
