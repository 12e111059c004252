// The editor's canvas: the draft with live panels, and their keyboard shortcuts.
import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import { activeOf, useShortcuts } from '../../app/shortcuts'
import type { PanelCell } from '../../dashboards/cell'
import { useDashboard } from '../../dashboards/context'
import { useNear } from '../../dashboards/near'
import { Tips } from '../../panels/tips'
import { announce } from '../../ui/announce'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { Blank } from '../../ui/states'
import { createPanel, duplicate, paste, remove } from '../actions'
import { copyPanel } from '../copying'
import { childrenOf, itemsIn } from '../document/layout'
import { useEditing, type Editing } from '../editing'
import { isDeepEqual } from '../json'
import { previewIds } from '../livepanels'
import { openEditorView } from '../views'
import { draggedPanel } from './dragstate'
import { openQuestionDialog } from './menus'
import { Layout } from './sections'
import { CellsContext } from './tiles'
import plusIcon from 'icon:plus'
import dashboardIcon from 'icon:layout-dashboard'

/** Runs an action on the hovered or focused panel. */
const forActivePanel = (action: (name: string) => void) => (): void => {
  const tile = activeOf(document.querySelector('[data-tile]:hover'), document.querySelector('[data-tile]:focus-within'))
  draggedPanel.value = null
  if (tile) action(tile.getAttribute('data-tile') ?? '')
  else announce(t('keys.noPanel'))
}

function usePanelKeys(editing: Editing): void {
  useShortcuts(t('keys.panel'), [
    { keys: 'n', label: t('edit.addPanel'), run: () => createPanel(editing) },
    { keys: 'e', label: t('edit.edit'), run: forActivePanel((name) => openEditorView({ editPanel: name })) },
    { keys: 'p d', label: t('edit.duplicate'), run: forActivePanel((name) => duplicate(editing, name)) },
    { keys: 'p c', label: t('edit.copy'), run: forActivePanel((name) => copyPanel(editing.draft.peek(), name)) },
    { keys: 'p v', label: t('edit.pasteKey'), run: () => void paste(editing) },
    ...['p r', 'Delete'].map((keys) => ({ keys, label: t('edit.remove'), run: forActivePanel((name) => void remove(editing, name)) })),
  ])
  useEffect(() => {
    const onPaste = (event: ClipboardEvent): void => {
      if (!document.activeElement?.closest('input, textarea, dialog')) void paste(editing, event.clipboardData?.getData('text/plain'))
    }
    document.addEventListener('paste', onPaste)
    return () => document.removeEventListener('paste', onPaste)
  }, [])
}

/** A separate component, so that a focus request does not re-render the grid. */
function FocusManager(): null {
  const { wantsFocus } = useEditing()
  const wanted = wantsFocus.value
  useLayoutEffect(() => {
    if (!wanted) return
    // Wait for the grids, which render in the same task.
    queueMicrotask(() => {
      const target = document.querySelector<HTMLElement>(`[data-focus="${CSS.escape(wanted)}"]`)
      if (target) target.focus()
      else document.getElementById('main')?.focus({ preventScroll: true })
      wantsFocus.value = ''
    })
  }, [wanted])
  return null
}

/** The repeat copies of each panel by panel id. For a repeated row or tab, only its first instance counts. */
function panelCells(cells: PanelCell[]): Map<number, PanelCell[]> {
  const byId = new Map<number, PanelCell[]>()
  for (const cell of cells) {
    const { id, type, row } = cell.placed.peek()
    const [first, ...more] = byId.get(id) ?? []
    if (type !== 'row' && (!first || isDeepEqual(first.placed.peek().row, row))) byId.set(id, first ? [first, ...more, cell] : [cell])
  }
  return byId
}

export function Canvas(): JSX.Element {
  const [editing, { session }] = [useEditing(), useDashboard()]
  const root = useRef<HTMLDivElement>(null)
  const [draft, placed] = [editing.draft.value, session.cells.value]
  const cells = useMemo(() => {
    const byId = panelCells(placed)
    return new Map([...previewIds(draft)].map(([name, id]) => [name, byId.get(id) ?? []]))
  }, [draft, placed])
  const shown = [cells, editing.chosen.value, editing.openRows.value]
  useLayoutEffect(() => () => session.near(placed.map((cell) => [cell.key, null])), shown)
  useNear(root, session, shown)
  usePanelKeys(editing)
  useEffect(
    () => () => {
      draggedPanel.value = null
    },
    [],
  )
  const isEmpty = itemsIn(draft.layout).length === 0 && childrenOf(draft.layout).length <= Number(!draft.isV2)
  const emptyStateActions = (
    <>
      <Button kind="primary" icon={plusIcon} label={t('edit.addPanel')} keys="n" onClick={() => createPanel(editing)} />
      <Button label={t('edit.fromQuestion')} onClick={() => openQuestionDialog(editing)} />
    </>
  )
  return (
    <div class="edit-canvas edit-section" data-density="compact" ref={root}>
      <CellsContext.Provider value={cells}>
        <Layout steps={['layout']} />
      </CellsContext.Provider>
      {isEmpty && <Blank state="unknown" icon={dashboardIcon} title={t('dash.empty')} acts={emptyStateActions} />}
      <FocusManager />
      <Tips />
    </div>
  )
}
