import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import {
  dismissNotification,
  getNotification,
  markDelivered,
  retryNotification,
  type Attempt,
  type LoggedNotification,
  type NotificationDetail,
} from '../../api/alerting'
import type { Result } from '../../api/result'
import { may } from '../../app/session'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { errorSentence } from '../../ui/errors'
import { countText, lengthText } from '../../ui/format'
import { Glyph, StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Failed, Loading } from '../../ui/states'
import { toast } from '../../ui/toast'
import { ruleUrl } from './urls'
import { RULE_LABELS } from './labelsets'
import { usePolled } from './loading'
import { integrationText, subjectText } from './notificationcolumns'
import { Detail, Labels, Timestamp } from './parts'
import { attemptOutcome, hasFailed, notificationKind, notificationResult } from './statelabels'

const POLL_INTERVAL_MS = 5000
const LAST_ATTEMPTS = 5

type ChangeProps = { onChanged: () => void }

/** Shows why a notification was created, its delivery attempts, and the available actions if it failed. */
export function NotificationPanel({ nkey, onChanged }: { nkey: string } & ChangeProps): JSX.Element {
  const details = usePolled((signal) => getNotification(nkey, signal), POLL_INTERVAL_MS)
  const known = details.value
  const entry = known?.notification
  return (
    <Detail
      title={entry ? `${subjectText(entry)} → ${entry.receiver} · ${integrationText(entry)}` : t('alerting.message')}
      back="alerting/deliveries"
    >
      {known ? (
        <LoadedNotification
          {...known}
          onChanged={() => {
            details.again()
            onChanged()
          }}
        />
      ) : details.error ? (
        <Failed error={details.error} acts={<Button label={t('states.retry')} onClick={details.again} />} />
      ) : (
        <Loading />
      )}
    </Detail>
  )
}

