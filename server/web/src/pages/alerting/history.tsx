import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { listTransitions, MAX_TRANSITIONS, type Transition } from '../../api/alerthistory'
import { withQuery } from '../../api/client'
import { navigate, url } from '../../app/router'
import { Banner } from '../../ui/banner'
import { countText } from '../../ui/format'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Blank } from '../../ui/states'
import type { Column } from '../../ui/table'
import { RULE_LABELS } from './labelsets'
import type { SubpageProps } from './subpageprops'
import {
  actionsColumn,
  AlertName,
  Filter,
  matchesSearch,
  Labels,
  Timestamp,
  NoMatches,
  ListPlaceholder,
  Rows,
  SegmentedControl,
  useFilter,
  useList,
} from './parts'
import { spanChoices } from './backtest'
import { instanceState, valueText } from './statelabels'
import historyIcon from 'icon:history'

const POLL_INTERVAL_MS = 10_000
const STATES = ['Alerting', 'Pending', 'Normal', 'NoData', 'Error']

export const HistoryViews = ({ current }: { current: 'history' | 'as-of' }): JSX.Element => (
  <SegmentedControl
    label={t('alerting.history')}
    choices={[
      { id: 'history', label: t('alerting.stateChanges') },
      { id: 'as-of', label: t('alerting.asOf') },
    ]}
    choice={current}
    onChoice={(view) => navigate(`alerting/${view}`)}
  />
)

const textsOf = ({ labels }: Transition): string[] => Object.entries(labels).map((pair) => pair.join('='))

/** The state changes of all rules that the user may read, newest first. */
export function History({ onReady }: SubpageProps): JSX.Element {
  const [span, setSpan] = useState('1d')
  const list = useList((signal) => listTransitions({ from: `now-${span}` }, signal), POLL_INTERVAL_MS, onReady, span)
  const filter = useFilter('')
  const rows = list.value?.filter((one) => (!filter.choice || one.to === filter.choice) && matchesSearch(filter.text, textsOf(one)))
  const states = STATES.map((id) => ({ id, label: instanceState(id).word }))
  return (
    <div class="stack">
      <div class="row wrap">
        <HistoryViews current="history" />
        <span class="grow" />
        <SegmentedControl
          label={t('alerting.lookBack')}
          choices={spanChoices(['1h', '6h', '1d', '7d', '30d'])}
          choice={span}
          onChoice={setSpan}
        />
      </div>
      <Filter label={t('alerting.searchAlerts')} {...filter} choices={[{ id: '', label: t('alerting.all') }, ...states]} />
      {list.value?.length === MAX_TRANSITIONS && (
        <Banner state="info" word={t('alerting.truncatedWord')}>
          {t('alerting.historyTruncated', countText(MAX_TRANSITIONS))}
        </Banner>
      )}
      {!rows ? (
        <ListPlaceholder list={list} />
      ) : (
        <section class="card alert-stacked">
          {list.value?.length === 0 ? (
            <Blank state="unknown" icon={historyIcon} title={t('alerting.noTransitions')} />
          ) : rows.length === 0 ? (
            <NoMatches title={t('alerting.noAlertFits')} onClear={filter.clear} />
          ) : (
            <Rows label={t('alerting.stateChanges')} rows={rows} none="" columns={columns()} />
          )}
        </section>
      )}
    </div>
  )
}

const columns = (): Column<Transition>[] => [
  { id: 'at', title: t('alerting.at'), cell: (one) => <Timestamp at={one.at} /> },
  {
    id: 'alert',
    title: t('alerting.alert'),
    cell: (one) => (
      <span class="alert-why">
        <AlertName of={one} /> <Labels of={one.labels} without={RULE_LABELS} />
      </span>
    ),
  },
  {
    id: 'change',
    title: t('alerting.state'),
    cell: (one) => (
      <span class="row tight">
        <span class="soft">{instanceState(one.from).word} →</span>
        <StateWord {...instanceState(one.to)} />
        <span class="muted caption">{one.reason !== one.to && one.reason}</span>
      </span>
    ),
  },
  { id: 'value', title: t('alerting.value'), hide: 'phone', cell: (one) => <span class="alert-value">{valueText(one.value)}</span> },
  actionsColumn((one) => (
    <a class="btn small" href={url(withQuery('alerting/as-of', { at: one.at }))}>
      {t('alerting.explain')}
    </a>
  )),
]
