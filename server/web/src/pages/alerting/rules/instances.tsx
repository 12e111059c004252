import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { listFiring, MAX_ALERTS, stateSince, type ActiveAlert, type Alert, type AlertRule } from '../../../api/alerting'
import { t } from '../../../ui/i18n'
import { AcknowledgeForm } from '../active/acknowledge'
import { AlertActions, SuppressionBadges } from '../active/badges'
import { silenceUrl } from '../urls'
import { RULE_UID_LABEL, shownLabels } from '../labelsets'
import { usePolled } from '../loading'
import { matcherOf, matcherText } from '../matchers'
import { actionsColumn, Timestamp, Rows } from '../parts'
import { instanceColumns } from './instancecolumns'

const POLL_INTERVAL_MS = 5000

const keyOf = ({ labels }: Pick<Alert, 'labels'>): string => JSON.stringify(shownLabels(labels).toSorted())

type Props = { uid: string; status: AlertRule | undefined; common: string[]; canSilence: boolean }

/** The alert instances of a rule. Firing instances show their suppression badges. */
export function Instances({ uid, status, common, canSilence }: Props): JSX.Element {
  const alerts = status?.alerts ?? []
  const ofRule = [matcherText(matcherOf([RULE_UID_LABEL, '=', uid]))]
  const firing = usePolled((signal) => listFiring(signal, ofRule), POLL_INTERVAL_MS, JSON.stringify(status?.totals))
  const [acknowledging, setAcknowledging] = useState<ActiveAlert>()
  const active = new Map(firing.value?.map((alert) => [keyOf(alert), alert]))
  const more = Object.values(status?.totals ?? {}).reduce((sum, one) => sum + one, 0) - alerts.length
  const marks = (alert: Pick<Alert, 'labels'>): JSX.Element | undefined => {
    const found = active.get(keyOf(alert))
    return found && <SuppressionBadges alert={found} />
  }
  const actions = (alert: Alert): JSX.Element | false => {
    const found = active.get(keyOf(alert))
    if (found) return <AlertActions alert={found} onAcknowledge={setAcknowledging} />
    return (
      canSilence && (
        <a class="btn small" href={silenceUrl(uid, alert.labels)}>
          {t('alerting.silence')}
        </a>
      )
    )
  }
  return (
    <div class="alert-stacked">
      <Rows
        label={t('alerting.instances')}
        rows={alerts}
        none={
          status?.health === 'unknown'
            ? t('alerting.notYet')
            : status?.health === 'error'
              ? t('alerting.failsWord')
              : t('alerting.noInstances')
        }
        columns={[
          ...instanceColumns(common, marks),
          { id: 'since', title: t('alerting.since'), number: true, hide: 'phone', cell: (alert) => <Timestamp at={stateSince(alert)} /> },
          actionsColumn(actions),
        ]}
      />
      {more > 0 && alerts.length >= MAX_ALERTS && <p class="card-body caption muted">{t('alerting.moreInstances', more)}</p>}
      {acknowledging && <AcknowledgeForm alert={acknowledging} onClose={() => setAcknowledging(undefined)} onSaved={firing.again} />}
    </div>
  )
}
