import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { getMessage, settleMessage, type MessageDetails } from '../../api/alerting'
import { url } from '../../app/router'
import { may } from '../../app/session'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { errorSentence } from '../../ui/errors'
import { lengthText } from '../../ui/format'
import { Glyph, StateWord } from '../../ui/glyph'
import { readable, t } from '../../ui/i18n'
import { Failed, Loading } from '../../ui/states'
import { toast } from '../../ui/toast'
import { useLive } from '../../ui/uselive'
import { Detail, Moment } from './parts'
import { attemptOutcome, isOpen, messageKind, messageResult } from './words'

const EVERY_MS = 5000

/** Why a message was sent, who did it, and what became of it. */
export function MessageDetail({ nkey, onChanged }: { nkey: string; onChanged: () => void }): JSX.Element {
  const [over, setOver] = useState(false)
  const details = useLive((signal) => getMessage(nkey, signal), over ? 0 : EVERY_MS)
  const known = details.value
  if (known && !over && !isOpen(known.notification) && known.notification.state !== 'unknown') setOver(true) // it will not change any more
  return (
    <Detail
      title={known ? [known.notification.title, known.notification.receiver].filter(Boolean).join(' → ') : t('alerting.message')}
      back="alerting/notifications"
    >
      {!known ? (
        details.error ? (
          <Failed error={details.error} acts={<Button label={t('states.retry')} onClick={details.again} />} />
        ) : (
          <Loading />
        )
      ) : (
        <Known
          {...known}
          onChanged={() => {
            details.again()
            onChanged()
          }}
        />
      )}
    </Detail>
  )
}

function Known({
  notification,
  rules,
  attempts,
  explanation,
  payload,
  onChanged,
}: MessageDetails & { onChanged: () => void }): JSX.Element {
  const [busy, setBusy] = useState(false)
  const settle = async (as: 'sent' | 'resend'): Promise<void> => {
    setBusy(true)
    const answer = await settleMessage(notification.nkey, as)
    setBusy(false)
    toast(
      answer.ok ? (as === 'sent' ? t('alerting.settledSent') : t('alerting.settledResend')) : errorSentence(answer.error),
      answer.ok ? {} : { state: 'warning' },
    )
    onChanged()
  }
  const result = messageResult(notification)
  return (
    <>
      {(notification.state === 'dead' || notification.state === 'unknown') && (
        <div class="card-body">
          <Banner state={result.state} word={`${result.word}.`}>
            {readable(notification.error) || t('alerting.unsureAbout')}
          </Banner>
        </div>
      )}
      {notification.state === 'unknown' && may('alert.notifications:write') && (
        <p class="card-body row wrap">
          <Button label={t('alerting.itArrived')} busy={busy} onClick={() => void settle('sent')} />
          <Button label={t('alerting.sendAgain')} busy={busy} onClick={() => void settle('resend')} />
        </p>
      )}
      <h3 class="alert-heading">{t('alerting.why')}</h3>
      <ul class="alert-reasons">
        {explanation.map((sentence) => (
          <li key={sentence}>{readable(sentence)}</li>
        ))}
      </ul>
      <h3 class="alert-heading">{t('alerting.triesOf')}</h3>
      {attempts.length === 0 ? <p class="card-body soft">{t('alerting.noTries')}</p> : <Attempts attempts={attempts} />}
      <MessageFacts notification={notification} rules={rules} />
      {payload !== undefined && payload !== null && (
        <details class="details alert-payload">
          <summary>{t('alerting.payload')}</summary>
          <pre class="mono">{typeof payload === 'string' ? payload : JSON.stringify(payload, null, 2)}</pre>
        </details>
      )}
    </>
  )
}

function Attempts({ attempts }: Pick<MessageDetails, 'attempts'>): JSX.Element {
  return (
    <ol class="alert-steps">
      {attempts.map((attempt) => {
        const outcome = attemptOutcome(attempt)
        return (
          <li key={`${attempt.fence} ${attempt.attempt}`}>
            <span class="muted">
              <Moment at={attempt.armedAt ?? attempt.endedAt} />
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
                {attempt.detail && <span class="soft">: {readable(attempt.detail)}</span>}
              </span>
            </span>
          </li>
        )
      })}
    </ol>
  )
}

function MessageFacts({ notification, rules }: Pick<MessageDetails, 'notification' | 'rules'>): JSX.Element {
  return (
    <dl class="kv">
      <dt>{t('alerting.kind')}</dt>
      <dd>
        <StateWord {...messageKind(notification)} />
      </dd>
      <dt>{t('alerting.result')}</dt>
      <dd>
        <StateWord {...messageResult(notification)} />
      </dd>
      <dt>{t('alerting.decided')}</dt>
      <dd>
        <Moment at={notification.decidedAt} />
      </dd>
      <dt>{t('alerting.instances')}</dt>
      <dd>{t('alerting.firingResolved', notification.firing, notification.resolved)}</dd>
      {rules.length > 0 && (
        <>
          <dt>{t('alerting.rules')}</dt>
          <dd>
            <span>
              {rules.map((uid, index) => (
                <span key={uid}>
                  {index > 0 && ', '}
                  <a href={url(`alerting/list?rule=${encodeURIComponent(uid)}`)}>{uid}</a>
                </span>
              ))}
            </span>
          </dd>
        </>
      )}
      <dt>{t('alerting.key')}</dt>
      <dd class="mono">{notification.nkey}</dd>
    </dl>
  )
}
