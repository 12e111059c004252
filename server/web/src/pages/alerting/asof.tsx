import type { JSX } from 'preact'
import { getAlertingSnapshot, snapshotPath, type AlertingSnapshot } from '../../api/alerthistory'
import { withQuery } from '../../api/client'
import { navigate, place, url } from '../../app/router'
import { timeZone } from '../../app/session'
import { Banner } from '../../ui/banner'
import { Card } from '../../ui/card'
import { exactText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { PastTimeField } from './forms/fields'
import { useDebounced } from '../../ui/typing'
import { HistoryViews } from './history'
import { notificationColumns } from './notificationcolumns'
import type { SubpageProps } from './subpageprops'
import { Chips, Timestamp, ListPlaceholder, Rows, useList } from './parts'
import { PolicyTree } from './routing/policytree'
import { ExplainedAlerts } from './rulenotifications'
import downloadIcon from 'icon:download'

/** The alerts, silences, notifications and policies at a given point in time. */
export function AsOf({ onReady }: SubpageProps): JSX.Element {
  const at = Number(place.value.query.get('at')) || undefined
  const past = useList((signal) => getAlertingSnapshot(at, signal), 0, onReady, useDebounced(String(at)))
  const shown = past.error ? undefined : past.value
  return (
    <div class="stack">
      <HistoryViews current="as-of" />
      <div class="alert-fields alert-filters">
        <PastTimeField value={at} onValue={(next) => navigate(withQuery('alerting/as-of', { at: next }), { replace: true })} />
        {shown && (
          <a class="btn" download href={url(snapshotPath(shown.at, true))}>
            <Icon of={downloadIcon} />
            {t('alerting.export')}
          </a>
        )}
      </div>
      {shown ? <Snapshot past={shown} /> : <ListPlaceholder list={past} />}
    </div>
  )
}

function Snapshot({ past }: { past: AlertingSnapshot }): JSX.Element {
  const { policy } = past
  return (
    <>
      <h2 class="alert-title">{t('alerting.asOfTitle', exactText(past.at, timeZone.value))}</h2>
      {past.truncated && (
        <Banner state="warning" word={t('alerting.truncatedWord')}>
          {t('alerting.truncated')}
        </Banner>
      )}
      <Card title={t('alerting.alerts')}>
        <ExplainedAlerts alerts={past.alerts} />
      </Card>
      <Card title={t('alerting.silences')}>
        <Rows
          label={t('alerting.silences')}
          rows={past.silences}
          none={t('alerting.noSilenceThen')}
          columns={[
            { id: 'matchers', title: t('alerting.alerts'), cell: (one) => <Chips of={one.matchers} /> },
            {
              id: 'comment',
              title: t('alerting.comment'),
              cell: (one) => (
                <span class="alert-why">
                  {one.comment} <span class="muted">{one.createdBy}</span>
                </span>
              ),
            },
            { id: 'end', title: t('alerting.until'), number: true, hide: 'phone', cell: (one) => <Timestamp at={one.endsAt} /> },
          ]}
        />
      </Card>
      <Card title={t('alerting.notifications')}>
        <Rows
          label={t('alerting.notifications')}
          rows={past.notifications}
          none={t('alerting.noMessageThen')}
          columns={notificationColumns(undefined)}
        />
      </Card>
      {policy.route && (
        <Card
          title={t('alerting.policyVersion', policy.version)}
          aside={
            <span class="soft">
              <Timestamp at={policy.updatedAt} /> {policy.updatedBy}
            </span>
          }
        >
          <PolicyTree root={policy.route} />
        </Card>
      )}
    </>
  )
}
