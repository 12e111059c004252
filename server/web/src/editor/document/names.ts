// Display names for the parts of a dashboard.
import { t } from '../../ui/i18n'
import { textAt } from '../json'
import { metadataOf, idOf, enclosingSections, type DashboardDraft } from './dashboarddraft'
import type { Steps } from './layout'

export const panelTitle = (draft: DashboardDraft, name: string): string =>
  textAt(metadataOf(draft, name), 'title') ||
  textAt(metadataOf(draft, name), 'libraryPanel.name') ||
  t('edit.panelNumber', idOf(draft, name))

/** For example "Hosts › Disks". */
export const sectionPathTitle = (draft: DashboardDraft, steps: Steps): string =>
  enclosingSections(steps)
    .map((section) => textAt(draft, [...section, 'title']))
    .filter(Boolean)
    .join(' › ') || t('edit.dashboard')

/** Formats a path without the segments that are only schema structure. */
export const pathText = (path: string[]): string =>
  path.filter((step) => !['spec', 'rest', 'list', 'RowsLayoutRow'].includes(step)).join(' › ')
