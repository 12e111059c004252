// The additional copies of a repeated row. They are edited through the original.
import type { JSX } from 'preact'
import { keyOf, type PanelCell } from '../../dashboards/cell'
import { useDashboard } from '../../dashboards/context'
import { t } from '../../ui/i18n'
import type { DashboardDraft } from '../document/dashboarddraft'
import { layoutsIn, type Steps } from '../document/layout'
import { isDeepEqual, valueAt } from '../json'
import { Copy } from './tiles'

/** All copies of the row at `section`, the original first. The preview expands every section, so they come in document order. */
export function rowCells(draft: DashboardDraft, cells: PanelCell[], section: Steps): PanelCell[] {
  const sections = layoutsIn(draft.layout)
    .slice(1)
    .map(({ steps }) => steps.slice(0, -1))
    .filter((steps) => draft.isV2 || !valueAt(draft, [...steps, 'hideHeader']))
  const rows = cells.filter((cell) => cell.placed.value.type === 'row')
  const id = [...new Set(rows.map((cell) => cell.placed.value.id))][sections.findIndex((steps) => isDeepEqual(steps, section))]
  const copies = rows.filter((cell) => cell.placed.value.id === id)
  return copies.filter((cell) => isDeepEqual(cell.placed.value.row, copies[0]?.placed.value.row))
}

export function RowCopy({ cell, isOpen }: { cell: PanelCell; isOpen: boolean }): JSX.Element {
  const within = useDashboard().session.cells.value.filter(({ placed }) => {
    const { row } = placed.peek()
    return isOpen && row && keyOf(row.id, row.repeatIndex) === cell.key
  })
  const top = Math.min(...within.map(({ placed }) => placed.value.y))
  const hasRows = within[0]?.placed.value.type === 'row'
  return (
    <div class="edit-section row-copy">
      <div class="row edit-section-head">
        <h2 class="clip">{cell.placed.value.title || t('edit.untitled')}</h2>
        <span class="badge">{t('edit.repeatedCopy')}</span>
      </div>
      {hasRows && within.map((row) => <RowCopy key={row.serial} cell={row} isOpen />)}
      {!hasRows && within.length > 0 && (
        <div class="tiles">
          {within.map((panel) => (
            <Copy key={panel.serial} cell={panel} box={{ ...panel.placed.value, y: panel.placed.value.y - top }} />
          ))}
        </div>
      )}
    </div>
  )
}
