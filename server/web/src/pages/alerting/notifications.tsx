import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { listAlertGroups, listNotifications, type AlertGroup, type LoggedNotification, type NotificationPage } from '../../api/alerting'
import { withQuery } from '../../api/client'
import { dismissFailures, problemsIn, type DeliveryCounts } from '../../api/deliverystatus'
import { navigate, place, url } from '../../app/router'
import { may } from '../../app/session'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { errorSentence } from '../../ui/errors'
import { countText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { FormDialog } from '../../ui/saving'
import { Blank } from '../../ui/states'
import { Table } from '../../ui/table'
import { toast } from '../../ui/toast'
import { useDebounced } from '../../ui/typing'
import { HA_FIGURES, HaStatusCard } from './hastatus'
import { NotificationPanel } from './notificationpanel'
import { notificationColumns } from './notificationcolumns'
import { usePolled } from './loading'
import type { SubpageProps } from './subpageprops'
import { Filter, Labels, Timestamp, MasterDetail, NoMatches, ListPlaceholder, useList } from './parts'
import { deliveryTotals, reloadDeliveryTotals } from './undelivered'
import { notificationResult } from './statelabels'
import { withLocalTimes } from './localtimes'
import sendIcon from 'icon:send'

const POLL_INTERVAL_MS = 5000
const STATES = ['', 'sent', 'pending', 'problem']
const NONE: DeliveryCounts = { pending: 0, overdue: 0, failed: 0 }

/** The decisions that keep an update from a receiver. The others mean that it was already notified or that a notification is pending. */
const NOT_SENT_REASONS = new Set(['muted', 'inactive', 'suppressed', 'notWanted', 'failed'])

/** Server-side filters. */
type ServerFilter = { state: string; rule: string; receiver: string; from: string; to: string; query: string }

/** Joins the polled newest page with the older rows that were already loaded. */
function joinPages(newest: NotificationPage | undefined, older: LoggedNotification[]): LoggedNotification[] {
  const last = newest?.notifications.at(-1)
  if (!newest?.next || !last) return newest?.notifications ?? []
  const known = new Set(newest.notifications.map((one) => one.nkey))
  return [...newest.notifications, ...older.filter((one) => one.decidedAt <= last.decidedAt && !known.has(one.nkey))]
}

/** The server's totals for the filter. There are no totals per rule or period. */
function countsOf(filter: ServerFilter): DeliveryCounts | undefined {
  const totals = deliveryTotals.value
  if (!totals || filter.rule || filter.from) return undefined
  return filter.receiver ? (totals.receivers.find((one) => one.name === filter.receiver) ?? NONE) : totals
}

/** The notification log and the details of the selected row. */
export function Notifications({ onReady }: SubpageProps): JSX.Element {
  const { query } = place.value
  const [text, setText] = useState('')
  const search = useDebounced(text.trim())
  const inUrl = (name: string): string => query.get(name) ?? ''
  const filter = {
    state: inUrl('state'),
    rule: inUrl('rule'),
    receiver: inUrl('receiver'),
    from: inUrl('from'),
    to: inUrl('to'),
    query: search,
  }
  const nkey = query.get('message') ?? undefined
  const [changes, setChanges] = useState(0)
  const onChanged = (): void => {
    setChanges((before) => before + 1)
    reloadDeliveryTotals()
  }
  return (
    <MasterDetail detail={nkey !== undefined && <NotificationPanel key={nkey} nkey={nkey} onChanged={onChanged} />}>
      {may('alert.notifications:read') && <HaStatusCard />}
      <ActiveFilters filter={filter} />
      <Toolbar filter={filter} text={text} onText={setText} onChanged={onChanged} />
      <NotificationLog key={JSON.stringify(filter)} {...{ filter, nkey, changes, onReady }} onClear={() => setText('')} />
      <NotNotified />
    </MasterDetail>
  )
}

/** Shows the URL filters that the toolbar has no control for. */
function ActiveFilters({ filter }: { filter: ServerFilter }): JSX.Element | null {
  const figure = HA_FIGURES[filter.state]
  const descriptions = [
    filter.rule && t('alerting.onlyOfRule'),
    filter.receiver && t('alerting.onlyOfPoint', filter.receiver),
    !STATES.includes(filter.state) && t('alerting.onlyResult', figure ? t(figure) : notificationResult({ state: filter.state }).word),
    filter.from && t('haStatus.onlyPeriod'),
  ].filter(Boolean)
  return descriptions.length === 0 ? null : (
    <p class="soft">
      {descriptions.join(' ')} <a href={url('alerting/deliveries')}>{t('alerting.showAll')}</a>
    </p>
  )
}

type ToolbarProps = { filter: ServerFilter; text: string; onText: (text: string) => void; onChanged: () => void }

function Toolbar({ filter, text, onText, onChanged }: ToolbarProps): JSX.Element {
  const counts = countsOf(filter)
  const [dismissal, setDismissal] = useState<{ failed: number; until: number }>()
  const counted = (label: string, count: number | undefined): string => (count === undefined ? label : `${label} ${countText(count)}`)
  const show = (state: string): void =>
    navigate(withQuery('alerting/deliveries', { ...Object.fromEntries(place.value.query), state: state || undefined }), { replace: true })
  const dismissAll = async (until: number): ReturnType<typeof dismissFailures> => {
    const response = await dismissFailures({ until, receiver: filter.receiver })
    if (response.ok) toast(t('alerting.dismissedCount', countText(response.value.dismissed)))
    return response
  }
  return (
    <div class="row wrap">
      <div class="grow">
        <Filter
          label={t('alerting.searchMessages')}
          {...{ text, onText }}
          choice={filter.state}
          onChoice={show}
          choices={[
            { id: '', label: t('alerting.all') },
            { id: 'sent', label: t('alerting.sent') },
            { id: 'pending', label: counted(t('alerting.open'), counts?.pending) },
            { id: 'problem', label: counted(t('alerting.problems'), counts && problemsIn(counts)) },
          ]}
        />
      </div>
      {filter.state === 'problem' && counts && counts.failed > 0 && may('alert.notifications:write') && (
        <Button
          label={t('alerting.dismissAll')}
          onClick={() => setDismissal({ failed: counts.failed, until: deliveryTotals.value?.now ?? 0 })}
        />
      )}
      {dismissal && (
        <FormDialog
          narrow
          title={t('alerting.dismissAll')}
          submitLabel={t('alerting.dismiss')}
          save={() => dismissAll(dismissal.until)}
          onSaved={onChanged}
          onClose={() => setDismissal(undefined)}
        >
          <p>{t('alerting.dismissAllAbout', countText(dismissal.failed))}</p>
        </FormDialog>
      )}
    </div>
  )
}

type NotificationLogProps = SubpageProps & { filter: ServerFilter; nkey: string | undefined; changes: number; onClear: () => void }

function NotificationLog({ filter, nkey, changes, onReady, onClear }: NotificationLogProps): JSX.Element {
  const newest = useList((signal) => listNotifications(filter, signal), POLL_INTERVAL_MS, onReady, String(changes))
  const { all, next, loading, more } = useOlder(newest.value, filter, changes)
  if (!newest.value) return <ListPlaceholder list={newest} />
  const isFiltered = Object.values(filter).some(Boolean)
  return (
    <>
      <section class="card">
        {all.length === 0 && !filter.query ? (
          <Blank state="unknown" icon={sendIcon} title={isFiltered ? t('alerting.noneInState') : t('alerting.noMessages')}>
            {isFiltered ? t('alerting.noneInStateAbout') : t('alerting.noMessagesDo')}
          </Blank>
        ) : all.length === 0 ? (
          <NoMatches title={t('alerting.noMessageFits')} onClear={onClear} />
        ) : (
          <Table
            label={t('alerting.notifications')}
            columns={notificationColumns(nkey)}
            rows={all}
            keyOf={(one) => one.nkey}
            current={nkey}
          />
        )}
      </section>
      {next && (
        <p>
          <Button label={t('alerting.older')} busy={loading} onClick={() => void more()} />
        </p>
      )}
    </>
  )
}

/** Alert groups for which a notification was not sent, with the reason. */
function NotNotified(): JSX.Element | null {
  const groups = usePolled(listAlertGroups, POLL_INTERVAL_MS)
  const rows = (groups.value ?? []).flatMap((group) => {
    const suppressed = group.integrations.filter((one) => NOT_SENT_REASONS.has(one.reason))
    // One row for all integrations with the same reason.
    return [...new Map(suppressed.map((one) => [one.sentence, { group, ...one }])).values()]
  })
  if (rows.length === 0) return null
  const named = ({ labels }: AlertGroup): string => labels['alertname'] ?? ''
  return (
    <Card title={t('alerting.unnotified')} aside={<span class="soft caption hide-phone">{t('alerting.unnotifiedAbout')}</span>}>
      <Table
        label={t('alerting.unnotified')}
        rows={rows}
        keyOf={(row) => `${row.group.groupId} ${row.integration}`}
        columns={[
          {
            id: 'group',
            title: t('alerting.about'),
            cell: ({ group }) => (
              <>
                <b class="strong">{named(group)}</b> <Labels of={group.labels} without={['alertname']} />
              </>
            ),
          },
          {
            id: 'why',
            title: t('alerting.whyNot'),
            cell: (row) => <span class="alert-why">{withLocalTimes(row.sentence) || row.reason}</span>,
          },
          {
            id: 'next',
            title: t('alerting.nextLook'),
            number: true,
            hide: 'phone',
            cell: ({ group }) => <Timestamp at={group.nextLookAt} />,
          },
        ]}
      />
      <p class="card-body caption muted">
        {t('alerting.unnotifiedSilences')} <a href={url('alerting/silences')}>{t('alerting.silences')}</a>
      </p>
    </Card>
  )
}

/** The newest notifications, plus the older ones loaded since `changes` last increased. */
function useOlder(
  newest: NotificationPage | undefined,
  filter: ServerFilter,
  changes: number,
): { all: LoggedNotification[]; next: string | undefined; loading: boolean; more: () => Promise<void> } {
  const [loaded, setLoaded] = useState<{ messages: LoggedNotification[]; next: string | undefined; changes: number }>()
  const [loading, setLoading] = useState(false)
  const older = loaded?.changes === changes ? loaded : undefined
  const next = newest?.next && (older ? older.next : newest.next)
  const all = joinPages(newest, older?.messages ?? [])
  const more = async (): Promise<void> => {
    setLoading(true)
    const response = await listNotifications({ ...filter, cursor: next })
    setLoading(false)
    if (response.ok) setLoaded({ messages: [...all, ...response.value.notifications], next: response.value.next, changes })
    else toast(errorSentence(response.error), { state: 'warning' })
  }
  return { all, next, loading, more }
}
