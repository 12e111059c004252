// The state of one editing session: the stored dashboard, the edited version and the undo history.
import { batch, computed, signal } from '@preact/signals'
import { createContext, type JSX } from 'preact'
import { useContext } from 'preact/hooks'
import { announce } from '../ui/announce'
import { t } from '../ui/i18n'
import { toDraft, toDashboardJson, enclosingSections, type DashboardDraft } from './document/dashboarddraft'
import { childrenOf, childSteps, isGrid, type Steps } from './document/layout'
import { isDeepEqual, objectAt, type JsonObject } from './json'
import type { Stored } from './stored'

export type LibraryEdit = { name: string; before: JsonObject; model: JsonObject }
/** The data that a save writes: the dashboard, and library panels by uid. */
export type WorkingCopy = { json: JsonObject; library: Record<string, LibraryEdit> }
type UndoStep = { label: string; work: WorkingCopy }
type ChangeOptions = {
  /** Changes with the same key in quick succession, such as typing in a field, form one undo step. */
  key?: string | undefined
  /** The change only moves panels, so no query needs to run again. */
  isMove?: boolean
}

const MAX_UNDO_STEPS = 500
const MERGE_WINDOW_MS = 1500

export class Editing {
  readonly uid: string
  readonly stored
  readonly work
  readonly draft
  readonly isChanged
  readonly undos = signal<UndoStep[]>([])
  readonly redos = signal<UndoStep[]>([])
  /** Incremented by each change that requires the panels to be queried again. */
  readonly revision = signal(0)
  /** Incremented when a newer version may have been stored. */
  readonly remoteChanges = signal(0)
  readonly dialog = signal<JSX.Element | null>(null)
  /** By layout path: the open tab or the last active row. */
  readonly chosen = signal<Record<string, number>>({})
  /** By row path: whether the row is expanded in the editor, regardless of the saved state. */
  readonly openRows = signal<Record<string, boolean>>({})
  /** The panel or section to focus after the grid's next render. */
  readonly wantsFocus = signal('')
  /** The newly added panel, while it is open for the first time. */
  newPanel: string | undefined
  #last: { key: string | undefined; at: number } | undefined

  constructor(uid: string, stored: Stored) {
    const [base, work] = [signal(stored), signal<WorkingCopy>({ json: stored.json, library: {} })]
    this.uid = uid
    this.stored = base
    this.work = work
    this.draft = computed(() => toDraft(work.value.json))
    this.isChanged = computed(() => !isDeepEqual(work.value, { json: base.value.json, library: {} }))
  }

  change(label: string, change: (draft: DashboardDraft) => DashboardDraft, options?: ChangeOptions): void {
    this.set(label, { json: toDashboardJson(change(this.draft.peek()), this.work.peek().json) }, options)
  }

  set(label: string, part: Partial<WorkingCopy>, { key, isMove }: ChangeOptions = {}): void {
    const before = this.work.peek()
    const work = { ...before, ...part }
    const continuesLastStep = key !== undefined && this.#last?.key === key && Date.now() - this.#last.at < MERGE_WINDOW_MS
    batch(() => {
      this.work.value = work
      if (isDeepEqual(before, work)) return
      this.#last = { key, at: Date.now() }
      if (!continuesLastStep) this.undos.value = [...this.undos.peek().slice(1 - MAX_UNDO_STEPS), { label, work: before }]
      this.redos.value = []
      if (!isMove) this.revision.value += 1
    })
  }

  undo = (): void => this.#travel(this.undos, this.redos, (label) => t('edit.undone', label))
  redo = (): void => this.#travel(this.redos, this.undos, (label) => t('edit.redone', label))
  closeDialog = (): void => {
    this.dialog.value = null
  }

  #travel(from: Editing['undos'], to: Editing['undos'], announcement: (label: string) => string): void {
    const step = from.peek().at(-1)
    if (!step) return
    this.#last = undefined
    batch(() => {
      from.value = from.peek().slice(0, -1)
      to.value = [...to.peek(), { label: step.label, work: this.work.peek() }]
      this.work.value = step.work
      this.revision.value += 1
    })
    announce(announcement(step.label))
  }

  /** Switches to another stored version as the base. */
  adopt(label: string, stored: Stored, work: WorkingCopy = { json: stored.json, library: {} }): void {
    batch(() => {
      this.stored.value = stored
      this.set(label, work)
    })
  }

  /** Opens the tabs and rows that enclose a position. New panels are then added there. */
  reveal(steps: Steps): void {
    const sections = enclosingSections(steps)
    const chosen = {
      ...this.chosen.peek(),
      ...Object.fromEntries(sections.map((section) => [section.slice(0, -4).join('.'), Number(section.at(-2))])),
    }
    const open = { ...this.openRows.peek(), ...Object.fromEntries(sections.map((section) => [section.join('.'), true])) }
    if (!isDeepEqual(chosen, this.chosen.peek())) this.chosen.value = chosen
    if (!isDeepEqual(open, this.openRows.peek())) this.openRows.value = open
  }

  chosenIn(steps: Steps): number {
    return Math.min(this.chosen.value[steps.join('.')] ?? 0, childrenOf(objectAt(this.draft.value, steps)).length - 1)
  }

  /** The last active grid within a layout. */
  activeGrid(steps: Steps = ['layout']): Steps {
    const layout = objectAt(this.draft.value, steps)
    return isGrid(layout) || childrenOf(layout).length === 0
      ? steps
      : this.activeGrid([...steps, ...childSteps(layout), this.chosenIn(steps), 'spec', 'layout'])
  }
}

export const EditingContext = createContext<Editing | null>(null)

export function useEditing(): Editing {
  const editing = useContext(EditingContext)
  if (!editing) throw new Error('a part of the editor stands outside of it')
  return editing
}
