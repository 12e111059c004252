import type { JSX } from 'preact'
import { explainRule, type Explained } from '../../api/alerthistory'
import { withQuery } from '../../api/client'
import { url } from '../../app/router'
import { Card } from '../../ui/card'
import { StateWord } from '../../ui/glyph'
import { readable, t } from '../../ui/i18n'
import { messageAddress } from './addresses'
import { MomentField, type Edits } from './forms/fields'
import { useSettled } from '../../ui/typing'
import { RULE_LABELS } from './labelsets'
import { usePolled } from './loading'
import { AlertName, Answered, Labels, Moment, Some } from './parts'
import { instanceState } from './words'

const EVERY_MS = 5000

/** For each alert of a rule and each receiver, the sentence why it was told or was not: now, or at a moment of the past. */
export function WhoWasTold({ uid, common, ...moment }: Edits<number | undefined> & { uid: string; common: string[] }): JSX.Element {
  const at = moment.value
  const alerts = usePolled((signal) => explainRule(uid, at, signal), at ? 0 : EVERY_MS, useSettled(String(at)))
  return (
    <Card
      title={t('alerting.whoWasTold')}
      aside={<a href={url(withQuery('alerting/notifications', { rule: uid }))}>{t('alerting.allMessages')}</a>}
    >
      <div class="card-body alert-fields alert-filters">
        <MomentField {...moment} />
      </div>
      <Answered to={alerts}>{(rows) => <ExplainedAlerts alerts={rows} common={common} />}</Answered>
    </Card>
  )
}

type ListProps = { alerts: Explained[]; common?: string[] }

/** Without `common`, the labels of one rule, each alert names its own. */
export function ExplainedAlerts({ alerts, common }: ListProps): JSX.Element {
  return (
    <>
      {alerts.length === 0 && <p class="card-body soft">{t('alerting.nothingFired')}</p>}
      <Some of={alerts}>
        {(shown) => (
          <ul class="alert-entries">
            {shown.map((alert) => (
              <li key={alert.ruleUid + alert.fingerprint}>
                <div class="row wrap">
                  <StateWord {...instanceState(alert.state)} />
                  {!common && <AlertName of={alert} />}
                  <Labels of={alert.labels} without={common ?? RULE_LABELS} />
                  <span class="soft grow">
                    <Moment at={alert.since} />
                  </span>
                </div>
                {alert.receivers.map((one, index) => (
                  <p key={index}>
                    <span class={one.told ? 'badge ok' : 'badge'}>{one.told ? t('alerting.told') : t('alerting.notTold')}</span>{' '}
                    <b class="strong">{[one.receiver, one.integrationName].filter(Boolean).join(' · ')}</b>{' '}
                    <span class="soft">{readable(one.sentence)}</span>{' '}
                    {one.nkey && <a href={messageAddress(one.nkey)}>{t('alerting.message')}</a>}
                  </p>
                ))}
              </li>
            ))}
          </ul>
        )}
      </Some>
    </>
  )
}
