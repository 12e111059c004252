// Data loading for the alerting pages. All failures are reported in one notice, and state colours are hidden while it is shown.
import { signal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { get } from '../../api/alertcalls'
import { isOutageMode, oldSince } from '../../api/connection'
import { ignored, isRecord } from '../../api/decode'
import type { ApiError, Result } from '../../api/result'
import { loadSession, timeZone } from '../../app/session'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { errorText } from '../../ui/errors'
import { clockText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { useData, type Data } from '../../ui/usedata'
import { useLive, type Live } from '../../ui/uselive'

export type Load<T> = (signal: AbortSignal) => Promise<Result<T>>
/** `at` is when the displayed value was received, in epoch ms, or 0 if no value is displayed. */
type Failure = { error: ApiError; at: number; again: () => void }

/** A slower refresh counts as failed until its response arrives, because a hung node never responds. */
const OVERDUE_MS = 5000
const HEALTH_POLL_INTERVAL_MS = 5000
const OVERDUE: ApiError = { kind: 'unreachable', status: 0, message: 'The node did not respond in time.' }

const failures = signal<Failure[]>([])

export function useFailureReport(error: ApiError | undefined, at: number, again: () => void): void {
  useLayoutEffect(() => {
    if (!error) return undefined
    const failure = { error, at, again }
    failures.value = [...failures.peek(), failure]
    return () => {
      failures.value = failures.peek().filter((one) => one !== failure)
    }
  }, [error, at])
}

/** Like useLive(), but an overdue response is an error, and data is cleared when access to it is denied. */
export function useLiveWithTimeout<T>(load: Load<T>, period: number, key: string): Live<T> {
  const [isOverdue, setOverdue] = useState(false)
  const newest = useRef<AbortSignal>(undefined)
  const timed: Load<T> = async (abort) => {
    newest.current = abort
    const timer = setTimeout(() => setOverdue(true), OVERDUE_MS)
    const response = await load(abort)
    clearTimeout(timer)
    if (newest.current === abort) setOverdue(false)
    return response
  }
  const live = useLive(timed, period, key)
  const isForbidden = live.error?.kind === 'forbidden'
  useEffect(() => void (isForbidden && loadSession()), [isForbidden]) // the user's role may have changed
  if (isForbidden || live.error?.kind === 'signedOut') return { ...live, value: undefined, at: 0 }
  return isOverdue && live.value !== undefined ? { ...live, error: live.error ?? OVERDUE } : live
}

/** Polls secondary data of a page. */
export function usePolled<T>(load: Load<T>, period: number, key = ''): Live<T> {
  const live = useLiveWithTimeout(load, period, key)
  useFailureReport(live.error, live.at, live.again)
  return live
}

/** Like usePolled(), for data that is loaded once, such as a form's options. */
export function useLoaded<T>(key: string, load: Load<T>): Data<T> {
  const data = useData(key, load)
  useFailureReport(data.error, 0, data.again)
  return data
}

const getHealth: Load<null> = (abort) => get('api/health', ignored, abort)

function FailureNotice({ of, isStale, hasDatabaseFault }: { of: Failure[]; isStale: boolean; hasDatabaseFault: boolean }): JSX.Element {
  const times = of.map((one) => one.at).filter(Boolean)
  const cause = hasDatabaseFault ? t('alerting.databaseFault') : `${errorText(of[0]?.error ?? OVERDUE).title}.`
  return (
    <div role="status" class="alert-notice">
      <Banner
        state={hasDatabaseFault ? 'down' : 'degraded'}
        word={isStale ? t('alerting.staleWord') : t('alerting.incompleteWord')}
        act={<Button small label={t('states.retry')} onClick={() => of.forEach((one) => one.again())} />}
      >
        {cause} {times.length > 0 && t('alerting.staleSince', clockText(Math.min(...times), Date.now(), timeZone.value))}
      </Banner>
    </div>
  )
}

/** Wraps the page content. It polls the node's health to name the cause of a failure, and to cover pages that load only once. */
export function Freshness({ children }: { children: ComponentChildren }): JSX.Element {
  const { error, again } = useLiveWithTimeout(getHealth, HEALTH_POLL_INTERVAL_MS, '')
  // In outage mode the states are current and notifications are sent.
  const hasDatabaseFault = !isOutageMode.value && isRecord(error?.body) && error.body['database'] === 'failing'
  const all = error && (hasDatabaseFault || error.kind === 'unreachable') ? [...failures.value, { error, at: 0, again }] : failures.value
  const isStale =
    hasDatabaseFault ||
    (oldSince.value !== undefined && !isOutageMode.value) ||
    all.some((one) => one.at > 0 || one.error.kind === 'unreachable')
  return (
    <>
      {all.length > 0 && <FailureNotice of={all} isStale={isStale} hasDatabaseFault={hasDatabaseFault} />}
      <div class={isStale ? 'stack alert-stale' : 'stack'}>{children}</div>
    </>
  )
}
