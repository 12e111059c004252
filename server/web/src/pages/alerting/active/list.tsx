import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { ActiveAlert } from '../../../api/alerting'
import type { Routing } from '../../../api/alertrouting'
import { navigate, place } from '../../../app/router'
import { Banner } from '../../../ui/banner'
import { countText } from '../../../ui/format'
import { StateWord } from '../../../ui/glyph'
import { msg, t, type PlainId } from '../../../ui/i18n'
import { Blank } from '../../../ui/states'
import { Table, type Column } from '../../../ui/table'
import { AlertmanagerScope, useAlertmanager } from '../alertmanagers'
import { useRouting } from '../forms/choices'
import { instanceText, RULE_LABELS } from '../labelsets'
import type { SubpageProps } from '../subpageprops'
import {
  actionsColumn,
  AlertName,
  Filter,
  matchesSearch,
  Labels,
  Timestamp,
  NoMatches,
  ListPlaceholder,
  ShowMore,
  useFilter,
  useList,
} from '../parts'
import { ReceiverName } from '../routing/placeholder'
import { measuredText, ruleState } from '../statelabels'
import { AcknowledgeForm } from './acknowledge'
import { AlertActions, isInhibited, isSilenced, SuppressionBadges } from './badges'
import { FiringGroups, loadFiring } from './groups'
import { linkedMatchers, tripleOf } from '../matchers'
import bellIcon from 'icon:bell'

const POLL_INTERVAL_MS = 5000

const isUnsuppressed = (alert: ActiveAlert): boolean => alert.status.silencedBy.length === 0 && !isInhibited(alert) && !alert.muted

const KINDS = {
  all: { name: msg('alerting.all'), fits: () => true },
  unsuppressed: { name: msg('alerting.unsuppressed'), fits: isUnsuppressed },
  acknowledged: { name: msg('alerting.acknowledged'), fits: (alert) => alert.acknowledged },
  silenced: { name: msg('alerting.silenced'), fits: isSilenced },
  inhibited: { name: msg('alerting.inhibited'), fits: isInhibited },
  muted: { name: msg('alerting.mutedByTiming'), fits: (alert) => alert.muted },
} satisfies Record<string, { name: PlainId; fits: (alert: ActiveAlert) => boolean }>
type Kind = keyof typeof KINDS
/** These are not known for the alerts of an external Alertmanager. */
const BUILT_IN_KINDS = new Set<Kind>(['acknowledged', 'muted'])

const textsOf = ({ labels, annotations, receivers }: ActiveAlert): string[] => [
  ...Object.entries(labels).map((pair) => pair.join('=')),
  annotations['summary'] ?? '',
  ...receivers.map((one) => one.name),
]

/** The search text for a link that was built for Alertmanager. Other operators than = stay in it, so that they are not lost unseen. */
function linkedSearch(query: URLSearchParams): string {
  const { matchers, unreadable } = linkedMatchers(query)
  return [query.get('receiver'), unreadable, ...matchers.map((one) => tripleOf(one).join(''))].filter(Boolean).join(' ')
}

/** Sorts unsuppressed alerts first, then newest first. */
const byUrgency = (a: ActiveAlert, b: ActiveAlert): number =>
  Number(isUnsuppressed(b)) - Number(isUnsuppressed(a)) ||
  Date.parse(b.startsAt) - Date.parse(a.startsAt) ||
  instanceText(a.labels).localeCompare(instanceText(b.labels))

/** All firing alerts, from rules and from external sources. */
export const ActiveAlerts = ({ onReady }: SubpageProps): JSX.Element => (
  <AlertmanagerScope path="alerting/groups" onReady={onReady}>
    <AlertList onReady={onReady} />
  </AlertmanagerScope>
)

