import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { withQuery } from '../../api/client'
import { getHaStatus, type HaStatus } from '../../api/deliverystatus'
import { url } from '../../app/router'
import { Card } from '../../ui/card'
import { countText } from '../../ui/format'
import { StateWord } from '../../ui/glyph'
import { msg, t, type PlainId } from '../../ui/i18n'
import { LEVEL_STATES } from '../../ui/levels'
import { useLive } from '../../ui/uselive'
import { SegmentedControl } from './parts'

const POLL_INTERVAL_MS = 5000 // as the log below it, which it must not contradict

/** By the value of the log's filter that lists them. */
export const HA_FIGURES: Record<string, PlainId> & Record<Exclude<keyof HaStatus['total'], 'time'>, PlainId> = {
  due: msg('haStatus.due'),
  once: msg('haStatus.once'),
  repeated: msg('haStatus.repeated'),
  possiblyRepeated: msg('haStatus.possiblyRepeated'),
  late: msg('haStatus.late'),
  undelivered: msg('haStatus.undelivered'),
  pending: msg('haStatus.pending'),
}

function Figures({ status, isCurrent }: { status: HaStatus; isCurrent: boolean }): JSX.Element {
  const counts: Record<string, number> = status.total
  return (
    <div class="card-body stack">
      <StateWord state={isCurrent ? LEVEL_STATES[status.level] : 'unknown'} word={[status.summary, ...status.gaps].join(' ')} />
      <p class="row wrap">
        {Object.entries(HA_FIGURES).map(([state, word]) => (
          <a key={state} href={url(withQuery('alerting/deliveries', { state, from: status.from, to: status.to }))}>
            {t(word)} {countText(counts[state] ?? 0)}
          </a>
        ))}
      </p>
    </div>
  )
}

/** Whether each notification of a period was sent once. Each figure filters the log. */
export function HaStatusCard(): JSX.Element {
  const [from, setFrom] = useState('now-24h')
  const { value, error } = useLive((signal) => getHaStatus(from, signal), POLL_INTERVAL_MS, from)
  const periods = [
    { id: 'now-1h', label: t('haStatus.hour') },
    { id: 'now-24h', label: t('haStatus.day') },
    { id: 'now-7d', label: t('haStatus.week') },
  ]
  return (
    <Card
      title={t('haStatus.title')}
      class="ha-status"
      aside={<SegmentedControl label={t('haStatus.period')} choices={periods} choice={from} onChoice={setFrom} />}
    >
      {value ? <Figures status={value} isCurrent={!error} /> : <p class="card-body soft">{t('node.unknown')}</p>}
    </Card>
  )
}
