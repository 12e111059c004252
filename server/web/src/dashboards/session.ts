// One open dashboard: what is asked when, and what has come. Knows no elements; the page draws from its signals.
import { batch, signal } from '@preact/signals'
import type { DashboardLine, Line, PanelLine, PanelView, Placed, VariableLine, ViewRequest } from '../api/panelview'
import type { StreamEnd } from '../live/viewstream'
import { outdate, receive, release, requestOf, statusOf, type PanelCell, type PanelKey } from './cell'
import type { Choice } from './choice'
import { withRow, type OpenRows } from './openrows'
import { Question } from './question'
import { losesRepeat, placeCells } from './repeats'
import { RunningQuestions } from './runningquestions'
import { ShownAnnotations } from './shownannotations'
import { byOrder, isSameJson, ShownVariables } from './shownvariables'
import type { Surroundings } from './surroundings'
import { withToggledRows } from './toggledrows'
import { VariableTimes } from './variabletimes'

export type Refusal = { status: number; messageId: string; message: string }

const firstRetry = 1000
const longestRetry = 15_000

export class DashboardSession {
  readonly dashboard = signal<DashboardLine | null>(null)
  readonly variables = signal<VariableLine[]>([])
  readonly annotations = new ShownAnnotations()
  readonly cells = signal<PanelCell[]>([])
  readonly ready = signal(false)
  readonly refusal = signal<Refusal | null>(null)
  readonly connection = signal<'up' | 'lost'>('up')
  /** When the node last responded, epoch ms of the browser. Its queries may have failed: `cell.at` has the age of values. */
  readonly lastGood = signal(0)
  /** The range that the server gave the first question of the newest round. That of `dashboard` does not follow a refresh. */
  readonly range = signal<(DashboardLine['range'] & { round: number }) | null>(null)
  readonly busy = signal(false)
  readonly areStreamsInterrupted = signal(false)
  readonly rows = signal<OpenRows>({})

  #choice: Choice = { range: null, timezone: null, variables: {} }
  readonly #times = new VariableTimes()
  #round = 0
  /** The newest round of which data has come */
  #freshRound = 0
  /** The first round with this range and these variables. Older values are not shown in place of an error. */
  #choiceRound = 0
  readonly #running = new RunningQuestions()
  /** Asks only for the layout, after a row was toggled. Any later question brings that too. */
  #forRows: Question | undefined
  #near = new Map<PanelKey, boolean>()
  #observed = false
  #variablesKnown = false
  readonly #shown = new ShownVariables()
  /** The choice and the open rows that the layout was made for */
  #laidOutFor = ''
  /** Responses in a row that changed the page unasked, or that a draining node cut short. Nodes may disagree for a while. */
  #unsettled = 0
  #retry = firstRetry
  #cancelLater: (() => void) | null = null
  #wholeSoon = false
  #cancelRetry: (() => void) | null = null
  readonly #around: Surroundings