function AlertList({ onReady }: SubpageProps): JSX.Element {
  const alertmanager = useAlertmanager()
  const list = useList((signal) => loadFiring(signal, alertmanager), POLL_INTERVAL_MS, onReady)
  const [routing, filter] = [useRouting(), useFilter<Kind>('all', linkedSearch(place.value.query))]
  const [acknowledging, setAcknowledging] = useState<ActiveAlert>()
  if (!list.value || (alertmanager && list.error && list.value.alerts.length === 0)) return <ListPlaceholder list={list} />
  const { alerts, groups } = list.value
  const found = alerts.filter((alert) => matchesSearch(filter.text, textsOf(alert)))
  const rows = found.filter(KINDS[filter.choice].fits)
  const choices = (Object.keys(KINDS) as Kind[])
    .filter((id) => !groups || !BUILT_IN_KINDS.has(id))
    .map((id) => ({ id, label: `${t(KINDS[id].name)} ${countText(found.filter(KINDS[id].fits).length)}` }))
  const shownColumns = columns(routing, setAcknowledging).filter(({ id }) => !groups || (id !== 'value' && id !== 'receivers'))
  const table = (of: ActiveAlert[], label: string): JSX.Element => <AlertTable label={label} columns={shownColumns} alerts={of} />
  return (
    <div class="stack">
      <LinkedAlert alerts={alerts} onSaved={list.again} />
      {alerts.length > 0 && <Filter label={t('alerting.searchAlerts')} {...filter} choices={choices} />}
      {groups && rows.length > 0 ? (
        <FiringGroups groups={groups} only={rows} table={table} />
      ) : (
        <section class="card">
          {alerts.length === 0 ? (
            <Blank state="unknown" icon={bellIcon} title={t('alerting.noActive')}>
              {!groups && t('alerting.noActiveAbout')}
            </Blank>
          ) : rows.length === 0 ? (
            <NoMatches title={t('alerting.noAlertFits')} onClear={filter.clear} />
          ) : (
            table(rows, t('alerting.activeAlerts'))
          )}
        </section>
      )}
      {acknowledging && <AcknowledgeForm alert={acknowledging} onClose={() => setAcknowledging(undefined)} onSaved={list.again} />}
    </div>
  )
}

const AlertTable = ({ alerts, ...table }: { label: string; columns: Column<ActiveAlert>[]; alerts: ActiveAlert[] }): JSX.Element => (
  <ShowMore of={alerts.toSorted(byUrgency)}>
    {(shown) => (
      <div class="alert-stacked">
        <Table {...table} rows={shown} keyOf={(alert) => alert.ruleUid + alert.fingerprint} />
      </div>
    )}
  </ShowMore>
)

/** The target of the Acknowledge button in an e-mail: the form, or the reason why it is unavailable. */
function LinkedAlert({ alerts, onSaved }: { alerts: ActiveAlert[]; onSaved: () => void }): JSX.Element | null {
  const [fingerprint, rule] = [place.value.query.get('acknowledge'), place.value.query.get('rule')]
  if (!fingerprint) return null
  const alert = alerts.find((one) => one.fingerprint === fingerprint && (!rule || one.ruleUid === rule))
  if (alert?.canSilence && !alert.acknowledged)
    return <AcknowledgeForm alert={alert} onClose={() => navigate('alerting/groups', { replace: true })} onSaved={onSaved} />
  const reason = !alert ? t('alerting.linkedGone') : alert.acknowledged ? t('alerting.linkedDone') : t('alerting.silenceDenied')
  return (
    <Banner state="info" word={alert?.labels['alertname'] ?? t('alerting.linkedGoneWord')}>
      {reason}
    </Banner>
  )
}

const columns = (routing: Routing | undefined, onAcknowledge: (alert: ActiveAlert) => void): Column<ActiveAlert>[] => [
  {
    id: 'state',
    title: t('alerting.state'),
    cell: (alert) => (
      <span class="alert-marks">
        <StateWord {...ruleState('firing')} />
        <SuppressionBadges alert={alert} />
      </span>
    ),
  },
  {
    id: 'alert',
    title: t('alerting.alert'),
    cell: (alert) => (
      <span class="alert-why">
        <AlertName of={alert} />
        <span class="soft alert-brief">{alert.annotations['Error'] ?? alert.annotations['summary']}</span>
        <Labels of={alert.labels} without={RULE_LABELS} />
      </span>
    ),
  },
  {
    id: 'value',
    title: t('alerting.value'),
    number: true,
    cell: (alert) => (
      <span class="alert-value" data-caption={t('alerting.value')}>
        {measuredText(alert.measured)}
      </span>
    ),
  },
  {
    id: 'since',
    title: t('alerting.since'),
    number: true,
    cell: (alert) => (
      <span data-caption={t('alerting.since')}>
        <Timestamp at={Date.parse(alert.startsAt)} />
      </span>
    ),
  },
  {
    id: 'receivers',
    title: t('alerting.contactPoint'),
    hide: 'phone',
    cell: (alert) => (
      <span class="alert-marks soft">
        {[...new Set(alert.receivers.map((one) => one.name))].map((name) => (
          <ReceiverName key={name} name={name} routing={routing} />
        ))}
      </span>
    ),
  },
  actionsColumn((alert) => <AlertActions alert={alert} onAcknowledge={onAcknowledge} />),
]
