import type { JSX } from 'preact'
import { Icon } from '../ui/icon'
import { t } from '../ui/i18n'
import type { PanelCell } from './cell'
import { useDashboard } from './context'
import { isRowOpen } from './openrows'
import chevronIcon from 'icon:chevron-right'

/** A row header, which expands and collapses the row. */
export function Row({ cell }: { cell: PanelCell }): JSX.Element {
  const { session } = useDashboard()
  const { id, title, panels, y, repeatIndex } = cell.placed.value
  const open = isRowOpen(session.rows.value, cell.placed.value)
  return (
    <div class="grid-row" data-row-id={id} data-repeat-index={repeatIndex} style={{ '--y': y }}>
      <h2>
        <button type="button" aria-expanded={open} onClick={() => session.toggleRow(cell.placed.value, !open)}>
          <Icon of={chevronIcon} class={open ? 'i-s turned' : 'i-s'} />
          {title || t('row.untitled')}
        </button>
      </h2>
      {!open && (panels ?? 0) > 0 && <span class="caption muted">{t('row.panels', panels ?? 0)}</span>}
    </div>
  )
}
