// Order and filter of a table's rows, and which of them are in sight.
import type { Cell } from '../../api/panelview'
import { forEachRow, ROWS_PER_STEP, type Steps } from '../steps'

export type TableSort = { column: number; desc: boolean } | null
/** A cell must contain `text`, and be one of `values` if there are any. */
export type ColumnFilter = { text?: string; values?: ReadonlySet<string> }

const collator = new Intl.Collator(undefined, { numeric: true })

export const cellText = (cell: Cell | undefined): string => String(cell?.t ?? cell?.v ?? '')
export const isFiltering = (filter: ColumnFilter | undefined): boolean => Boolean(filter?.text?.trim() || filter?.values?.size)

/** The value of a number beyond 2^53 is the text of its digits. */
const sortValue = (cell: Cell | undefined): number | string =>
  typeof cell?.v === 'string' && /^-?\d{16,}(\.\d+)?$/.test(cell.v) ? Number(cell.v) : (cell?.v ?? cell?.t ?? '')

const compareDigits = (a: unknown, b: unknown): number => (typeof a === 'string' && typeof b === 'string' ? collator.compare(a, b) : 0)

/** Numbers before texts, nothing always last. */
export function compareCells(a: Cell | undefined, b: Cell | undefined, desc: boolean): number {
  const x = sortValue(a)
  const y = sortValue(b)
  if (x === '' || y === '') return Number(x === '') - Number(y === '')
  if (typeof x !== typeof y) return typeof x === 'number' ? -1 : 1
  const order = typeof x === 'number' ? x - Number(y) || compareDigits(a?.v, b?.v) * Math.sign(x) : collator.compare(x, String(y))
  return desc ? -order : order
}

/** A stable merge sort. */
function* sortRows(rows: Cell[][], compare: (a: Cell[], b: Cell[]) => number): Steps<Cell[][]> {
  if (rows.length <= ROWS_PER_STEP) return rows.toSorted(compare)
  const left = yield* sortRows(rows.slice(0, rows.length >> 1), compare)
  const right = yield* sortRows(rows.slice(left.length), compare)
  const merged: Cell[][] = []
  let [i, k] = [0, 0]
  yield* forEachRow(rows, () => merged.push(k === right.length || (i < left.length && compare(left[i]!, right[k]!) <= 0) ? left[i++]! : right[k++]!))
  return merged
}

function* filterRows(rows: Cell[][], column: number, keeps: (text: string) => boolean): Steps<Cell[][]> {
  const kept: Cell[][] = []
  yield* forEachRow(rows, (row) => { if (keeps(cellText(row[column]))) kept.push(row) })
  return kept
}

/** The first row with each text in `column`. */
export function distinctRows(rows: Cell[][], column: number): Steps<Cell[][]> {
  const seen = new Set<string>()
  return filterRows(rows, column, (text) => seen.size < seen.add(text).size)
}

export function* arrangeRows(all: Cell[][], sort: TableSort, filters: (ColumnFilter | undefined)[]): Steps<Cell[][]> {
  let rows = all
  for (const [column, { text = '', values } = {}] of filters.entries()) {
    const part = text.trim().toLowerCase()
    if (part) rows = yield* filterRows(rows, column, (cell) => cell.toLowerCase().includes(part))
    if (values?.size) rows = yield* filterRows(rows, column, (cell) => values.has(cell))
  }
  return sort ? yield* sortRows(rows, (a, b) => compareCells(a[sort.column], b[sort.column], sort.desc)) : rows
}

export type Slice = { first: number; end: number; before: number; after: number }

/** Rows to draw of `count` for a scroll position; the heights before and after stand for the others. `extra` is what wrapped text adds to each row. All px. */
export function visibleSlice(count: number, rowHeight: number, top: number, height: number, extra = new Float32Array()): Slice {
  if (count <= 200) return { first: 0, end: count, before: 0, after: 0 }
  const margin = 12
  let topRow = 0
  for (let bottom = 0; topRow < count; topRow += 1) {
    bottom += rowHeight + (extra[topRow] ?? 0)
    if (bottom > top) break
  }
  const first = Math.max(0, topRow - margin)
  const end = Math.min(count, first + Math.ceil(height / rowHeight) + 2 * margin)
  const heightOf = (from: number, to: number) => extra.subarray(from, to).reduce((sum, one) => sum + one, (to - from) * rowHeight)
  return { first, end, before: heightOf(0, first), after: heightOf(end, count) }
}

/** Next state of a column's sorting: rising, falling, as it came. */
export function nextSort(sort: TableSort, column: number): TableSort {
  if (sort?.column !== column) return { column, desc: false }
  return sort.desc ? null : { column, desc: true }
}
