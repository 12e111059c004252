// Applies a panel's tooltip options to the values under the pointer.
import type { Tooltip } from '../api/panelview'

const ROW_HEIGHT = 18
const DEFAULT_ROWS = 12
const SINGLE: Tooltip = { mode: 'single', sort: 'none' }

/** The rows to show, which include the `nearest`, and how many there would be without the height limit. */
export function chooseTipRows<Row extends { value: number; nearest: boolean }>(
  all: Row[],
  { mode, sort, hideZeros, maxHeight }: Tooltip = SINGLE,
): { rows: Row[]; total: number } {
  if (mode === 'none') return { rows: [], total: 0 }
  const wanted = all.filter((row) => (mode === 'single' ? row.nearest : !hideZeros || row.value !== 0))
  if (sort !== 'none') wanted.sort((a, b) => (sort === 'asc' ? a.value - b.value : b.value - a.value))
  const rows = wanted.slice(0, maxHeight ? Math.max(1, Math.floor(maxHeight / ROW_HEIGHT)) : DEFAULT_ROWS)
  const nearest = wanted.find((row) => row.nearest)
  if (nearest && !rows.includes(nearest)) rows[rows.length - 1] = nearest
  return { rows, total: wanted.length }
}
