import type { JSX } from 'preact'
import { listMessages } from '../../api/alerting'
import { url } from '../../app/router'
import { Banner } from '../../ui/banner'
import { t } from '../../ui/i18n'
import { useLive } from '../../ui/uselive'
import { messageResult } from './words'

const EVERY_MS = 10_000
const DAY = 86_400_000

/** Messages that wait for a person: those of the last day that were given up, and all whose fate is unknown. */
export function Undelivered(): JSX.Element | null {
  const givenUp = useLive((signal) => listMessages({ state: 'dead', from: Date.now() - DAY }, signal), EVERY_MS).value
  const dead = givenUp && { ...givenUp, notifications: givenUp.notifications.filter((one) => one.kind !== 'test') } // its sender saw it fail
  const unsure = useLive((signal) => listMessages({ state: 'unknown' }, signal), EVERY_MS).value
  const kinds = [
    { state: 'dead', found: dead },
    { state: 'unknown', found: unsure },
  ].filter(({ found }) => found?.notifications.length)
  if (kinds.length === 0) return null
  const receivers = new Set(kinds.flatMap(({ found }) => found?.notifications.map((one) => one.receiver) ?? []))
  const links = kinds.map(({ state, found }) => (
    <a key={state} class="btn small" href={url(`alerting/notifications?state=${state}`)}>
      {messageResult({ state, repeatPossible: false }).word} {found?.notifications.length}
      {found?.next && '+'}
    </a>
  ))
  return (
    <Banner
      state={dead?.notifications.length ? 'down' : 'warning'}
      word={t('alerting.undeliveredWord')}
      act={<span class="row wrap alert-acts">{links}</span>}
    >
      {t('alerting.undelivered', [...receivers].slice(0, 5).join(', '))}
    </Banner>
  )
}
