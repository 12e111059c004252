import type { JSX } from 'preact'
import { useId, useState } from 'preact/hooks'
import { listRules, saveSilence, type AlertRule, type Matcher, type Silence } from '../../api/alerting'
import { timeZone, user } from '../../app/session'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { errorSentence } from '../../ui/errors'
import { SelectField, TextField } from '../../ui/field'
import { exactText, lengthText } from '../../ui/format'
import { Glyph } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { toast } from '../../ui/toast'
import { useData } from '../../ui/usedata'
import { fits, isTooWide, OPERATORS, operatorOf, withOperator } from './matchers'
import plus from 'icon:plus'
import x from 'icon:x'

const HOUR = 3_600_000
const LENGTHS = [0.5, 1, 2, 4, 8, 24, 72, 168].map((hours) => hours * HOUR)
const USUAL = 2 * HOUR
const UNCHANGED = 'unchanged'
const EMPTY: Matcher = { name: '', value: '', isRegex: false, isEqual: true }

type Props = { silence: Silence | undefined; matchers: Matcher[]; onClose: () => void; onSaved: () => void }

/** Which alerts, for how long, and why. What was typed stays when the server refuses it. */
export function SilenceForm({ silence, matchers: start, onClose, onSaved }: Props): JSX.Element {
  const [matchers, setMatchers] = useState(start.length > 0 ? start : [EMPTY])
  const [length, setLength] = useState(silence ? UNCHANGED : String(USUAL))
  const [comment, setComment] = useState(silence?.comment ?? '')
  const [error, setError] = useState<string | undefined>(undefined)
  const [busy, setBusy] = useState(false)
  const id = useId()
  const named = matchers.filter((one) => one.name.trim() !== '').map((one) => ({ ...one, name: one.name.trim() }))
  const begin = silence && Date.parse(silence.startsAt) > Date.now() ? Date.parse(silence.startsAt) : Date.now()
  const end = silence && length === UNCHANGED ? Date.parse(silence.endsAt) : begin + Number(length)

  const submit = async (event: Event): Promise<void> => {
    event.preventDefault()
    const problem = problemOf(named, comment)
    if (problem) return setError(problem)
    setBusy(true)
    const answer = await saveSilence({
      ...(silence ? { id: silence.id } : {}),
      matchers: named,
      startsAt: silence ? silence.startsAt : new Date(begin).toISOString(),
      endsAt: new Date(end).toISOString(),
      createdBy: silence?.createdBy || user.value?.login || '',
      comment: comment.trim(),
    })
    setBusy(false)
    if (!answer.ok) return setError(errorSentence(answer.error))
    toast(silence ? t('alerting.silenceChanged') : t('alerting.silenceMade'))
    return onSaved()
  }
  const lengths = LENGTHS.map((one) => ({ value: String(one), text: lengthText(one) }))
  return (
    <Dialog
      wide
      title={silence ? t('alerting.changeSilence') : t('alerting.newSilence')}
      onClose={onClose}
      buttons={
        <>
          <Button label={t('dialog.cancel')} onClick={onClose} />
          <Button kind="primary" type="submit" form={id} busy={busy} label={silence ? t('alerting.save') : t('alerting.silence')} />
        </>
      }
    >
      <form id={id} class="stack" onSubmit={(event) => void submit(event)}>
        <MatcherFields matchers={matchers} onChange={setMatchers} />
        <Affected matchers={named} />
        <SelectField
          label={t('alerting.howLong')}
          value={length}
          onValue={setLength}
          help={t('alerting.endsAt', exactText(end, timeZone.value))}
          options={silence ? [{ value: UNCHANGED, text: t('alerting.asItIs') }, ...lengths] : lengths}
        />
        <TextField label={t('alerting.comment')} value={comment} onValue={setComment} help={t('alerting.commentHelp')} maxLength={1000} />
        {error && <FormError error={error} />}
      </form>
    </Dialog>
  )
}

/** How many alerts would be silenced now: a typing error shows before it is saved. */
function Affected({ matchers }: { matchers: Matcher[] }): JSX.Element {
  const rules = useData('rules', listRules)
  const count = (all: AlertRule[]): number | undefined => {
    const told = all.flatMap((rule) => rule.alerts.filter((alert) => !/^(Normal|Pending)/.test(alert.state)))
    const verdicts = told.map((alert) => fits(matchers, alert.labels))
    return verdicts.includes(undefined) ? undefined : verdicts.filter(Boolean).length
  }
  const now = matchers.length > 0 && rules.value ? count(rules.value) : undefined
  return (
    <p class="soft" aria-live="polite">
      {now === undefined ? t('alerting.affectsLater') : t('alerting.affects', now)}
    </p>
  )
}

function MatcherFields({ matchers, onChange }: { matchers: Matcher[]; onChange: (matchers: Matcher[]) => void }): JSX.Element {
  const change = (index: number, next: Matcher): void => onChange(matchers.map((one, at) => (at === index ? next : one)))
  return (
    <fieldset class="alert-matchers">
      <legend>{t('alerting.silenceWhich')}</legend>
      {matchers.map((matcher, index) => (
        <div key={index} class="alert-matcher">
          <TextField
            label={t('alerting.label')}
            value={matcher.name}
            onValue={(name) => change(index, { ...matcher, name })}
            autocomplete="off"
            spellcheck={false}
            placeholder="alertname"
          />
          <SelectField
            label={t('alerting.operator')}
            value={operatorOf(matcher)}
            onValue={(operator) => change(index, withOperator(matcher, operator))}
            options={OPERATORS.map((one) => ({ value: one, text: one }))}
          />
          <TextField
            label={t('alerting.value')}
            value={matcher.value}
            onValue={(value) => change(index, { ...matcher, value })}
            autocomplete="off"
            spellcheck={false}
          />
          <Button
            kind="ghost"
            icon={x}
            name={t('alerting.removeMatcher')}
            disabledReason={matchers.length === 1 ? t('alerting.matcherMissing') : undefined}
            onClick={() => onChange(matchers.filter((_, at) => at !== index))}
          />
        </div>
      ))}
      <Button small icon={plus} label={t('alerting.addMatcher')} onClick={() => onChange([...matchers, EMPTY])} />
    </fieldset>
  )
}

function problemOf(matchers: Matcher[], comment: string): string | undefined {
  if (matchers.length === 0) return t('alerting.matcherMissing')
  if (isTooWide(matchers)) return t('alerting.matcherTooWide')
  return comment.trim() === '' ? t('alerting.commentMissing') : undefined
}

function FormError({ error }: { error: string }): JSX.Element {
  return (
    <p class="field-error" role="alert">
      <Glyph state="down" />
      {error}
    </p>
  )
}
