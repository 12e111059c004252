import type { JSX } from 'preact'
import { explainRule, type AlertExplanation } from '../../api/alerthistory'
import { withQuery } from '../../api/client'
import { url } from '../../app/router'
import { Banner } from '../../ui/banner'
import { Card } from '../../ui/card'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { notificationUrl } from './urls'
import { PastTimeField, type ValueProps } from './forms/fields'
import { useDebounced } from '../../ui/typing'
import { RULE_LABELS } from './labelsets'
import { usePolled } from './loading'
import { AlertName, RequestState, Labels, Timestamp, ShowMore } from './parts'
import { instanceState } from './statelabels'
import { withLocalTimes } from './localtimes'

const POLL_INTERVAL_MS = 5000

/** Explains, for each alert of a rule and each receiver, why a notification was or was not sent, either now or at a past time. */
export function RuleNotifications({
  uid,
  common,
  ...timeField
}: ValueProps<number | undefined> & { uid: string; common: string[] }): JSX.Element {
  const at = timeField.value
  const alerts = usePolled((signal) => explainRule(uid, at, signal), at ? 0 : POLL_INTERVAL_MS, useDebounced(String(at)))
  return (
    <Card
      title={t('alerting.whoWasNotified')}
      aside={<a href={url(withQuery('alerting/deliveries', { rule: uid }))}>{t('alerting.allMessages')}</a>}
    >
      <div class="card-body alert-fields alert-filters">
        <PastTimeField {...timeField} />
      </div>
      <RequestState to={alerts}>{(rows) => <ExplainedAlerts alerts={rows} common={common} />}</RequestState>
    </Card>
  )
}

/** The reasons that nobody has chosen, and that waiting does not end. */
const FAILURES = new Set(['noRoute', 'dead', 'overdue'])

/** Warns if an alert of the rule has reached none of its receivers. */
export function NobodyNotified({ uid }: { uid: string }): JSX.Element | null {
  const alerts = usePolled((signal) => explainRule(uid, undefined, signal), POLL_INTERVAL_MS).value
  const lost = alerts?.find(({ state, receivers }) => state !== 'Normal' && receivers.every((one) => FAILURES.has(one.reason)))
  return lost?.receivers[0] ? (
    <Banner state="down" word={t('alerting.nobodyWasNotified')}>
      {withLocalTimes(lost.receivers[0].sentence)}
    </Banner>
  ) : null
}

/** Each sentence states its verdict. If it starts with the usual words, they become a badge. */
function Verdict({ told, sentence }: { told: boolean; sentence: string }): JSX.Element {
  const word = told ? t('alerting.notified') : t('alerting.notNotified')
  if (!sentence.startsWith(word)) return <span class="soft">{sentence}</span>
  return (
    <>
      <span class={told ? 'badge ok' : 'badge'}>{word}</span>
      <span class="soft">{sentence.slice(word.length)}</span>
    </>
  )
}

export const ExplainedReceivers = ({ of }: { of: AlertExplanation }): JSX.Element => (
  <>
    {of.receivers.map((one, index) => (
      <p key={index}>
        <b class="strong">{[one.receiver, one.integrationName].filter(Boolean).join(' · ')}</b>{' '}
        <Verdict told={one.told} sentence={withLocalTimes(one.sentence)} />{' '}
        {one.nkey && <a href={notificationUrl(one.nkey)}>{t('alerting.message')}</a>}
      </p>
    ))}
  </>
)

type ListProps = { alerts: AlertExplanation[]; common?: string[] }

/** `common` holds the labels of one rule. Without it, each alert shows its rule's name. */
export function ExplainedAlerts({ alerts, common }: ListProps): JSX.Element {
  return (
    <>
      {alerts.length === 0 && <p class="card-body soft">{t('alerting.nothingFired')}</p>}
      <ShowMore of={alerts}>
        {(shown) => (
          <ul class="alert-entries">
            {shown.map((alert) => (
              <li key={alert.ruleUid + alert.fingerprint}>
                <div class="row wrap">
                  <StateWord {...instanceState(alert.state)} />
                  {!common && <AlertName of={alert} />}
                  <Labels of={alert.labels} without={common ?? RULE_LABELS} />
                  <span class="soft grow">
                    <Timestamp at={alert.since} />
                  </span>
                </div>
                <ExplainedReceivers of={alert} />
              </li>
            ))}
          </ul>
        )}
      </ShowMore>
    </>
  )
}
