// One open dashboard as the page sees it: the address says what is wanted, the session fetches it, the environment draws it.
import { batch, computed, effect, signal, untracked, type ReadonlySignal } from '@preact/signals'
import { send } from '../api/client'
import { noteAnswer } from '../api/connection'
import type { Annotation, Placed } from '../api/panelview'
import { navigate, place } from '../app/router'
import { reader, timeZone } from '../app/session'
import { createAsk, takeEarlyView, type Ask } from '../live/viewstream'
import { missingCode } from '../panels/body'
import { isPhone } from '../ui/phone'
import { keyOf, type PanelCell } from './cell'
import { openDialog } from './dialogs'
import { createDrawQueue } from './drawqueue'
import { createEnvironment } from './environment'
import { markFirstPanel } from './marks'
import { isAnnotatable } from './panelmenu/panelactions'
import { findCell } from './repeats'
import { DashboardSession } from './session'
import type { Surroundings } from './surroundings'
import type { VariableValues } from './shownvariables'
import { absoluteText, between, resolveRange, shareable, shift, zoomOut, type Instants, type RangeText } from './time/range'
import { isZone, zoneName } from './time/zone'
import { readTabs, readUrl, refreshMs, writeUrl, type UrlChange } from './urlstate'
import type { DashboardModel } from './dashboardmodel'

/** Under which the node shows the home dashboard of its settings, which is not stored. */
export const HOME_UID = '~home'

const headPx = 36
const sidePx = 18

/** Size of a panel's drawing area in this window, as the engine needs it to choose steps. */
export function panelSize(placed: Pick<Placed, 'w' | 'h'>): { width: number; height: number } {
  const columns = isPhone() ? 24 : placed.w
  return { width: Math.max(40, Math.round((innerWidth - 16) * columns / 24 - sidePx)), height: Math.max(20, placed.h * 38 - 8 - headPx) }
}

const aloneSize = () => panelSize({ w: 24, h: Math.floor(innerHeight / 38) })

const fallback: RangeText = { from: 'now-6h', to: 'now' }

function createSession(uid: string, ask: Ask | undefined, viewedKey: () => string | null, reset: NonNullable<Surroundings['reset']>): DashboardSession {
  const early = takeEarlyView(uid, location.search)
  return new DashboardSession({
    ask: ask ?? createAsk(uid, (path, options) => send(path, { ...options, patient: false, headers: { Accept: 'application/x-ndjson' } }), early, (response) => noteAnswer(response, performance.now() - (early?.began ?? 0), Date.now())),
    queue: createDrawQueue(), now: () => Date.now(),
    later: (ms, run) => { const timer = setTimeout(run, ms); return () => clearTimeout(timer) },
    window: () => ({ width: innerWidth, height: innerHeight }),
    reader: () => reader.peek(),
    reset,
    sizeOf: (placed) => (keyOf(placed.id, placed.repeatIndex) === viewedKey() ? aloneSize() : panelSize(placed)),
    drawable: missingCode,
    drawn: (cell: PanelCell) => { if (cell.view.peek()?.state === 'done') markFirstPanel() },
  })
}

/** The moments that the server gave the range at the last refresh. The browser's clock only bridges the time until it answers. */
function followInstants(session: DashboardSession, range: ReadonlySignal<RangeText>, zone: ReadonlySignal<string>): ReadonlySignal<Instants> {
  return computed(() => {
    const line = session.dashboard.value
    const text = range.value
    const said = session.range.value
    if (said?.raw.from === text.from && said.raw.to === text.to) return { from: said.from, to: said.to }
    const now = session.lastGood.value || Date.now()
    return resolveRange(text, { now, zone: zone.value, weekStart: line?.weekStart, fiscalStart: line?.fiscalStart }) ?? { from: now - 6 * 3_600_000, to: now }
  })
}

