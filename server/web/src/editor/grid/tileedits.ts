import type { PanelEdits } from '../../panels/environment'
import { t } from '../../ui/i18n'
import { panelOf, withPanel } from '../document/dashboarddraft'
import { numberAt } from '../document/layout'
import { panelTitle } from '../document/names'
import type { Editing } from '../editing'
import { previewEdits } from '../panel/previewedits'
import { isCurrentPanel } from '../stored'

/** A library panel is shared, and a legacy panel must be upgraded first, so both change only in the panel editor. */
export function tileEdits(editing: Editing, name: string): PanelEdits | undefined {
  const draft = editing.draft.peek()
  const panel = panelOf(draft, name)
  if (panel['libraryPanel'] || !isCurrentPanel({ options: {}, ...panel }, numberAt(draft.rest, 'schemaVersion', 0) || undefined))
    return undefined
  return previewEdits(panel['type'] === 'table', (edit, mergeKey) =>
    editing.change(t('edit.editNamed', panelTitle(draft, name)), (now) => withPanel(now, name, edit(panelOf(now, name))), {
      key: mergeKey && `${name} ${mergeKey}`,
    }),
  )
}
