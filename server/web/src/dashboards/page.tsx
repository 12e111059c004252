import { useComputed, useSignalEffect, type ReadonlySignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { request, withQuery } from '../api/client'
import { number, object } from '../api/decode'
import { kindOf, type ApiError } from '../api/result'
import { kiosk } from '../app/kiosk'
import { Page } from '../app/page'
import { place, url, type PageProps } from '../app/router'
import { mayOpen, organisationId, settings, user } from '../app/session'
import { statusLate, statusLeft, statusRight, statusZone } from '../app/statusline'
import type { News } from '../live/dashboardnews'
import { visited } from '../live/viewstream'
import { PanelContext } from '../panels/environment'
import { t } from '../ui/i18n'
import { later } from '../ui/later'
import { Failed, Loading } from '../ui/states'
import { BottomBar, Head, Links, Pinned, showsTimeControls } from './bar/head'
import { TimeRail } from './bar/rail'
import { Variables } from './bar/variables'
import { failedSourceOf, statusOf } from './cell'
import { DashboardContext } from './context'
import { closeDialog, openDialog, opened } from './dialogs'
import { Grid } from './grid'
import { useDashboardKeys } from './keys'
import { markReady } from './marks'
import type { DashboardModel } from './dashboardmodel'
import { HOME_UID, openDashboard } from './model'
import { FailingSources, MissingSources, Notices } from './notices'
import { ageText, isStale, measuredAt, now, startAge } from './staleness'
import './dashboard.css'
import '../panels/panels.css'

/** "12 panels, 1 error" */
function countWords(model: DashboardModel): string {
  const panels = model.session.cells.value.filter((cell) => cell.placed.value.type !== 'row')
  const failed = panels.filter((cell) => statusOf(cell) === 'error').length
  return failed ? t('dash.panelsErrors', t('dash.panels', panels.length), t('dash.errors', failed)) : t('dash.panels', panels.length)
}

/** Says in the status line how old the oldest values in the window are, and how many panels there are. */
function useStatus(model: DashboardModel, count: ReadonlySignal<string>) {
  const { session, environment } = model
  useSignalEffect(() => {
    if (!session.ready.value) return
    const shown = session.visible()
    const oldest = Math.min(...shown.map((cell) => measuredAt(session, cell) || Infinity))
    void now.value // which panels are visible is no signal
    statusLeft.value = [...(oldest < Infinity ? [t('dash.age', ageText(oldest))] : []), count.value]
    statusZone.value = model.zone.value
    statusRight.value = environment.sharing.value ? [environment.sharing.value === 1 ? t('keys.sharingCross') : t('keys.sharingTips')] : []
    statusLate.value = session.connection.value === 'lost' || shown.some((cell) => isStale(session, cell) || failedSourceOf(cell) !== undefined)
  })
  useEffect(startAge, [])
}

/** Follows a save and pushed measurements at once where the node has sockets. Elsewhere, the next refresh brings them. */
function useLive(model: DashboardModel) {
  const { session } = model
  const [orgId, hasNews] = [organisationId.value, Boolean(user.value && model.uid !== HOME_UID && settings.value?.liveEnabled)]
  const streams = useComputed(() => {
    const names = session.cells.value.flatMap((cell) => cell.view.value?.streams ?? cell.kept.value?.streams ?? [])
    return [...new Set(names)].join(' ')
  }).value
  const version = session.ready.value ? session.dashboard.peek()?.version : undefined
  useEffect(() => {
    if (!orgId || version === undefined || !(hasNews || streams)) return undefined
    const onNews = (news: News) => {
      model.news.value = news.action === 'deleted' ? news : null
      if (news.action !== 'deleted') session.reopen(false)
    }
    const parts = Promise.all([import('../live/socket'), import('../live/dashboardnews'), streams ? import('../live/streams') : undefined])
    const following = parts.then(([{ keepSocket }, { newsListener }, pushed]) => keepSocket(orgId, [
      ...(hasNews ? [newsListener(orgId, model.uid, version, onNews)] : []),
      ...(pushed ? [pushed.streamsListener(orgId, streams.split(' '), session)] : []),
    ]))
    return () => void following.then((stop) => stop())
  }, [model, orgId, hasNews, streams, version === undefined])
}

function useDialogs(model: DashboardModel): JSX.Element | null {
  const [Component, setComponent] = useState<typeof import('./panelmenu/inspect').default | null>(null)
  const wanted = opened.value?.model === model ? opened.value : null
  useEffect(() => {
    setComponent(null)
    if (!wanted) return
    const load = { annotate: () => import('../annotations/dialog'), inspect: () => import('./panelmenu/inspect'), share: () => import('./sharing/share'), sources: () => import('./missingsources/sourcesdialog'), export: () => import('./sharing/exportdialog') }[wanted.which]()
    void load.then((module) => setComponent(() => module.default))
  }, [wanted])
  useEffect(() => closeDialog, [])
  const inspected = useComputed(() => model.session.ready.value && place.value.query.get('inspect')).value
  useEffect(() => {
    if (inspected) openDialog(model, 'inspect', inspected)
    return inspected ? closeDialog : undefined
  }, [inspected])
  return wanted && Component ? <Component model={model} panel={wanted.panel} onClose={closeDialog} /> : null
}

function refusalError(model: DashboardModel): ApiError | null {
  const refusal = model.session.refusal.value
  // What the reader may no longer see must not stay on the screen.
  if (!refusal || (model.session.dashboard.value && refusal.status !== 403 && refusal.status !== 404)) return null
  return { kind: kindOf(refusal.status), status: refusal.status, message: refusal.message, ...(refusal.messageId ? { messageId: refusal.messageId } : {}) }
}

const useAlertStates = later(() => import('./alertstates'))

/** Asked once the dashboard stands; one without alert rules fetches no code for them. */
function useHasRules({ uid, session }: DashboardModel): boolean {
  const [hasRules, setHasRules] = useState(false)
  const isAsked = session.ready.value && user.value !== undefined && mayOpen('alerting')
  useEffect(() => {
    const path = withQuery('api/alerting/rules', { dashboardUid: uid, limit: 1 })
    if (isAsked && !hasRules) void request(path, object({ total: number })).then((found) => setHasRules(found.ok && found.value.total > 0))
  }, [isAsked])
  return hasRules
}

const useTips = later<object>(() => import('../panels/tips').then(({ Tips }) => ({ default: Tips })))

/** Fetched when the panels are drawn, or when one is pointed at before that. */
function LateTips({ model }: { model: DashboardModel }): JSX.Element | null {
  const Tips = useTips(model.session.ready.value || model.environment.tips.value.length > 0)
  return Tips && <Tips />
}

/** Body of the page once it is known that there is a dashboard. */
function Body({ model }: { model: DashboardModel }): JSX.Element {
  const dialog = useDialogs(model)
  const hasRules = useHasRules(model)
  const AlertStates = useAlertStates(hasRules)
  const mode = kiosk.value
  const bars = mode === 'off' || mode === 'time'
  return (
    <>
      <Pinned>
        <Head />
        {mode === 'off' && <Variables />}
      </Pinned>
      {mode !== 'full' && <Notices />}
      {mode !== 'full' && <FailingSources />}
      <MissingSources />
      {bars && <Links />}
      {bars && showsTimeControls(model) && <TimeRail />}
      <Grid />
      <BottomBar />
      <LateTips model={model} />
      {dialog}
      {hasRules && AlertStates && <AlertStates model={model} />}
    </>
  )
}

/** No such dashboard, not for this reader, or an address that asks for what cannot be. */
function Refused({ error, uid }: { error: ApiError; uid: string }): JSX.Element {
  const acts = (
    <>
      {error.kind === 'refused' && <a class="btn" href={url(`d/${encodeURIComponent(uid)}`)}>{t('dash.asSaved')}</a>}
      <a class="btn" href={url('dashboards')}>{t('dash.toList')}</a>
    </>
  )
  return <><h1 class="visually-hidden">{t('nav.dashboards')}</h1><Failed error={error} acts={acts} /></>
}

function useWall(mode: string) {
  useLayoutEffect(() => {
    if (mode !== 'full') return undefined
    let timer = 0
    const wake = () => {
      document.documentElement.classList.remove('no-cursor')
      clearTimeout(timer)
      timer = window.setTimeout(() => document.documentElement.classList.add('no-cursor'), 3000)
    }
    wake()
    document.addEventListener('pointermove', wake)
    return () => { clearTimeout(timer); document.removeEventListener('pointermove', wake); document.documentElement.classList.remove('no-cursor') }
  }, [mode])
}

function Dashboard({ uid }: { uid: string }): JSX.Element {
  const model = useMemo(() => openDashboard(uid), [uid])
  useEffect(() => () => model.close(), [model])
  useDashboardKeys(model)
  const count = useComputed(() => countWords(model))
  useStatus(model, count)
  useLive(model)
  useWall(kiosk.value)
  const sharing = useComputed(() => model.session.dashboard.value?.graphTooltip ?? 0)
  useLayoutEffect(() => { model.environment.sharing.value = sharing.value }, [sharing.value])
  const error = refusalError(model)
  const ready = model.session.ready.value || error !== null
  useLayoutEffect(() => { if (ready && !error) markReady() }, [ready])
  useEffect(() => { if (error && visited.path) visited.onRefused() }, [error?.status])
  const title = model.session.dashboard.value?.title ?? ''
  return (
    <DashboardContext.Provider value={model}>
      <PanelContext.Provider value={model.environment}>
        <Page name="dashboard" state={ready ? 'ready' : 'loading'} title={title} said={t('dash.ready', count.value)} data={{ 'data-dashboard-uid': uid }} class={`dash kiosk-${kiosk.value}`}>
          {error ? <Refused error={error} uid={uid} /> : model.session.dashboard.value ? <Body model={model} /> : <Loading />}
        </Page>
      </PanelContext.Provider>
    </DashboardContext.Provider>
  )
}

export default function DashboardPage({ params }: PageProps): JSX.Element {
  const uid = params['uid'] ?? ''
  return <Dashboard key={uid} uid={uid} />
}
