// Editor actions for menus, buttons and shortcuts. Each action is one undo step and sets the next focus target.
import type { Result } from '../api/result'
import { newQuery } from '../queries/languages'
import { defaultSource } from '../queries/sources'
import { announce } from '../ui/announce'
import { ask } from '../ui/ask'
import { errorSentence } from '../ui/errors'
import { t } from '../ui/i18n'
import { toast } from '../ui/toast'
import { copiedPanel } from './copying'
import { addPanel, addSection, duplicatePanel, movePanel, nextName, removePanel } from './document/arranging'
import { positionOf, variableListing, variablesAt, type DashboardDraft } from './document/dashboarddraft'
import type { Box } from './document/boxes'
import { boxesOf, childrenOf, childSteps, type SectionKind, type Steps } from './document/layout'
import { panelTitle } from './document/names'
import { dependentPanels } from './document/references'
import type { Editing } from './editing'
import { listAt, objectAt, withValue, type JsonObject } from './json'
import { openEditorView } from './views'
import { convertSchema, upgradePanel } from './stored'

/** Returns the result's value, or shows the error in a toast. */
export function valueOrToast<T>(response: Result<T>): T | undefined {
  if (!response.ok) toast(errorSentence(response.error), { state: 'warning' })
  return response.ok ? response.value : undefined
}

export function showPanel(editing: Editing, name: string): void {
  editing.reveal(positionOf(editing.draft.peek(), name)?.gridSteps ?? [])
  editing.wantsFocus.value = name
}

export function showSection(editing: Editing, steps: Steps, at: number): void {
  const section = [...steps, ...childSteps(objectAt(editing.draft.peek(), steps)), at, 'spec']
  editing.reveal(section)
  editing.wantsFocus.value = section.join('.')
}

/** Also adds any of `variables` that the dashboard lacks. Returns the name of the first panel. */
export function insertPanels(editing: Editing, panels: JsonObject[], variables: JsonObject[] = []): string {
  const [name, grid] = [nextName(editing.draft.peek()), editing.activeGrid()]
  editing.change(t('edit.addPanel'), (draft) => {
    const { steps, lens } = variableListing(draft)
    const known = new Set(variablesAt(draft, grid).map((variable) => variable['name']))
    const missing = variables.filter((variable) => !known.has(variable['name'])).map((variable) => lens.write(variable))
    const ready = missing.length > 0 ? withValue(draft, steps, [...listAt(draft, steps), ...missing]) : draft
    return panels.reduce<typeof draft>((next, panel) => addPanel(next, grid, panel), ready)
  })
  showPanel(editing, name)
  return name
}

export function createPanel(editing: Editing): void {
  const datasource = defaultSource()
  const panel = {
    type: 'timeseries',
    title: t('edit.newPanel'),
    datasource,
    targets: [newQuery(datasource, 'A')],
    fieldConfig: { defaults: {}, overrides: [] },
    options: {},
  }
  editing.newPanel = insertPanels(editing, [panel])
  openEditorView({ editPanel: editing.newPanel })
}

export async function paste(editing: Editing, text?: string): Promise<void> {
  const copied = copiedPanel(text)
  if (!copied) return toast(t('edit.nothingCopied'), { state: 'info' })
  const panel = editing.draft.peek().isV2 ? valueOrToast(await upgradePanel(copied.panel)) : copied.panel
  if (panel) insertPanels(editing, [panel], copied.variables)
}

export function duplicate(editing: Editing, name: string): void {
  const copy = nextName(editing.draft.peek())
  editing.change(t('edit.duplicateNamed', panelTitle(editing.draft.peek(), name)), (draft) => duplicatePanel(draft, name))
  showPanel(editing, copy)
}

const MAX_NAMED = 30

export const confirmRemove = (title: string, users: string[]): Promise<boolean> =>
  ask({
    title: t('edit.removeNamed', title),
    effect: t('edit.usedBy', users.length, users.slice(0, MAX_NAMED).join(', ')),
    act: t('edit.remove'),
    danger: true,
  })

/** Asks for confirmation if other panels use the query results of the named panels. */
export async function confirmRemovePanels(draft: DashboardDraft, title: string, names: string[]): Promise<boolean> {
  const users = dependentPanels(draft, names).map((user) => panelTitle(draft, user))
  return users.length === 0 || confirmRemove(title, users)
}

export async function remove(editing: Editing, name: string): Promise<void> {
  const title = panelTitle(editing.draft.peek(), name)
  if (!(await confirmRemovePanels(editing.draft.peek(), title, [name]))) return
  const names = boxesOf(positionOf(editing.draft.peek(), name)?.grid ?? {}).map((box) => box.name)
  editing.change(t('edit.removeNamed', title), (draft) => removePanel(draft, name))
  editing.wantsFocus.value = names[names.indexOf(name) + 1] ?? names.at(-2) ?? name
  announce(t('edit.removedSaid', title))
}

export function move(editing: Editing, name: string, steps: Steps, box?: Box, isResized = false): void {
  const title = panelTitle(editing.draft.peek(), name)
  const isMove = !isResized && positionOf(editing.draft.peek(), name)?.gridSteps.join() === steps.join()
  editing.change(isResized ? t('edit.resizeNamed', title) : t('edit.moveNamed', title), (draft) => movePanel(draft, name, steps, box), {
    isMove,
  })
  showPanel(editing, name)
}

/** Converts a classic draft to schema v2 after confirmation. Returns whether the draft now uses schema v2. */
export async function requireV2(editing: Editing): Promise<boolean> {
  if (editing.draft.peek().isV2) return true
  const title = t('edit.toV2')
  const effect = t('edit.toV2Effect')
  const json = (await ask({ title, effect, act: title })) && valueOrToast(await convertSchema(editing.work.peek().json, 'v2'))
  if (json) editing.set(title, { json })
  return Boolean(json)
}

export const sectionTitle = (kind: string, count: number): string =>
  kind === 'TabsLayout' ? t('edit.tabNumber', count) : t('edit.rowNumber', count)

/**
 * Without `within`, the section is added next to sections of the same kind around the last active position. The first row goes into that
 * position, and the first tab wraps the whole dashboard.
 */
export async function createSection(editing: Editing, kind: SectionKind, within?: Steps): Promise<void> {
  const isTab = kind === 'TabsLayout'
  if (isTab && !(await requireV2(editing))) return
  const grid = editing.activeGrid()
  const list = grid.lastIndexOf(isTab ? 'tabs' : 'rows')
  const steps = within ?? (list >= 0 ? grid.slice(0, list - 1) : isTab ? ['layout'] : grid)
  editing.change(isTab ? t('edit.addTab') : t('edit.addRow'), (draft) =>
    addSection(draft, steps, kind, (count) => sectionTitle(kind, count)),
  )
  showSection(editing, steps, childrenOf(objectAt(editing.draft.peek(), steps)).length - 1)
}