function LoadedNotification({
  notification,
  attempts,
  explanation,
  waits,
  waitingAlert,
  waitTotals,
  alerts,
  retryRefusal,
  payload,
  onChanged,
}: NotificationDetail & ChangeProps): JSX.Element {
  const result = notificationResult(notification)
  return (
    <>
      {(hasFailed(notification) || notification.problem) && (
        <div class="card-body notified-actions">
          <Banner state={result.state} word={`${result.word}.`}>
            {notification.error || (notification.state === 'unknown' && t('alerting.unsureAbout'))}
          </Banner>
          {hasFailed(notification) && notification.kind !== 'test' && may('alert.notifications:write') && (
            <FailureActions {...{ notification, retryRefusal, onChanged }} />
          )}
        </div>
      )}
      <h3 class="alert-heading">{t('alerting.why')}</h3>
      <ul class="alert-reasons">
        {explanation.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      {waitTotals.length > 0 && waitTotals.length < waits.length && <WaitTotals waitTotals={waitTotals} />}
      {waits.length > 0 && <Waits {...{ waits, waitingAlert }} />}
      <h3 class="alert-heading">{t('alerting.triesOf')}</h3>
      {attempts.length === 0 ? <p class="card-body soft">{t('alerting.noTries')}</p> : <Attempts attempts={attempts} />}
      {alerts.length > 0 && <Alerts alerts={alerts} total={notification.firing + notification.resolved} />}
      <NotificationFacts notification={notification} />
      {payload !== undefined && payload !== null && (
        <details class="details alert-payload">
          <summary>{t('alerting.payload')}</summary>
          <pre class="mono">{typeof payload === 'string' ? payload : JSON.stringify(payload, null, 2)}</pre>
        </details>
      )}
    </>
  )
}

function FailureActions({
  notification,
  retryRefusal,
  onChanged,
}: Pick<NotificationDetail, 'notification' | 'retryRefusal'> & ChangeProps): JSX.Element {
  const [busy, setBusy] = useState(false)
  const run = async (action: (nkey: string) => Promise<Result<null>>, done: string): Promise<void> => {
    setBusy(true)
    const response = await action(notification.nkey)
    setBusy(false)
    toast(response.ok ? done : errorSentence(response.error), response.ok ? {} : { state: 'warning' })
    onChanged()
  }
  const isUnknown = notification.state === 'unknown'
  const retryBlockedReason = retryRefusal ? t('alerting.retryRefused', retryRefusal) : undefined
  return (
    <>
      <p class="row wrap">
        <Button
          kind="primary"
          label={t('alerting.sendAgain')}
          busy={busy}
          disabledReason={retryBlockedReason}
          onClick={() => void run(retryNotification, t('alerting.retryQueued'))}
        />
        {notification.problem === 'failed' && (
          <Button label={t('alerting.dismiss')} busy={busy} onClick={() => void run(dismissNotification, t('alerting.dismissDone'))} />
        )}
        {isUnknown && (
          <Button label={t('alerting.itArrived')} busy={busy} onClick={() => void run(markDelivered, t('alerting.markedDelivered'))} />
        )}
      </p>
      {(retryBlockedReason || isUnknown) && <p class="soft caption">{retryBlockedReason ?? t('alerting.retryMayDuplicate')}</p>}
    </>
  )
}

function WaitTotals({ waitTotals }: Pick<NotificationDetail, 'waitTotals'>): JSX.Element {
  return (
    <>
      <h3 class="alert-heading">{t('alerting.waitTotals')}</h3>
      <ol class="alert-reasons">
        {waitTotals.map(({ durationMs, message }) => (
          <li key={message}>
            <b class="strong">{lengthText(durationMs)}</b> {message}
          </li>
        ))}
      </ol>
    </>
  )
}

function Waits({ waits, waitingAlert }: Pick<NotificationDetail, 'waits' | 'waitingAlert'>): JSX.Element {
  return (
    <>
      <h3 class="alert-heading">{t('alerting.waits', lengthText(waits.reduce((sum, wait) => sum + wait.to - wait.from, 0)))}</h3>
      <ol class="alert-reasons">
        {Object.keys(waitingAlert).length > 0 && (
          <li>
            <Labels of={waitingAlert} />
          </li>
        )}
        {waits.map((wait) => (
          <li key={wait.from}>
            <span class="muted">
              <Timestamp at={wait.from} />
            </span>{' '}
            <b class="strong">{lengthText(wait.to - wait.from)}</b> {wait.message}
          </li>
        ))}
      </ol>
    </>
  )
}

function Attempts({ attempts }: Pick<NotificationDetail, 'attempts'>): JSX.Element {
  const [showsAll, setShowsAll] = useState(false)
  const shown = showsAll ? attempts : attempts.slice(-LAST_ATTEMPTS)
  return (
    <>
      {shown.length < attempts.length && (
        <p class="alert-reasons">
          <span>
            <Button
              small
              label={t('alerting.earlierAttempts', countText(attempts.filter((one) => one.outcome !== 'settled').length))}
              onClick={() => setShowsAll(true)}
            />
          </span>
        </p>
      )}
      <ol class="alert-steps">
        {shown.map((attempt) => (
          <AttemptLine key={`${attempt.fence} ${attempt.attempt}`} attempt={attempt} />
        ))}
      </ol>
    </>
  )
}

function AttemptLine({ attempt }: { attempt: Attempt }): JSX.Element {
  const outcome = attemptOutcome(attempt)
  return (
    <li>
      <span class="muted">
        <Timestamp at={attempt.armedAt ?? attempt.endedAt} />
      </span>
      <b class="strong">{attempt.node}</b>
      <span class="row tight">
        <Glyph state={outcome.state} />
        <span>
          {outcome.word}
          {attempt.outcome === 'delivered' && attempt.armedAt && attempt.endedAt ? (
            <span class="soft"> {t('alerting.within', lengthText(attempt.endedAt - attempt.armedAt))}</span>
          ) : (
            ''
          )}
          {attempt.detail && <span class="soft">: {attempt.detail}</span>}
        </span>
      </span>
    </li>
  )
}

function Alerts({ alerts, total }: Pick<NotificationDetail, 'alerts'> & { total: number }): JSX.Element {
  return (
    <>
      <h3 class="alert-heading">{t('alerting.notifiedAlerts')}</h3>
      <ul class="notified-alerts">
        {alerts.map((alert, index) => (
          <li key={index} class="row wrap">
            <StateWord {...notificationKind({ kind: alert.resolvedAt ? 'resolved' : 'firing' })} />
            <span class="muted">
              <Timestamp at={alert.resolvedAt ?? alert.startsAt} />
            </span>
            <span>{alert.labels['alertname']}</span>
            <Labels of={alert.labels} without={RULE_LABELS} />
          </li>
        ))}
        {total > alerts.length && <li class="soft">{t('alerting.notifiedMore', countText(total - alerts.length))}</li>}
      </ul>
    </>
  )
}

function RuleLinks({ rules, ruleCount }: Pick<LoggedNotification, 'rules' | 'ruleCount'>): JSX.Element {
  return (
    <span>
      {rules.map(({ uid, title }, index) => (
        <span key={uid}>
          {index > 0 && ', '}
          {uid.startsWith('(') ? title || uid : title ? <a href={ruleUrl(uid)}>{title}</a> : t('alerting.deletedRule')}
        </span>
      ))}
      {ruleCount > rules.length && ` ${t('alerting.notifiedMore', ruleCount - rules.length)}`}
    </span>
  )
}

function NotificationFacts({ notification }: Pick<NotificationDetail, 'notification'>): JSX.Element {
  return (
    <dl class="kv">
      <dt>{t('alerting.result')}</dt>
      <dd>
        <StateWord {...notificationResult(notification)} />
      </dd>
      <dt>{t('alerting.notifiedTo')}</dt>
      <dd>{notification.receiver}</dd>
      <dt>{t('alerting.notifiedBy')}</dt>
      <dd>{integrationText(notification)}</dd>
      <dt>{t('alerting.decided')}</dt>
      <dd>
        <Timestamp at={notification.decidedAt} />
      </dd>
      <dt>{t('alerting.instances')}</dt>
      <dd>{t('alerting.firingResolved', notification.firing, notification.resolved)}</dd>
      {notification.rules.length > 0 && (
        <>
          <dt>{t('alerting.rules')}</dt>
          <dd>
            <RuleLinks {...notification} />
          </dd>
        </>
      )}
      <dt>{t('alerting.key')}</dt>
      <dd class="mono">{notification.nkey}</dd>
    </dl>
  )
}
