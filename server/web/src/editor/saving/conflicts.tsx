import type { JSX } from 'preact'
import { t } from '../../ui/i18n'
import { toDraft, type DashboardDraft } from '../document/dashboarddraft'
import type { Conflict } from '../document/merge'
import { panelTitle, pathText } from '../document/names'
import type { JsonObject } from '../json'
import { valueText } from './changelist'
import '../options.css'

export type Sides = Record<string, 'mine' | 'theirs'>
export const keyOf = (conflict: Conflict): string => JSON.stringify(conflict.path)

const conflictLocation = (draft: DashboardDraft, path: string[]): string =>
  pathText(
    path
      .map((step, at) => (['elements', 'items'].includes(path[at - 1] ?? '') ? panelTitle(draft, step) : step))
      .filter((step) => step !== 'elements'),
  )

/** Lists the conflicting changes and lets the user choose a side for each. */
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
  const draft = toDraft(base)
  return (
    <>
      {conflicts.map((conflict) => (
        <fieldset key={keyOf(conflict)} class="edit-options">
          <legend>{t('edit.bothChanged', conflictLocation(draft, conflict.path))}</legend>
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
