// The server's totals of undelivered notifications: as a banner, on the tab, and on each contact point.
import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { withQuery } from '../../api/client'
import { getDeliveryTotals, problemsIn, type DeliveryCounts, type DeliveryTotals } from '../../api/deliverystatus'
import { url } from '../../app/router'
import { may } from '../../app/session'
import { Banner } from '../../ui/banner'
import { errorSentence } from '../../ui/errors'
import { countText, lengthText } from '../../ui/format'
import { Glyph, StateWord, type State } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { useLiveWithTimeout } from './loading'
import './notifications.css'

const POLL_INTERVAL_MS = 5000
const MAX_NAMED = 5

/** Undefined while the totals are loading or after the last request failed. */
export const deliveryTotals = signal<DeliveryTotals | undefined>(undefined)
const isUnavailable = signal(false)
const reloadCount = signal(0)
export const reloadDeliveryTotals = (): void => {
  reloadCount.value += 1
}

const stateOf = (counts: DeliveryCounts): State => (counts.failed > 0 ? 'down' : 'warning')
const problemsText = (counts: DeliveryCounts): string => t('alerting.undeliveredWord', countText(counts.overdue), countText(counts.failed))
const problemsUrl = (receiver?: string): string => url(withQuery('alerting/deliveries', { state: 'problem', receiver }))

/** Keeps `deliveryTotals` current while mounted. With `shown`, it also renders the banner. */
export function Undelivered({ shown }: { shown: boolean }): JSX.Element | null {
  const { value, error } = useLiveWithTimeout(getDeliveryTotals, POLL_INTERVAL_MS, String(reloadCount.value))
  useEffect(() => {
    deliveryTotals.value = error ? undefined : value
    isUnavailable.value = error !== undefined
    return () => {
      deliveryTotals.value = undefined
    }
  }, [value, error])
  if (!shown || error?.kind === 'unreachable' || error?.kind === 'busy') return null // the page's notice already reports an outage
  if (error)
    return (
      <Banner state="unknown" word={t('alerting.deliveryUnknown')}>
        {errorSentence(error)}
      </Banner>
    )
  if (!value || problemsIn(value) === 0) return null
  const names = value.receivers.filter(problemsIn).map((one) => one.name)
  const more = names.length > MAX_NAMED ? ` ${t('alerting.notifiedMore', names.length - MAX_NAMED)}` : ''
  return (
    <Banner
      state={stateOf(value)}
      word={problemsText(value)}
      act={
        <a class="btn small" href={problemsUrl()}>
          {t('alerting.showProblems')}
        </a>
      }
    >
      {t('alerting.undelivered', names.slice(0, MAX_NAMED).join(', ') + more)}{' '}
      {value.overdue > 0 && t('alerting.oldestPending', lengthText(value.oldestPendingSeconds * 1000))}
    </Banner>
  )
}

/** Needs a mounted `Undelivered`. */
export function ShadowModeBanner(): JSX.Element | null {
  if (!deliveryTotals.value?.shadowMode) return null
  const link = may('alert.provisioning:write') && (
    <a class="btn small" href={url('alerting/trial')}>
      {t('alerting.shadow')}
    </a>
  )
  return (
    <Banner state="warning" word={t('alerting.runningWord')} act={link}>
      {t('alerting.nobodyNotified')}
    </Banner>
  )
}

export function DeliveryBadge(): JSX.Element | null {
  const totals = deliveryTotals.value
  if (isUnavailable.value)
    return (
      <span title={t('alerting.deliveryUnknown')}>
        <Glyph state="unknown" />
      </span>
    )
  return totals && problemsIn(totals) > 0 ? (
    <span class="count" title={problemsText(totals)}>
      {countText(problemsIn(totals))}
    </span>
  ) : null
}

/** Shown on a contact point's card while it has overdue or failed notifications. */
export function ContactPointDelivery({ name }: { name: string }): JSX.Element | null {
  const point = deliveryTotals.value?.receivers.find((one) => one.name === name)
  if (!point || problemsIn(point) === 0) return null
  return (
    <li>
      <p class="row wrap">
        <span class="grow">
          <StateWord state={stateOf(point)} word={problemsText(point)} />
        </span>
        <a href={problemsUrl(name)}>{t('alerting.showProblems')}</a>
      </p>
      <p class="caption soft">{point.lastError}</p>
    </li>
  )
}