  constructor(around: Surroundings) { this.#around = around }

  /** Asks for everything anew: first opening, another range, other variables. Data that is on the screen stays until new data comes. */
  open(choice: Choice) {
    const isOtherTab = JSON.stringify(choice.sections?.tabs) !== JSON.stringify(this.#choice.sections?.tabs)
    if (this.dashboard.value) this.#shown.noteSelection(this.#choice.variables, choice.variables)
    if (!isSameJson(choice.range, this.#choice.range)) this.#shown.noteTimeChange()
    this.#unsettled = 0
    this.#choice = choice
    this.#choiceRound = this.#round + 1
    this.#whole(isOtherTab)
  }

  /** After the dashboard itself has changed. A new version needs no `forgetsDefaults`, because the server sees to that. */
  reopen(forgetsDefaults = true) {
    if (forgetsDefaults) this.#shown.forgetDefaults()
    this.open(this.#choice)
  }

  /** Asks for the variables, the layout and the panels near the window again. Does nothing while variables are on their way. */
  refresh() {
    if (([...this.#running].some((one) => one.whole) && !this.#variablesSettled()) || this.connection.value === 'lost') return
    this.#shown.noteTimeChange()
    this.#unsettled = 0
    this.#round += 1
    this.#times.noteRefresh(this.#around.now())
    this.#askNear()
    if (!this.#running.size && this.dashboard.value) void this.#run({ ...this.baseRequest(), panels: [] }, [], false)
  }

  /** Asks at once for one panel, for example after its error. */
  retry(key: PanelKey) {
    const cell = this.cells.value.find((one) => one.key === key)
    if (!cell) return
    cell.round = -1
    cell.asked = -1
    cell.etag = undefined
    this.#near.set(key, true)
    if (this.variables.value.some((one) => one.type === 'query' && one.state === 'error')) this.#whole()
    else this.#askNear()
  }

  /** Asks again for panels whose data has changed. */
  update(cells: PanelCell[]) {
    for (const cell of cells) cell.round = cell.asked = -1
    this.#askNear()
  }

  changeTable(key: PanelKey, change: Pick<PanelCell, 'frame' | 'allRows' | 'footerFilters'>) {
    const cell = this.cells.value.find((one) => one.key === key)
    if (!cell) return
    Object.assign(cell, change, { etag: undefined })
    // An answer that is on its way has other rows, and must not count.
    if (cell.asking.peek()) this.#whole()
    else this.retry(key)
  }

  /** The panels that are kept up to date. Those far from the window wait until they come near. */
  current(): PanelCell[] {
    return this.cells.value.filter((cell) => this.#near.has(cell.key) || cell.round === this.#round)
  }

  /** The panels in the window. */
  visible(): PanelCell[] {
    return this.cells.value.filter((cell) => this.#near.get(cell.key))
  }

  switchAnnotations(key: string, isOn: boolean) {
    this.annotations.switches.value = { ...this.annotations.switches.value, [key]: isOn }
    this.#soon(true)
  }

  /** Visitors get no `repeatValues`, so their clones are known by `repeatIndex`. */
  toggleRow(row: Placed, open: boolean) {
    const isVisitor = this.dashboard.value?.orgId === 0
    this.rows.value = withRow(this.rows.value, row, open, (isVisitor ? row.repeatIndex : row.repeatValues) !== undefined)
    this.#askLayout()
  }

  toggleRows(open: boolean) {
    const rows = this.cells.value.filter((cell) => cell.placed.value.type === 'row')
    if (!rows.length) return
    this.rows.value = { rows: Object.fromEntries(rows.map((cell) => [cell.placed.value.id, open])) }
    this.#askLayout()
  }

  /** Panels that are shown or on their way are left alone. Those of an opened row are asked for when they come near. */
  #askLayout() {
    if (this.connection.value === 'lost' || !this.#variablesSettled()) return this.#soon(true)
    void this.#run({ ...this.baseRequest(), panels: [] }, [], false)
    this.#forRows = [...this.#running].at(-1)
  }

  /** A panel came near the window (`visible`: into it) or went away (null). */
  near(changes: Iterable<[PanelKey, boolean | null]>) {
    for (const [key, visible] of changes) if (visible === null) this.#near.delete(key); else this.#near.set(key, visible)
    this.#observed = true
    this.#checkReady()
    this.#soon(false)
  }

  /** Stops everything; nothing is asked or changed afterwards. */
  close() {
    this.#cancelLater?.()
    this.#cancelRetry?.()
    this.#abortAll()
    this.#around.queue.clear()
  }

  /** Gathers what happens at once into one question; a question for all makes one for a part needless. */
  #soon(whole: boolean) {
    this.#cancelLater?.()
    this.#wholeSoon ||= whole
    this.#cancelLater = this.#around.later(this.#unsettled > 2 && !this.#wholeSoon ? this.#pause() : this.ready.value ? 60 : 0, () => { if (this.#wholeSoon) this.#whole(); else this.#askNear() })
  }

  #pause(): number {
    return Math.min(50 * 2 ** this.#unsettled, longestRetry)
  }

  #abortAll(except?: Question) {
    for (const one of this.#running) if (one !== except) this.#running.cancel(one)
    for (const cell of this.cells.value) {
      if (except?.owes.includes(cell)) cell.asked = except.round
      else release(cell)
    }
  }

  /** What every request for this page has in common. */
  baseRequest(): ViewRequest {
    const { range, timezone, compareWith, rounded, variables, sections } = this.#choice
    return {
      from: range?.from ?? '', to: range?.to ?? '', ...(timezone ? { timezone } : {}), ...this.#around.reader(), variables, ...sections,
      ...(compareWith ? { compareWith } : {}), ...this.#times.inRequest(range, this.#around.now()), ...(this.#shown.state && { shown: this.#shown.state }),
      ...(rounded ? { rounded } : {}), ...this.rows.value, ...(this.annotations.switches.value && { annotations: this.annotations.switches.value }),
    }
  }

  #whole(isOtherLayout = false) {
    this.#abortAll()
    this.#cancelRetry?.()
    this.#wholeSoon = false
    this.#round += 1
    this.#variablesKnown = false
    this.#times.noteRefresh(this.#around.now())
    const known = this.dashboard.value !== null && !isOtherLayout
    const cells = known ? this.#wanted() : []
    void this.#run(known ? { ...this.baseRequest(), panels: this.#take(cells) } : { ...this.baseRequest(), window: this.#around.window() }, cells, true)
  }

  /** Panels near the window whose data is not of this round, unless an answer is still owed: a slow one holds up no others. Those in the window first, then in the order of the page. */
  #wanted(): PanelCell[] {
    const cells = this.cells.value.filter((cell) => this.#near.has(cell.key) && cell.round !== this.#round && cell.asked <= cell.round && cell.placed.value.type !== 'row')
    return [...cells.filter((cell) => this.#near.get(cell.key)), ...cells.filter((cell) => !this.#near.get(cell.key))]
  }

  #take(cells: PanelCell[]): NonNullable<ViewRequest['panels']> {
    return cells.map((cell) => {
      cell.asked = this.#round
      cell.askedAt = this.#around.now()
      cell.size = this.#around.sizeOf(cell.placed.value)
      cell.asking.value = true
      return { ...requestOf(cell), ...cell.size }
    })
  }

  #askNear() {
    if (!this.dashboard.value || this.connection.value === 'lost') return
    const cells = this.#wanted()
    if (cells.length && this.#running.makeRoom(cells, (cell) => this.#near.get(cell.key))) void this.#run({ ...this.baseRequest(), panels: this.#take(cells) }, cells, false)
  }

  async #run(request: ViewRequest, owes: PanelCell[], whole: boolean) {
    const one = new Question(request, owes, whole, this.#round)
    if (this.#forRows) this.#running.cancel(this.#forRows)
    this.#running.add(one)
    this.busy.value = true
    const end = await this.#around.ask(request, (line) => { if (!one.abort.signal.aborted) this.#line(line, one) }, one.abort.signal)
    if (!this.#running.delete(one)) return
    if (end.kind === 'end' && !one.cells) batch(() => this.#adoptHead(one))
    if (end.kind === 'end' && !one.hasAnnotations && one.round === this.#round) this.annotations.show({ items: [] }) // an empty line is not sent
    this.busy.value = this.#running.size > 0
    this.#finish(end, one)
  }

  #line(line: Line, question: Question) {
    this.connection.value = 'up'
    if (line.kind === 'panel') this.refusal.value = null
    if (line.kind === 'panel') this.#panelLine(line, question)
    else if (line.kind === 'dashboard' || line.kind === 'variable') this.#headLine(line, question)
    else if (line.kind === 'annotations') {
      question.hasAnnotations = true
      this.annotations.show(line)
    } else if (line.kind === 'error') this.refusal.value = { status: 0, messageId: line.messageId, message: line.message }
  }

  /** A layout that is not final only fills an empty page or toggles rows. Variables of the version on the page are shown as they come. */
  #headLine(line: DashboardLine | VariableLine, question: Question) {
    question.head.add(line)
    batch(() => {
      if (question.head.isFinal) this.#adoptHead(question)
      else if (line.kind === 'variable') { if (!question.isOtherVersion(this.dashboard.value)) this.#showVariable(line, question) }
      else if (!this.dashboard.value) this.#showLayout(line, question)
      else if (question.hasRows(this.rows.value) && !question.isOtherVersion(this.dashboard.value)) this.#showRows(this.dashboard.value, line)
    })
    this.#checkReady()
  }

  #showRows(shown: DashboardLine, early: DashboardLine) {
    const layout = withToggledRows(shown.layout, early.layout)
    if (isSameJson(layout, shown.layout)) return
    this.cells.value = placeCells(this.cells.value, layout)
    this.dashboard.value = { ...shown, layout }
  }

  #showVariable(line: VariableLine, question: Question) {
    const shown = this.variables.value.find((one) => one.name === line.name)
    if (isSameJson(shown, line)) return
    if (shown && !isSameJson(shown.current.value, line.current.value)) this.#outdateOthers(question)
    this.variables.value = [...this.variables.value.filter((one) => one !== shown), line].toSorted(byOrder(question.head.dashboard?.variables))
  }

  /** Only what `question` brings belongs to the labels on the page from now on. */
  #outdateOthers(question: Question) {
    question.hasChanged = true
    this.#abortAll(question)
    for (const cell of this.cells.value) if (!question.answered.has(cell)) outdate(cell)
  }

  #adoptHead(question: Question) {
    const { dashboard, variables } = question.head
    if (!dashboard) return
    const before = this.cells.value
    if (question.isOtherVersion(this.dashboard.value)) this.#outdateOthers(question)
    for (const line of variables) this.#showVariable(line, question)
    const resets = this.#shown.adopt(dashboard, variables, this.#choice.variables, question.request.shown)
    this.#choice = { ...this.#choice, variables: { ...this.#choice.variables, ...resets } }
    const laidOutFor = JSON.stringify([this.#choice, this.#choiceRound, question.request.rows, question.request.rowClones])
    // While the variable of a repeat fails, its clones stay with their last values, as other panels do.
    const failure = dashboard.orgId && !question.hasChanged && laidOutFor === this.#laidOutFor && variables.find((one) => one.error)?.error
    if (failure && losesRepeat(this.dashboard.value?.layout ?? [], dashboard.layout)) question.failure = failure
    else if (question.hasRows(this.rows.value) || question.hasChanged) this.#showLayout(dashboard, question)
    if (!question.hasRows(this.rows.value) && question.hasChanged) this.#soon(true)
    this.#laidOutFor = laidOutFor
    question.cells = new Map(this.cells.value.map((cell) => [cell.key, cell]))
    for (const line of question.held.splice(0)) this.#panelLine(line, question)
    if (Object.keys(resets).length) this.#around.reset?.(resets, question.request.shown?.changed !== undefined)
    question.hasChanged ||= before !== this.cells.value
    if (question.hasChanged && !question.whole) {
      this.#unsettled += 1
      this.#soon(false)
    }
  }

  #showLayout(line: DashboardLine, question: Question) {
    this.#times.noteLoad(this.#choice.range, line.range)
    if (question.round > (this.range.peek()?.round ?? -1)) this.range.value = { ...line.range, round: question.round }
    const shown = this.dashboard.value
    this.refusal.value = null
    if (!isSameJson(shown?.layout, line.layout)) {
      const known = this.cells.value
      this.cells.value = placeCells(known, line.layout)
      if (known.length !== line.layout.length || this.cells.value.some((cell, index) => cell !== known[index])) this.#observed = false
    }
    if (question.whole || !isSameJson({ ...shown, range: shown?.range.raw }, { ...line, range: line.range.raw })) {
      this.dashboard.value = line
      if (line.variables) this.variables.value = this.variables.value.filter((one) => line.variables.includes(one.name))
    }
    question.updateOwed(this.cells.value)
  }

  #panelLine(line: PanelLine, question: Question) {
    const { round } = question
    const cell = question.cellOf(line, this.dashboard.value, this.cells.value)
    if (!cell && !question.cells) question.held.push(line)
    if (!cell || cell.round >= round) return
    const view = line.view ?? question.views.get(line.etag)
    question.answered.add(cell)
    cell.pending = line
    // Code that an older answer waited for must not push a newer one out of the queue.
    const draw = () => { if (cell.pending === line) this.#around.queue.add(`panel ${cell.serial}`, this.#observed && !this.#near.get(cell.key) ? 1 : 0, () => this.#receive(cell, line, view)) }
    const code = line.view && this.#around.drawable(line.view)
    cell.round = round
    if (this.ready.peek() && round > this.#freshRound) [this.#freshRound, this.lastGood.value] = [round, this.#around.now()]
    if (code) void code.finally(draw)
    else draw()
  }

  #receive(cell: PanelCell, line: PanelLine, view: PanelView | null | undefined) {
    if (cell.pending !== line) return
    cell.pending = undefined
    batch(() => {
      cell.etag = line.etag
      cell.asking.value = false
      if (view) receive(cell, view, this.#around.now(), this.#choiceRound)
    })
    this.#around.drawn?.(cell)
    this.#checkReady()
  }

  #finish(end: StreamEnd, question: Question) {
    if (end.kind === 'cancelled') return
    if (end.kind === 'refused') {
      this.refusal.value = end
      for (const cell of question.owes) cell.asked = -1
      this.#around.queue.add('settle', 2, () => { for (const cell of this.cells.value) cell.asking.value = false })
      return
    }
    if (question.whole && end.kind === 'end') this.#variablesKnown = true
    this.#around.queue.add(`settle ${question.id}`, 2, () => this.#settle(end, question))
  }

  /** After the last line has been drawn: what was asked and not answered is asked again, later if no node was reached. */
  #settle(end: StreamEnd, question: Question) {
    const unanswered = question.unanswered()
    unanswered.forEach(release)
    if (end.kind === 'end') {
      for (const cell of unanswered) if (this.#near.has(cell.key)) this.#unanswered(cell, question)
      if (!question.hasChanged) this.#unsettled = 0
      this.connection.value = 'up'
      this.lastGood.value = this.#around.now()
      this.#retry = firstRetry
      this.#checkReady()
      if (this.#wanted().length) this.#soon(false)
      return
    }
    if (end.kind === 'lost') this.connection.value = 'lost'
    const partly = end.kind === 'moved' && (!question.whole || question.cells !== undefined) && this.dashboard.value !== null && this.#variablesSettled()
    this.#again(end.kind === 'moved' ? this.#pause() : this.#retry, () => { if (partly) this.#askNear(); else this.#whole() })
    if (end.kind === 'lost') this.#retry = Math.min(this.#retry * 2, longestRetry)
    else this.#unsettled += 1
  }

  /** The server left a panel out though it was asked for: said on the panel, so that it is not asked for ever. */
  #unanswered(cell: PanelCell, { round, failure }: Question) {
    cell.etag = undefined
    cell.round = round
    const { type, title } = cell.placed.value
    receive(cell, { type, title, state: 'error', error: { messageId: 'panel.unanswered', message: failure } }, this.#around.now(), this.#choiceRound)
  }

  #again(ms: number, run: () => void) {
    this.#cancelRetry?.()
    this.#cancelRetry = this.#around.later(ms, run)
  }

  #variablesSettled(): boolean {
    const names = this.dashboard.value?.variables
    const known = this.#variablesKnown || (names !== undefined && names.every((name) => this.variables.value.some((one) => one.name === name)))
    return known && !this.variables.value.some((one) => one.state === 'loading')
  }

  #checkReady() {
    const dashboard = this.dashboard.value
    if (this.ready.value || !dashboard || (!this.#observed && dashboard.layout.length)) return
    if (!this.#variablesSettled()) return
    const waits = this.cells.value.some((cell) => this.#near.get(cell.key) && cell.placed.value.type !== 'row' && statusOf(cell) === 'loading')
    if (!waits) this.ready.value = true
  }
}
