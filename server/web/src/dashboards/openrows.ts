// The rows that the viewer has expanded or collapsed, against what is saved.
import type { Placed, RowClone, ViewRequest } from '../api/panelview'

export type OpenRows = Pick<ViewRequest, 'rows' | 'rowClones'>
type Row = Pick<Placed, 'id' | 'title' | 'repeatValues' | 'collapsed'>

/** Visitors get no values, so the title names a clone. */
const valuesOf = (row: Row): string[] => row.repeatValues ?? [row.title]
const isClone = ({ id, values }: RowClone, row: Row): boolean => id === row.id && JSON.stringify(values) === JSON.stringify(valuesOf(row))

export const isRowOpen = ({ rows, rowClones }: OpenRows, row: Row): boolean =>
  rowClones?.find((clone) => isClone(clone, row))?.open ?? rows?.[row.id] ?? !row.collapsed

/** With `alone`, the other clones of the row stay as they are. */
export function withRow({ rows = {}, rowClones = [] }: OpenRows, row: Row, open: boolean, alone: boolean): OpenRows {
  if (!alone) return { rows: { ...rows, [row.id]: open }, rowClones: rowClones.filter(({ id }) => id !== row.id) }
  return { rows, rowClones: [...rowClones.filter((clone) => !isClone(clone, row)), { id: row.id, values: valuesOf(row), open }] }
}
