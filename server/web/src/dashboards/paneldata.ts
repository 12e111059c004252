import type { DataRequest, PanelView, TableBody } from '../api/panelview'
import { asTable } from '../panels/table/astable'
import { t } from '../ui/i18n'

export type PanelData = {
  /** Null without rows. `warnings` then says why, unless the queries returned none. */
  table: TableBody | null
  /** What is missing from `table` */
  warnings: string[]
  isFormatted: boolean
}

/** Reads the response to a request for data. For most panels, users who may not query get the drawing instead. */
export function panelDataOf(view: PanelView | null | undefined, zone: string, request?: DataRequest): PanelData {
  if (!view || (view.error && !view.table))
    return { table: null, warnings: [view?.error?.message || t('inspect.failed')], isFormatted: false }
  const table = asTable(view, zone)
  const warnings = (view.notices ?? []).filter(({ severity }) => severity !== 'info').map(({ text }) => text)
  if (table && !table.data && !view.table) warnings.push(t('inspect.onlyDrawn'))
  return { table, warnings, isFormatted: request?.formatted ?? false }
}
