// The menus of a panel, of a row or tab, and of what can be added.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { ok } from '../../api/result'
import { SelectField } from '../../ui/field'
import { t } from '../../ui/i18n'
import type { MenuItem } from '../../ui/menu'
import { FormDialog } from '../../ui/saving'
import { createPanel, createSection, duplicate, mayRemovePanels, move, paste, remove, showSection } from '../acts'
import { copyPanel } from '../copying'
import { dissolveSection, duplicateSection, moveSection, removeSection } from '../document/arranging'
import { placeOf, type Board } from '../document/board'
import { childrenOf, childSteps, gridsIn, itemsIn, kindOf, nameOf, type Steps } from '../document/layout'
import { panelTitle, placeTitle } from '../document/names'
import { useEditing, type Editing } from '../editing'
import { objectAt, textAt, valueAt } from '../json'
import { LibraryChoice, NewLibraryPanel, unlink } from '../library/dialogs'
import { openPart } from '../places'
import { QuestionDialog } from '../question/dialog'

const LINE: MenuItem = { kind: 'line' }
const opens = (editing: Editing, dialog: JSX.Element) => (): void => {
  editing.dialog.value = dialog
}

function MoveDialog({ name }: { name: string }): JSX.Element {
  const editing = useEditing()
  const board = editing.board.value
  const [target, setTarget] = useState(JSON.stringify(placeOf(board, name)?.gridSteps))
  const options = gridsIn(board.layout).map(({ steps }) => ({ value: JSON.stringify(steps), text: placeTitle(board, steps) }))
  return (
    <FormDialog
      narrow
      title={t('edit.moveNamed', panelTitle(board, name))}
      act={t('edit.move')}
      save={() => ok(JSON.parse(target) as Steps)}
      onSaved={(steps) => move(editing, name, steps)}
      onClose={editing.closeDialog}
    >
      <SelectField label={t('edit.section')} value={target} onValue={setTarget} options={options} />
    </FormDialog>
  )
}

export const panelItems = (editing: Editing, name: string, isLinked: boolean): MenuItem[] => [
  { label: t('edit.edit'), keys: 'e', run: () => openPart({ editPanel: name }) },
  { label: t('edit.duplicate'), keys: 'p d', run: () => duplicate(editing, name) },
  { label: t('edit.copy'), keys: 'p c', run: () => copyPanel(editing.board.peek(), name) },
  { label: t('edit.moveTo'), run: opens(editing, <MoveDialog name={name} />) },
  { label: t('edit.rules'), run: () => openPart({ editview: 'rules', of: name }) },
  isLinked
    ? { label: t('edit.unlink'), run: () => void unlink(editing, name) }
    : { label: t('edit.toLibrary'), run: opens(editing, <NewLibraryPanel name={name} />) },
  LINE,
  { label: t('edit.remove'), keys: 'p r', danger: true, run: () => void remove(editing, name) },
]

export const askQuestion = (editing: Editing): void => opens(editing, <QuestionDialog />)()

export const addItems = (editing: Editing): MenuItem[] => [
  { label: t('edit.panel'), keys: 'n', run: () => createPanel(editing) },
  { label: t('edit.fromQuestion'), run: () => askQuestion(editing) },
  { label: t('edit.fromLibrary'), run: opens(editing, <LibraryChoice />) },
  { label: t('edit.paste'), keys: 'p v', run: () => void paste(editing) },
  LINE,
  { label: t('edit.row'), run: () => void createSection(editing, 'RowsLayout') },
  { label: t('edit.tab'), run: () => void createSection(editing, 'TabsLayout') },
]

export function sectionItems(editing: Editing, steps: Steps, at: number): MenuItem[] {
  const { isV2 } = editing.board.value
  const layout = objectAt(editing.board.value, steps)
  const [sections, own, isTab] = [childrenOf(layout), [...steps, ...childSteps(layout), at, 'spec'], kindOf(layout) === 'TabsLayout']
  const [title, panels] = [textAt(sections[at], 'spec.title'), itemsIn(objectAt(sections[at], 'spec.layout')).map(nameOf)]
  const act = (label: string, said: string, focus: number, change: (board: Board) => Board, lost: string[] = []): MenuItem => ({
    label,
    run: async () => {
      if (!(await mayRemovePanels(editing.board.peek(), title, lost))) return
      editing.change(said, change)
      editing.openRows.value = {}
      showSection(editing, steps, Math.max(0, focus))
    },
  })
  // In the classic form, panels without a row can only stand first.
  const canPass = (to: number): boolean => to in sections && (isV2 || to > 0 || !valueAt(sections[to], 'spec.hideHeader'))
  const shift = (label: string, to: number): MenuItem[] =>
    canPass(to) ? [act(label, t('edit.moveNamed', title), to, (board) => moveSection(board, steps, at, to))] : []
  const nested: MenuItem[] = [
    { label: t('edit.rowInside'), run: () => void createSection(editing, 'RowsLayout', [...own, 'layout']) },
    { label: t('edit.tabInside'), run: () => void createSection(editing, 'TabsLayout', [...own, 'layout']) },
  ]
  return [
    { label: t('edit.sectionSettings'), run: () => openPart({ editview: 'section', of: own.join('.') }) },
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
    act(t('edit.duplicate'), t('edit.duplicateNamed', title), at + 1, (board) =>
      duplicateSection(board, steps, at, t('edit.copyOf', title)),
    ),
    LINE,
    act(t('edit.dissolve'), t('edit.removeNamed', title), at - 1, (board) => dissolveSection(board, steps, at)),
    act(t('edit.removeAll'), t('edit.removeNamed', title), at - 1, (board) => removeSection(board, steps, at), panels),
  ]
}
