import { Fragment, type JSX } from 'preact'
import { useState } from 'preact/hooks'
import { listTransitions, MAX_TRANSITIONS, type Transition } from '../../../api/alerthistory'
import type { Alert } from '../../../api/alerting'
import { timeZone } from '../../../app/session'
import { instantsText, type Instants } from '../../../dashboards/time/range'
import { tickText, timeTicks } from '../../../dashboards/time/ticks'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { countText } from '../../../ui/format'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import type { Column } from '../../../ui/table'
import { secondsOf } from '../forms/durations'
import { instanceText } from '../labelsets'
import { usePolled } from '../loading'
import { actionsColumn, RequestState, Labels, Timestamp, Rows, ShowMore, SegmentedControl } from '../parts'
import { spanChoices } from '../backtest'
import { instanceState, valueText } from '../statelabels'
import { lanesOf, steadyLanes, type Lane } from './lanes'

const POLL_INTERVAL_MS = 10_000
const TICKS = 6

type Props = { uid: string; createdAt: number; alerts: Alert[]; common: string[]; onSelectTime: (at: number) => void }

const percent = (length: number, range: Instants): string => `${(100 * length) / (range.to - range.from)}%`

/** The states of a rule's alerts over time, with an equivalent table for keyboard and screen reader users. */
export function Timeline({ uid, createdAt, alerts, common, onSelectTime }: Props): JSX.Element {
  const [span, setSpan] = useState('1h')
  const length = (secondsOf(span) ?? 0) * 1000
  const history = usePolled(
    (signal) => listTransitions({ rule: uid, from: Date.now() - length }, signal),
    POLL_INTERVAL_MS,
    span + alerts.map((one) => one.state).join(),
  )
  const range = {
    from: Math.max(history.at - length, Math.min(createdAt, history.at - POLL_INTERVAL_MS)),
    to: Math.max(history.at, history.value?.[0]?.at ?? 0),
  }
  const changing = lanesOf(history.value ?? [], range)
  const lanes = [...changing, ...steadyLanes(uid, alerts, changing, range)]
  return (
    <Card
      title={t('alerting.history')}
      aside={
        <SegmentedControl
          label={t('alerting.lookBack')}
          choices={spanChoices(['1h', '6h', '1d', '7d', '30d'])}
          choice={span}
          onChoice={setSpan}
        />
      }
    >
      <RequestState to={history}>
        {(transitions) => (
          <>
            {lanes.length > 0 && (
              <ShowMore of={lanes}>{(shown) => <Lanes lanes={shown} range={range} common={common} onSelectTime={onSelectTime} />}</ShowMore>
            )}
            <details class="alert-more">
              <summary class="card-body">
                {transitions.length < MAX_TRANSITIONS
                  ? t('alerting.transitions', transitions.length)
                  : t('alerting.newestTransitions', countText(MAX_TRANSITIONS))}
              </summary>
              <Rows
                label={t('alerting.history')}
                rows={transitions}
                none={t('alerting.noTransitions')}
                columns={columns(common, onSelectTime)}
              />
            </details>
          </>
        )}
      </RequestState>
    </Card>
  )
}

function Lanes({
  lanes,
  range,
  common,
  onSelectTime,
}: Pick<Props, 'common' | 'onSelectTime'> & { lanes: Lane[]; range: Instants }): JSX.Element {
  const zone = timeZone.value
  const ticks = timeTicks(range.from, range.to, TICKS, zone)
  const point = (event: MouseEvent, lane: HTMLElement): void => {
    const { left, width } = lane.getBoundingClientRect()
    onSelectTime(Math.round(range.from + ((event.clientX - left) / width) * (range.to - range.from)))
  }
  return (
    <div class="alert-lanes" aria-hidden="true">
      {lanes.map(({ labels, segments }, index) => (
        <Fragment key={index}>
          <span class="clip caption" title={instanceText(labels)}>
            {instanceText(labels, common) || labels['alertname']}
          </span>
          <div class="alert-lane" role="presentation" onClick={(event) => point(event, event.currentTarget)}>
            {segments.map((one) => {
              const shown = instanceState(one.state)
              return (
                <span
                  key={one.from}
                  class={`badge ${shown.state}`}
                  style={{ right: percent(range.to - one.to, range), width: percent(one.to - one.from, range) }}
                  title={`${shown.word}, ${instantsText(one, zone, range.to)}`}
                >
                  <StateWord {...shown} />
                </span>
              )
            })}
          </div>
        </Fragment>
      ))}
      <div class="alert-ticks caption muted">
        {ticks.at.map((at) => (
          <span key={at} style={{ left: percent(at - range.from, range) }}>
            {tickText(at, ticks, zone)}
          </span>
        ))}
      </div>
    </div>
  )
}

const columns = (common: string[], onSelectTime: Props['onSelectTime']): Column<Transition>[] => [
  { id: 'at', title: t('alerting.at'), cell: (one) => <Timestamp at={one.at} /> },
  {
    id: 'to',
    title: t('alerting.state'),
    cell: (one) => (
      <>
        <StateWord {...instanceState(one.to)} /> <span class="soft">{one.reason}</span>
      </>
    ),
  },
  { id: 'labels', title: t('alerting.instance'), cell: (one) => <Labels of={one.labels} without={common} /> },
  { id: 'value', title: t('alerting.value'), hide: 'phone', cell: (one) => <span class="alert-value">{valueText(one.value)}</span> },
  actionsColumn((one) => <Button small label={t('alerting.explain')} onClick={() => onSelectTime(one.at)} />),
]
