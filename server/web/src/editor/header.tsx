import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { url } from '../app/router'
import { keyName, useShortcuts } from '../app/shortcuts'
import { TimePicker } from '../dashboards/bar/timepicker'
import { reportInvalidField } from '../queries/form/invalid'
import { ask } from '../ui/ask'
import { Button } from '../ui/button'
import { t } from '../ui/i18n'
import { Menu } from '../ui/menu'
import { useDiscardPanel } from './discardpanel'
import type { Drafts } from './drafts'
import { useEditing, type Editing } from './editing'
import { draggedPanel } from './grid/dragstate'
import { addItems } from './grid/menus'
import { textAt } from './json'
import { leaveEditor, openEditorView, editorViewUrl } from './views'
import { SaveDialog } from './saving/savedialog'
import plusIcon from 'icon:plus'
import redoIcon from 'icon:redo-2'
import saveIcon from 'icon:save'
import settingsIcon from 'icon:settings'
import undoIcon from 'icon:undo-2'

const hasInvalidField = (): boolean => reportInvalidField(document.querySelector('.edit-panel, .edit-settings'))
const back = (): unknown => hasInvalidField() || openEditorView({})

async function leave(editing: Editing): Promise<void> {
  const question = { title: t('edit.discardTitle'), effect: t('edit.discardEffect'), act: t('edit.discard'), danger: true }
  if (editing.isChanged.peek() && !(await ask(question))) return
  editing.adopt(t('edit.discard'), editing.stored.peek())
  leaveEditor(editing.uid)
}

function useEditorKeys(editing: Editing, save: () => void): void {
  useShortcuts(t('edit.editing'), [
    { keys: 'Ctrl+z', label: t('edit.undo'), run: editing.undo },
    { keys: 'Ctrl+y', label: t('edit.redo'), run: editing.redo },
    { keys: 'Ctrl+s', label: t('edit.saveTitle'), run: save },
    { keys: 'd s', label: t('edit.settings'), run: () => openEditorView({ editview: 'settings' }) },
    { keys: 'd e', label: t('edit.close'), run: () => void leave(editing) },
    { keys: 'Esc', label: t('edit.back'), run: back },
  ])
  // Listen on the body, which gets the key before the global shortcuts. Those neither leave Ctrl+Z to a dialog's fields nor distinguish it
  // from Ctrl+Shift+Z.
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || !['Ctrl+z', 'Ctrl+y'].includes(keyName(event))) return
      if (draggedPanel.peek() || document.querySelector('dialog[open], .popover')) return event.stopPropagation()
      if (!event.shiftKey) return
      event.preventDefault()
      editing.redo()
    }
    document.body.addEventListener('keydown', onKey)
    return () => document.body.removeEventListener('keydown', onKey)
  }, [])
}

function History(): JSX.Element {
  const { undos, redos, undo, redo } = useEditing()
  const [last, next] = [undos.value.at(-1), redos.value.at(-1)]
  return (
    <span class="group">
      <Button
        icon={undoIcon}
        keys="Ctrl+z"
        name={last ? t('edit.undoNamed', last.label) : t('edit.undo')}
        disabledReason={last ? undefined : t('edit.noUndo')}
        onClick={undo}
      />
      <Button
        icon={redoIcon}
        keys="Ctrl+y"
        name={next ? t('edit.redoNamed', next.label) : t('edit.redo')}
        disabledReason={next ? undefined : t('edit.noRedo')}
        onClick={redo}
      />
    </span>
  )
}

function DraftBadge({ drafts }: { drafts: Drafts }): JSX.Element {
  const state = drafts.state.value
  if (!useEditing().isChanged.value) return <span class="badge">{t('edit.editing')}</span>
  if (state === 'failed') return <span class="badge warning">{t('edit.draftFailed')}</span>
  return (
    <span class="badge info" data-draft={state}>
      {t('edit.draft')}
    </span>
  )
}

/** `part` is the title of the view that replaces the panels. `panel` is the name of the open panel. */
type EditorHeaderProps = { part: string | undefined; panel: string | undefined; drafts: Drafts; locked: string }

export function EditorHeader({ part, panel, drafts, locked }: EditorHeaderProps): JSX.Element {
  const editing = useEditing()
  const title = textAt(editing.work.value.json, 'title') || t('edit.untitled')
  const save = (): void => {
    if (!editing.dialog.value && !hasInvalidField()) editing.dialog.value = <SaveDialog locked={locked} />
  }
  const discardPanel = useDiscardPanel(editing, panel)
  useEditorKeys(editing, save)
  return (
    <div class="dash-head edit-head">
      <div class="row edit-title">
        {part && (
          <span class="crumb clip">
            <a href={url(editorViewUrl({}))}>{title}</a> /
          </span>
        )}
        <h1 class="clip">{part ?? title}</h1>
        <DraftBadge drafts={drafts} />
      </div>
      {!part && (
        <Menu
          label={t('edit.add')}
          items={addItems(editing)}
          trigger={(button) => <Button {...button} icon={plusIcon} label={t('edit.add')} />}
        />
      )}
      {!part && (
        <Button icon={settingsIcon} label={t('edit.settings')} keys="d s" onClick={() => openEditorView({ editview: 'settings' })} />
      )}
      {part && <Button label={t('edit.back')} keys="Esc" onClick={back} />}
      <History />
      <TimePicker plain />
      {panel && editing.isChanged.value ? (
        <Button label={t('edit.discardPanel')} onClick={discardPanel} />
      ) : (
        <Button label={editing.isChanged.value ? t('edit.discard') : t('edit.close')} keys="d e" onClick={() => void leave(editing)} />
      )}
      <Button kind="primary" icon={saveIcon} label={t('edit.saveDots')} keys="Ctrl+s" onClick={save} />
    </div>
  )
}