/** `ask` stands in for the view of the stored dashboard. */
export function openDashboard(uid: string, ask?: Ask): DashboardModel {
  const session: DashboardSession = createSession(uid, ask, () => viewedKey.peek(), (values, followsSelection) => {
    // A playlist pauses when its address changes, which a host that goes away must not cause.
    if (followsSelection || !place.peek().path.startsWith('playlists/')) following.write(values)
  })
  const url = computed(() => readUrl(place.value.query))
  const viewedKey = computed(() => url.value.viewPanel && (findCell(session.cells.value, url.value.viewPanel)?.key ?? url.value.viewPanel))
  const range = computed(() => url.value.range ?? session.dashboard.value?.range.raw ?? fallback)
  const zone = computed(() => {
    const said = url.value.timezone ?? session.dashboard.value?.timezone ?? ''
    return said && said !== 'browser' && isZone(said) ? zoneName(said) : timeZone.value
  })
  const instants = followInstants(session, range, zone)
  const refresh = computed(() => url.value.refresh ?? session.dashboard.value?.refresh ?? '')
  const change = (what: UrlChange, options: { replace?: boolean } = {}) => navigate(writeUrl(location.search, what) || location.pathname, options)
  const setRange = (text: RangeText) => change({ range: shareable(text, { now: Date.now(), zone: zone.peek() }) })
  const setInstants = (wanted: Instants) => setRange(absoluteText(wanted))
  const alerts = { badgeOf: signal(() => null), bands: signal<Annotation[]>([]) }
  const environment = createEnvironment(zone, computed(() => [...session.annotations.items.value, ...alerts.bands.value]), {
    select: (from, to, key) => {
      const shiftMs = session.cells.peek().find((cell) => cell.key === key)?.view.peek()?.timeShiftMs ?? 0
      setInstants(between(from + shiftMs, to + shiftMs))
    },
    zoomOut: () => setInstants(zoomOut(instants.peek(), 2, Date.now())),
    zoomIn: (at) => { const { from, to } = instants.peek(); const quarter = (to - from) / 4; setInstants({ from: at - quarter, to: at + quarter }) },
    chooseFrame: (key, frame) => session.changeTable(key, { frame }),
    loadAllRows: (key) => session.changeTable(key, { allRows: true }),
    filterFooter: (key, footerFilters) => session.changeTable(key, { footerFilters }),
    annotate: (key, from, to) => { if (isAnnotatable(model)) openDialog(model, 'annotate', key, { from, to }) },
  })
  const model: DashboardModel = {
    uid, session, environment, url, viewedKey, range, instants, zone, refresh, pointed: signal(null), news: signal(null), alerts, change, setRange, setInstants,
    shiftRange: (direction) => setInstants(shift(instants.peek(), direction, Date.now())),
    zoomRange: (factor) => setInstants(zoomOut(instants.peek(), factor, Date.now())),
    setVariable: (name, values, again = false) => change({ variables: { [name]: values } }, { replace: again }),
    reload: () => session.refresh(),
    close: () => { for (const stop of stops) stop() },
  }
  const following = followUrl(model)
  const stops = [following.stop, followRefresh(model), followViewedPanel(model), () => session.close()]
  return model
}

/** A change of range, zone, tabs or variables in the address, also by Back, asks for everything anew; the address of another page does not. */
function followUrl({ session, url, change }: DashboardModel): { write(variables: VariableValues): void; stop(): void } {
  const ours = () => place.value.path.split('/')[1]
  const uid = ours()
  let before = ''
  let revealed = ''
  const choiceText = () => JSON.stringify([{ ...url.value, viewPanel: null, refresh: null }, readTabs(place.value.query), reader.value])
  /** Puts values into the address that the session already has. */
  const write = (variables: VariableValues) => batch(() => {
    if (ours() !== uid) return
    change({ variables }, { replace: true })
    before = choiceText()
  })
  const stop = effect(() => {
    const { range, timezone, compareWith, rounded, variables, viewPanel } = url.value
    const [tabs, reveal] = [readTabs(place.value.query), viewPanel ?? place.value.query.get('inspect') ?? '']
    const wanted = choiceText()
    const mayOpenSection = reveal !== revealed && untracked(() => session.dashboard.value?.sections || revealed || !findCell(session.cells.value, reveal))
    if ((wanted === before && !mayOpenSection) || ours() !== uid) return
    before = wanted
    revealed = reveal
    untracked(() => session.open({ range, timezone, compareWith, rounded, variables, sections: { tabs, reveal } }))
  })
  return { write, stop }
}

/** A panel that is viewed alone is queried again at that width. */
function followViewedPanel({ session, viewedKey }: DashboardModel): () => void {
  return effect(() => {
    const cell = session.cells.value.find(({ key }) => key === viewedKey.value)
    if (!cell || !session.ready.value || session.busy.value || cell.asking.value || cell.size?.width === aloneSize().width) return
    cell.size = aloneSize()
    untracked(() => session.retry(cell.key))
  })
}

/** Asks again each period while the page is seen; once more when it is seen again after a period unseen. */
function followRefresh({ session, refresh }: DashboardModel): () => void {
  let last = Date.now()
  const tick = () => {
    if (document.hidden) return
    last = Date.now()
    session.refresh()
  }
  const stop = effect(() => {
    const period = refreshMs(refresh.value) ?? 0
    if (!period) return undefined
    const timer = setInterval(tick, period)
    const seen = () => { if (!document.hidden && Date.now() - last >= period) tick() }
    document.addEventListener('visibilitychange', seen)
    return () => { clearInterval(timer); document.removeEventListener('visibilitychange', seen) }
  })
  return stop
}
