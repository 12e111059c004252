// Badges that show why a firing alert is suppressed, and actions to silence or acknowledge it.
import type { JSX } from 'preact'
import type { ActiveAlert } from '../../../api/alerting'
import { withQuery } from '../../../api/client'
import { url } from '../../../app/router'
import { may } from '../../../app/session'
import { Button } from '../../../ui/button'
import { t } from '../../../ui/i18n'
import { useAlertmanager } from '../alertmanagers'
import { alertUrl, silenceUrl } from '../urls'

/** An acknowledgement counts as one of the alert's silences. */
export const isSilenced = (alert: ActiveAlert): boolean => alert.status.silencedBy.length > Number(alert.acknowledged)
export const isInhibited = (alert: ActiveAlert): boolean => alert.status.inhibitedBy.length > 0

export function SuppressionBadges({ alert }: { alert: ActiveAlert }): JSX.Element {
  const silences = url(withQuery('alerting/silences', { alertmanager: useAlertmanager(), id: alert.status.silencedBy }))
  return (
    <>
      {alert.acknowledged && (
        <a class="badge info" href={silences}>
          {alert.acknowledgedBy ? t('alerting.acknowledgedBy', alert.acknowledgedBy) : t('alerting.acknowledged')}
        </a>
      )}
      {isSilenced(alert) && (
        <a class="badge info" href={silences}>
          {t('alerting.silenced')}
        </a>
      )}
      {isInhibited(alert) && <span class="badge">{t('alerting.inhibited')}</span>}
      {alert.muted && <span class="badge">{t('alerting.mutedByTiming')}</span>}
    </>
  )
}

export function AlertActions({ alert, onAcknowledge }: { alert: ActiveAlert; onAcknowledge: (alert: ActiveAlert) => void }): JSX.Element {
  const alertmanager = useAlertmanager()
  const maySilence = alertmanager ? may('alert.instances.external:write') : alert.canSilence
  return (
    <>
      {!alertmanager && (
        <a class="btn small" href={alertUrl(alert)}>
          {t('states.details')}
        </a>
      )}
      {maySilence && !alertmanager && !alert.acknowledged && (
        <Button small label={t('alerting.acknowledge')} onClick={() => onAcknowledge(alert)} />
      )}
      {maySilence && (
        <a class="btn small" href={silenceUrl(alert.ruleUid, alert.labels, alertmanager)}>
          {t('alerting.silence')}
        </a>
      )}
    </>
  )
}
