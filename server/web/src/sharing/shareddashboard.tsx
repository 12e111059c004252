// Shows a snapshot or a public dashboard to users without an account.
import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { request, send } from '../api/client'
import { boolean, object } from '../api/decode'
import type { SnapshotFacts } from '../api/panelview'
import { ok, type ApiError, type Result } from '../api/result'
import { kiosk } from '../app/kiosk'
import { navigate, place, type PageProps } from '../app/router'
import { timeZone } from '../app/session'
import { HOME_UID } from '../dashboards/model'
import { isZone, offsetText, zoneName } from '../dashboards/time/zone'
import { readView, visited } from '../live/viewstream'
import { exactText } from '../ui/exacttext'
import { t } from '../ui/i18n'
import { Blank, Failed } from '../ui/states'
import { useData } from '../ui/usedata'
import { Placeholder, useDashboardPage } from './dashboardhost'
import pauseIcon from 'icon:pause'
import unplugIcon from 'icon:unplug'

type ViewOptions = { isFixed: boolean; range?: string; snapshot?: SnapshotFacts | undefined; taken?: string }

async function publicViewOptions(path: string, signal: AbortSignal): Promise<Result<ViewOptions>> {
  const response = await request(path, object({ dashboard: object({ timepicker: object({ hidden: boolean }) }) }), { signal })
  return response.ok ? ok({ isFixed: response.value.dashboard.timepicker.hidden }) : response
}

/** Requests a view without panels, because the snapshot itself can be several megabytes. */
async function snapshotViewOptions(path: string, signal: AbortSignal): Promise<Result<ViewOptions>> {
  const response = await send(`${path}/view`, { method: 'POST', body: { panels: [] }, patient: true, signal })
  if (!response.ok) return response
  const options: ViewOptions = { isFixed: true }
  await readView(
    Promise.resolve(response),
    (line) => {
      if (line.kind !== 'dashboard') return
      const zone = line.timezone && isZone(line.timezone) ? zoneName(line.timezone) : timeZone.peek()
      options.snapshot = line.snapshot
      if (line.snapshot) options.taken = t('sharing.takenAt', exactText(line.snapshot.takenAt, zone))
      options.range = t('sharing.range', exactText(line.range.from, zone), exactText(line.range.to, zone), offsetText(line.range.to, zone))
    },
    signal,
  )
  return ok(options)
}

const RANGE_PARAMETERS = ['from', 'to', 'time', 'time.window']

/** The server ignores any other time range, so the URL must not contain one. */
function useFixedRange(isFixed: boolean): void {
  const { query, path } = place.value
  useEffect(() => {
    if (!isFixed || !RANGE_PARAMETERS.some((name) => query.has(name))) return
    const rest = new URLSearchParams([...query].filter(([name]) => !RANGE_PARAMETERS.includes(name)))
    navigate(rest.size ? `?${rest}` : path, { replace: true })
  }, [isFixed, query])
}

function AccessError({ error }: { error: ApiError }): JSX.Element {
  if (error.status === 403)
    return (
      <Blank state="unknown" icon={pauseIcon} title={t('sharing.pausedTitle')}>
        {t('sharing.askSender')}
      </Blank>
    )
  if (error.status === 404 || error.messageId === 'publicdashboards.invalidAccessToken')
    return (
      <Blank state="unknown" icon={unplugIcon} title={t('sharing.goneTitle')}>
        {t('sharing.gone')}
      </Blank>
    )
  return <Failed error={error} />
}

function SharedDashboard({ path, isSnapshot }: { path: string; isSnapshot: boolean }): JSX.Element {
  const Dashboard = useDashboardPage(true)
  const { value, error, again } = useData(path, (signal) => (isSnapshot ? snapshotViewOptions : publicViewOptions)(path, signal))
  useEffect(() => {
    visited.onRefused = again
  })
  useEffect(() => {
    // Read the path immediately: the next page requests its view before this one is unmounted.
    const here = place.peek().path
    return place.subscribe((now) => {
      visited.path = now.path === here ? `${path}/view` : ''
    })
  }, [])
  useFixedRange(value?.isFixed ?? false)
  const what = isSnapshot ? t('sharing.snapshot') : t('sharing.publicDashboard')
  return (
    <>
      {kiosk.value !== 'full' && (
        <header class={`row wrap show-bar${value?.isFixed ? ' fixed-time' : ''}`}>
          <b>{t('app.name')}</b>
          <span class="chip">{what}</span>
          <span class="muted">{value?.range}</span>
          {value?.snapshot?.variables.map(({ label, text }, i) => (
            <span key={i} class="chip" title={text}>
              <span class="k">{label}</span>
              <span class="clip">{text}</span>
            </span>
          ))}
          <span class="grow" />
          <span class="muted">{value?.taken}</span>
        </header>
      )}
      {/* Like the configured home dashboard, it is not stored, so it cannot be watched, starred or exported. */}
      {value && !error && Dashboard ? (
        <Dashboard params={{ uid: HOME_UID }} />
      ) : (
        <Placeholder name="visit" title={what}>
          {error && <AccessError error={error} />}
        </Placeholder>
      )}
    </>
  )
}

export default function SharedDashboardPage({ params: { key, token = '' } }: PageProps): JSX.Element {
  const path = key ? `api/snapshots/${encodeURIComponent(key)}` : `api/public/dashboards/${encodeURIComponent(token)}`
  return <SharedDashboard key={path} path={path} isSnapshot={Boolean(key)} />
}
