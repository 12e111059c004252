// What menus, buttons and keys do to the draft. Each act is one step to undo, and says where the focus goes.
import type { Result } from '../api/result'
import { newQuery } from '../queries/languages'
import { usualSource } from '../queries/sources'
import { announce } from '../ui/announce'
import { ask } from '../ui/ask'
import { errorSentence } from '../ui/errors'
import { t } from '../ui/i18n'
import { toast } from '../ui/toast'
import { copiedPanel } from './copying'
import { addPanel, addSection, duplicatePanel, movePanel, nextName, removePanel } from './document/arranging'
import { placeOf, variableListing, variablesAt, type Board } from './document/board'
import type { Box } from './document/boxes'
import { boxesOf, childrenOf, childSteps, type SectionKind, type Steps } from './document/layout'
import { panelTitle } from './document/names'
import { usersOfResults } from './document/references'
import type { Editing } from './editing'
import { listAt, objectAt, withValue, type JsonObject } from './json'
import { openPart } from './places'
import { converted, upgradedPanel } from './stored'

/** The value of an answer; a failure is told. */
export function valueOrTold<T>(answer: Result<T>): T | undefined {
  if (!answer.ok) toast(errorSentence(answer.error), { state: 'warning' })
  return answer.ok ? answer.value : undefined
}

export function showPanel(editing: Editing, name: string): void {
  editing.reveal(placeOf(editing.board.peek(), name)?.gridSteps ?? [])
  editing.wantsFocus.value = name
}

export function showSection(editing: Editing, steps: Steps, at: number): void {
  const section = [...steps, ...childSteps(objectAt(editing.board.peek(), steps)), at, 'spec']
  editing.reveal(section)
  editing.wantsFocus.value = section.join('.')
}

/** Also adds those of `variables` that the dashboard lacks. Gives the name of the first panel. */
export function insertPanels(editing: Editing, panels: JsonObject[], variables: JsonObject[] = []): string {
  const [name, grid] = [nextName(editing.board.peek()), editing.activeGrid()]
  editing.change(t('edit.addPanel'), (board) => {
    const { steps, lens } = variableListing(board)
    const known = new Set(variablesAt(board, grid).map((variable) => variable['name']))
    const missing = variables.filter((variable) => !known.has(variable['name'])).map((variable) => lens.write(variable))
    const ready = missing.length > 0 ? withValue(board, steps, [...listAt(board, steps), ...missing]) : board
    return panels.reduce<typeof board>((next, panel) => addPanel(next, grid, panel), ready)
  })
  showPanel(editing, name)
  return name
}

export function createPanel(editing: Editing): void {
  const datasource = usualSource()
  const panel = {
    type: 'timeseries',
    title: t('edit.newPanel'),
    datasource,
    targets: [newQuery(datasource, 'A')],
    fieldConfig: { defaults: {}, overrides: [] },
    options: {},
  }
  editing.newPanel = insertPanels(editing, [panel])
  openPart({ editPanel: editing.newPanel })
}

export async function paste(editing: Editing, text?: string): Promise<void> {
  const copied = copiedPanel(text)
  if (!copied) return toast(t('edit.nothingCopied'), { state: 'info' })
  const panel = editing.board.peek().isV2 ? valueOrTold(await upgradedPanel(copied.panel)) : copied.panel
  if (panel) insertPanels(editing, [panel], copied.variables)
}

export function duplicate(editing: Editing, name: string): void {
  const copy = nextName(editing.board.peek())
  editing.change(t('edit.duplicateNamed', panelTitle(editing.board.peek(), name)), (board) => duplicatePanel(board, name))
  showPanel(editing, copy)
}

const MOST_NAMED = 30

export const askToRemove = (title: string, users: string[]): Promise<boolean> =>
  ask({
    title: t('edit.removeNamed', title),
    effect: t('edit.usedBy', users.length, users.slice(0, MOST_NAMED).join(', ')),
    act: t('edit.remove'),
    danger: true,
  })

/** Asks first if other panels show the results of the named ones. */
export async function mayRemovePanels(board: Board, title: string, names: string[]): Promise<boolean> {
  const users = usersOfResults(board, names).map((user) => panelTitle(board, user))
  return users.length === 0 || askToRemove(title, users)
}

export async function remove(editing: Editing, name: string): Promise<void> {
  const title = panelTitle(editing.board.peek(), name)
  if (!(await mayRemovePanels(editing.board.peek(), title, [name]))) return
  const names = boxesOf(placeOf(editing.board.peek(), name)?.grid ?? {}).map((box) => box.name)
  editing.change(t('edit.removeNamed', title), (board) => removePanel(board, name))
  editing.wantsFocus.value = names[names.indexOf(name) + 1] ?? names.at(-2) ?? name
  announce(t('edit.removedSaid', title))
}

export function move(editing: Editing, name: string, steps: Steps, box?: Box, isResized = false): void {
  const title = panelTitle(editing.board.peek(), name)
  const isMove = !isResized && placeOf(editing.board.peek(), name)?.gridSteps.join() === steps.join()
  editing.change(isResized ? t('edit.resizeNamed', title) : t('edit.moveNamed', title), (board) => movePanel(board, name, steps, box), {
    isMove,
  })
  showPanel(editing, name)
}

/** Whether the draft has schema v2 now; a classic one is converted if the person agrees. */
export async function requireV2(editing: Editing): Promise<boolean> {
  if (editing.board.peek().isV2) return true
  const title = t('edit.toV2')
  const effect = t('edit.toV2Effect')
  const json = (await ask({ title, effect, act: title })) && valueOrTold(await converted(editing.work.peek().json, 'v2'))
  if (json) editing.set(title, { json })
  return Boolean(json)
}

export const sectionTitle = (kind: string, count: number): string =>
  kind === 'TabsLayout' ? t('edit.tabNumber', count) : t('edit.rowNumber', count)

/** Without `within`: beside the others of its kind around the last touched place; first rows go into that place, first tabs around all. */
export async function createSection(editing: Editing, kind: SectionKind, within?: Steps): Promise<void> {
  const isTab = kind === 'TabsLayout'
  if (isTab && !(await requireV2(editing))) return
  const grid = editing.activeGrid()
  const list = grid.lastIndexOf(isTab ? 'tabs' : 'rows')
  const steps = within ?? (list >= 0 ? grid.slice(0, list - 1) : isTab ? ['layout'] : grid)
  editing.change(isTab ? t('edit.addTab') : t('edit.addRow'), (board) =>
    addSection(board, steps, kind, (count) => sectionTitle(kind, count)),
  )
  showSection(editing, steps, childrenOf(objectAt(editing.board.peek(), steps)).length - 1)
}
