import type { JSX } from 'preact'
import { getChecks, setHandled, type Check } from '../../api/survival'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { errorSentence } from '../../ui/errors'
import { Glyph, type State } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { toast } from '../../ui/toast'
import { useLive } from '../../ui/uselive'

const CHECKS_MS = 5000

function statusOf(check: Check, isCurrent: boolean): [State, string] {
  if (check.handled) return ['info', t('survival.handled')]
  if (!isCurrent || check.state === 'unknown') return ['unknown', t('node.unknown')]
  return check.state === 'good' ? ['ok', t('survival.good')] : ['warning', t('survival.bad')]
}

function CheckItem({ check, isCurrent, onChanged }: { check: Check; isCurrent: boolean; onChanged: () => void }): JSX.Element {
  const [state, word] = statusOf(check, isCurrent)
  const { handled } = check
  const toggle = async (): Promise<void> => {
    const response = await setHandled(check.id, !handled)
    if (response.ok) onChanged()
    else toast(errorSentence(response.error), { state: 'warning' })
  }
  return (
    <li>
      <Glyph state={state} />
      <details>
        <summary>
          <b class="strong">
            {check.title}: {word}
          </b>
          <p>{check.evidence}</p>
        </summary>
        <p>{handled ? t('survival.handledBy', handled.by, handled.note) : check.advice}</p>
        <Button small label={handled ? t('survival.unmark') : t('survival.mark')} onClick={() => void toggle()} />
      </details>
    </li>
  )
}

/** The server's survival checks. Each opens to its advice. They are polled only while the cluster's status is current. */
export function Survival({ isCurrent }: { isCurrent: boolean }): JSX.Element {
  const { value: report, error, again } = useLive(getChecks, isCurrent ? CHECKS_MS : 0)
  const isKnown = isCurrent && !error
  return (
    <Card title={t('survival.title')}>
      <p class="card-body">{isKnown && report ? report.summary : t('node.unknown')}</p>
      <ul class="survival">
        {report?.groups
          .flatMap((group) => group.checks)
          .map((check) => (
            <CheckItem key={check.id} check={check} isCurrent={isKnown} onChanged={again} />
          ))}
      </ul>
    </Card>
  )
}
