import { useEffect, useMemo } from 'preact/hooks'
import { t } from '../ui/i18n'
import { toast } from '../ui/toast'
import { removePanel } from './document/arranging'
import { toDraft, metadataOf, toDashboardJson, panelOf, withPanel } from './document/dashboarddraft'
import { panelTitle } from './document/names'
import type { Editing, WorkingCopy } from './editing'
import { isDeepEqual, textAt, withValue } from './json'
import { openEditorView } from './views'

/** Returns `now` with one panel, its repeat options and its library model restored from `before`. */
function revertPanel(before: WorkingCopy, now: WorkingCopy, name: string): WorkingCopy {
  const [old, draft] = [toDraft(before.json), toDraft(now.json)]
  if (!old.elements[name] || old.isV2 !== draft.isV2) return now
  const isChanged = !isDeepEqual(panelOf(old, name), panelOf(draft, name))
  const restored = withValue(withPanel(draft, name, panelOf(old, name)), ['elements', name], old.elements[name])
  const uid = textAt(metadataOf(old, name), 'libraryPanel.uid')
  return { json: isChanged ? toDashboardJson(restored, now.json) : now.json, library: withValue(now.library, [uid], before.library[uid]) }
}

/** Returns an action that reverts the open panel to its state when opened or last saved, and closes it. A new panel is removed. */
export function useDiscardPanel(editing: Editing, name: string | undefined): () => void {
  const before = useMemo(() => editing.work.peek(), [name, editing.stored.value])
  useEffect(
    () => () => {
      if (editing.newPanel === name) editing.newPanel = undefined
    },
    [before, name],
  )
  return () => {
    if (!name) return
    const [now, label, title] = [editing.work.peek(), t('edit.discardPanel'), panelTitle(editing.draft.peek(), name)]
    if (editing.newPanel === name) editing.change(label, (draft) => removePanel(draft, name))
    else editing.set(label, revertPanel(before, now, name))
    openEditorView({})
    if (!isDeepEqual(now, editing.work.peek())) toast(t('edit.discardedPanel', title), { state: 'info' })
  }
}
