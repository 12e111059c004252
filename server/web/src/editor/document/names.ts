// What parts of a dashboard are called on screen.
import { t } from '../../ui/i18n'
import { textAt } from '../json'
import { headOf, idOf, sectionsAround, type Board } from './board'
import type { Steps } from './layout'

export const panelTitle = (board: Board, name: string): string =>
  textAt(headOf(board, name), 'title') || textAt(headOf(board, name), 'libraryPanel.name') || t('edit.panelNumber', idOf(board, name))

/** "Hosts › Disks" */
export const placeTitle = (board: Board, steps: Steps): string =>
  sectionsAround(steps)
    .map((section) => textAt(board, [...section, 'title']))
    .filter(Boolean)
    .join(' › ') || t('edit.dashboard')

/** A path without the steps that only the notation needs. */
export const pathText = (path: string[]): string =>
  path.filter((step) => !['spec', 'rest', 'list', 'RowsLayoutRow'].includes(step)).join(' › ')
