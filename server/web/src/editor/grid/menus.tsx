// The panel menu, the row and tab menu, and the Add menu.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { ok } from '../../api/result'
import { SelectField } from '../../ui/field'
import { t } from '../../ui/i18n'
import type { MenuItem } from '../../ui/menu'
import { FormDialog } from '../../ui/saving'
import { createPanel, createSection, duplicate, confirmRemovePanels, move, paste, remove, showSection } from '../actions'
import { copyPanel } from '../copying'
import { dissolveSection, duplicateSection, moveSection, removeSection } from '../document/arranging'
import { positionOf, type DashboardDraft } from '../document/dashboarddraft'
import { childrenOf, childSteps, gridsIn, itemsIn, kindOf, nameOf, type Steps } from '../document/layout'
import { panelTitle, sectionPathTitle } from '../document/names'
import { useEditing, type Editing } from '../editing'
import { objectAt, textAt, valueAt } from '../json'
import { LibraryChoice, NewLibraryPanel, unlink } from '../library/dialogs'
import { openEditorView } from '../views'
import { QuestionDialog } from '../question/dialog'

const SEPARATOR: MenuItem = { kind: 'line' }
const opens = (editing: Editing, dialog: JSX.Element) => (): void => {
  editing.dialog.value = dialog
}

function MoveDialog({ name }: { name: string }): JSX.Element {
  const editing = useEditing()
  const draft = editing.draft.value
  const [target, setTarget] = useState(JSON.stringify(positionOf(draft, name)?.gridSteps))
  const options = gridsIn(draft.layout).map(({ steps }) => ({ value: JSON.stringify(steps), text: sectionPathTitle(draft, steps) }))
  return (
    <FormDialog
      narrow
      title={t('edit.moveNamed', panelTitle(draft, name))}
      submitLabel={t('edit.move')}
      save={() => ok(JSON.parse(target) as Steps)}
      onSaved={(steps) => move(editing, name, steps)}
      onClose={editing.closeDialog}
    >
      <SelectField label={t('edit.section')} value={target} onValue={setTarget} options={options} />
    </FormDialog>
  )
}

export const panelItems = (editing: Editing, name: string, isLinked: boolean): MenuItem[] => [
  { label: t('edit.edit'), keys: 'e', run: () => openEditorView({ editPanel: name }) },
  { label: t('edit.duplicate'), keys: 'p d', run: () => duplicate(editing, name) },
  { label: t('edit.copy'), keys: 'p c', run: () => copyPanel(editing.draft.peek(), name) },
  { label: t('edit.moveTo'), run: opens(editing, <MoveDialog name={name} />) },
  { label: t('edit.rules'), run: () => openEditorView({ editview: 'rules', of: name }) },
  isLinked
    ? { label: t('edit.unlink'), run: () => void unlink(editing, name) }
    : { label: t('edit.toLibrary'), run: opens(editing, <NewLibraryPanel name={name} />) },
  SEPARATOR,
  { label: t('edit.remove'), keys: 'p r', danger: true, run: () => void remove(editing, name) },
]

export const openQuestionDialog = (editing: Editing): void => opens(editing, <QuestionDialog />)()

export const addItems = (editing: Editing): MenuItem[] => [
  { label: t('edit.panel'), keys: 'n', run: () => createPanel(editing) },
  { label: t('edit.fromQuestion'), run: () => openQuestionDialog(editing) },
  { label: t('edit.fromLibrary'), run: opens(editing, <LibraryChoice />) },
  { label: t('edit.paste'), keys: 'p v', run: () => void paste(editing) },
  SEPARATOR,
  { label: t('edit.row'), run: () => void createSection(editing, 'RowsLayout') },
  { label: t('edit.tab'), run: () => void createSection(editing, 'TabsLayout') },
]

export function sectionItems(editing: Editing, steps: Steps, at: number): MenuItem[] {
  const { isV2 } = editing.draft.value
  const layout = objectAt(editing.draft.value, steps)
  const [sections, own, isTab] = [childrenOf(layout), [...steps, ...childSteps(layout), at, 'spec'], kindOf(layout) === 'TabsLayout']
  const [title, panels] = [textAt(sections[at], 'spec.title'), itemsIn(objectAt(sections[at], 'spec.layout')).map(nameOf)]
  const action = (
    label: string,
    announcement: string,
    focus: number,
    change: (draft: DashboardDraft) => DashboardDraft,
    lost: string[] = [],
  ): MenuItem => ({
    label,
    run: async () => {
      if (!(await confirmRemovePanels(editing.draft.peek(), title, lost))) return
      editing.change(announcement, change)
      editing.openRows.value = {}
      showSection(editing, steps, Math.max(0, focus))
    },
  })
  // In the classic schema, panels outside a row must come first.
  const canPass = (to: number): boolean => to in sections && (isV2 || to > 0 || !valueAt(sections[to], 'spec.hideHeader'))
  const shift = (label: string, to: number): MenuItem[] =>
    canPass(to) ? [action(label, t('edit.moveNamed', title), to, (draft) => moveSection(draft, steps, at, to))] : []
  const nested: MenuItem[] = [
    { label: t('edit.rowInside'), run: () => void createSection(editing, 'RowsLayout', [...own, 'layout']) },
    { label: t('edit.tabInside'), run: () => void createSection(editing, 'TabsLayout', [...own, 'layout']) },
  ]
  return [
    { label: t('edit.sectionSettings'), run: () => openEditorView({ editview: 'section', of: own.join('.') }) },
    {
      label: t('edit.addPanel'),
      run: () => {
        editing.reveal(own)
        createPanel(editing)
      },
    },
    ...(isV2 ? nested : []),
    ...shift(isTab ? t('edit.moveLeft') : t('edit.moveUp'), at - 1),
    ...shift(isTab ? t('edit.moveRight') : t('edit.moveDown'), at + 1),
    action(t('edit.duplicate'), t('edit.duplicateNamed', title), at + 1, (draft) =>
      duplicateSection(draft, steps, at, t('edit.copyOf', title)),
    ),
    SEPARATOR,
    action(t('edit.dissolve'), t('edit.removeNamed', title), at - 1, (draft) => dissolveSection(draft, steps, at)),
    action(t('edit.removeAll'), t('edit.removeNamed', title), at - 1, (draft) => removeSection(draft, steps, at), panels),
  ]
}
