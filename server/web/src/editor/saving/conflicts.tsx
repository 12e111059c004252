import type { JSX } from 'preact'
import { t } from '../../ui/i18n'
import { boardOf, type Board } from '../document/board'
import type { Conflict } from '../document/merge'
import { panelTitle, pathText } from '../document/names'
import type { JsonObject } from '../json'
import { valueText } from './changelist'
import '../options.css'

export type Sides = Record<string, 'mine' | 'theirs'>
export const keyOf = (conflict: Conflict): string => JSON.stringify(conflict.path)

const where = (board: Board, path: string[]): string =>
  pathText(
    path
      .map((step, at) => (['elements', 'items'].includes(path[at - 1] ?? '') ? panelTitle(board, step) : step))
      .filter((step) => step !== 'elements'),
  )

/** What both changed, each with the choice of whose change holds. */
export function Conflicts({
  conflicts,
  base,
  sides,
  onSides,
}: {
  conflicts: Conflict[]
  base: JsonObject
  sides: Sides
  onSides: (sides: Sides) => void
}): JSX.Element {
  const board = boardOf(base)
  return (
    <>
      {conflicts.map((conflict) => (
        <fieldset key={keyOf(conflict)} class="edit-options">
          <legend>{t('edit.bothChanged', where(board, conflict.path))}</legend>
          {(['mine', 'theirs'] as const).map((side) => (
            <label key={side}>
              <input
                type="radio"
                required
                name={keyOf(conflict)}
                checked={sides[keyOf(conflict)] === side}
                onChange={() => onSides({ ...sides, [keyOf(conflict)]: side })}
              />
              <b>{side === 'mine' ? t('edit.mine') : t('edit.theirs')}</b>{' '}
              <code>{conflict[side] === undefined ? t('edit.removed') : valueText(conflict[side])}</code>
            </label>
          ))}
        </fieldset>
      ))}
    </>
  )
}
