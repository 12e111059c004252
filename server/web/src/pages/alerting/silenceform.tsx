import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { getSilence, listFiring, saveSilence, type Matcher, type Silence } from '../../api/alerting'
import { getRule } from '../../api/alertrules'
import type { Result } from '../../api/result'
import { timeZone, user } from '../../app/session'
import { errorSentence } from '../../ui/errors'
import { SelectField, TextField } from '../../ui/field'
import { exactText, lengthText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { toast } from '../../ui/toast'
import { useData } from '../../ui/usedata'
import { useLive } from '../../ui/uselive'
import { useAlertmanager } from './alertmanagers'
import { conflictBetween } from './conflict'
import { ParsedField, SecondsField } from './forms/fields'
import { MatcherFields } from './forms/repeated'
import { FormDialog, validationFailure } from '../../ui/saving'
import { isRuleMatcher, matchesEverything, matcherOf, matcherText, namedMatchers } from './matchers'
import { Labels } from './parts'
import { place } from '../../app/router'
import { resolveTime } from '../../dashboards/time/timetext'
import { dateText, isoTimeText, zoneName } from '../../dashboards/time/zone'

const HOUR = 3_600_000
const DURATIONS = [0.5, 1, 2, 4, 8, 24, 72, 168].map((hours) => hours * HOUR)
const DEFAULT_DURATION_MS = 2 * HOUR
const UNCHANGED = 'unchanged'
const OTHER = 'other'
const EXAMPLES = 5

const lengthChoices = () => [
  ...DURATIONS.map((one) => ({ value: String(one), text: lengthText(one) })),
  { value: OTHER, text: t('alerting.otherLength') },
]

type Props = { silence: Silence | undefined; matchers: Matcher[]; onClose: () => void; onSaved: () => void }

/** Edits a silence's matchers, duration and comment. The input is kept if the server rejects it. */
export function SilenceForm({ silence, matchers: start, onClose, onSaved }: Props): JSX.Element {
  const alertmanager = useAlertmanager()
  const ofRule = alertmanager ? undefined : start.find(isRuleMatcher)
  const [matchers, setMatchers] = useState(start.length > 0 ? start.filter((one) => one !== ofRule) : [matcherOf([])])
  const [length, setLength] = useState(silence ? UNCHANGED : String(DEFAULT_DURATION_MS))
  const [comment, setComment] = useState(silence?.comment ?? place.value.query.get('comment') ?? '')
  const [seconds, setSeconds] = useState(DEFAULT_DURATION_MS / 1000)
  // Keep the order of the matchers, or the server would replace the silence with a new one.
  const named = ofRule ? namedMatchers(matchers).toSpliced(start.indexOf(ofRule), 0, ofRule) : namedMatchers(matchers)
  const { begin, startsAt, startField } = useStart(silence)
  const findConflict = useConflictCheck(silence, alertmanager)
  const end =
    silence && length === UNCHANGED
      ? Date.parse(silence.endsAt) + (startsAt === silence.startsAt ? 0 : begin - Date.parse(silence.startsAt))
      : Math.min(begin + (length === OTHER ? seconds * 1000 : Number(length)), Date.UTC(9999))

  const save = async (): Promise<Result<unknown>> => {
    const problem = problemOf(named, comment)
    const failure = problem ? validationFailure(problem) : await findConflict()
    if (failure) return failure
    const draft = {
      ...(silence ? { id: silence.id } : {}),
      matchers: named,
      startsAt,
      endsAt: new Date(end).toISOString(),
      createdBy: silence?.createdBy || user.value?.login || '',
      comment: comment.trim(),
    }
    return saveSilence(draft, alertmanager)
  }
  const lengths = lengthChoices()
  const matcherFields = <MatcherFields legend={t('alerting.silenceWhich')} value={matchers} onValue={setMatchers} />
  return (
    <FormDialog
      title={silence ? t('alerting.changeSilence') : t('alerting.newSilence')}
      submitLabel={silence ? t('alerting.save') : t('alerting.silence')}
      save={save}
      onClose={onClose}
      onSaved={() => {
        toast(silence ? t('alerting.silenceChanged') : t('alerting.silenceMade'))
        onSaved()
      }}
    >
      {ofRule && <SilencedRule uid={ofRule.value} />}
      <TextField label={t('alerting.comment')} value={comment} onValue={setComment} help={t('alerting.commentHelp')} maxLength={1000} />
      {start.length === 0 && matcherFields}
      <SelectField
        label={t('alerting.howLong')}
        value={length}
        onValue={setLength}
        help={t('alerting.endsAt', exactText(end, timeZone.value))}
        options={silence ? [{ value: UNCHANGED, text: t('alerting.asItIs') }, ...lengths] : lengths}
      />
      {length === OTHER && <SecondsField label={t('alerting.length')} value={seconds} onValue={setSeconds} />}
      <AffectedAlerts matchers={named} />
      {startField}
      {start.length > 0 && matcherFields}
    </FormDialog>
  )
}

const editedPartOf = ({ matchers, startsAt, endsAt, comment }: Silence) => ({
  matchers: matchers.map(matcherText),
  startsAt,
  endsAt,
  comment,
})

/** Each change by someone else is reported once, so saving again overwrites it. */
function useConflictCheck(silence: Silence | undefined, alertmanager: string | undefined): () => Promise<Result<never> | undefined> {
  const seen = useRef(silence)
  return async () => {
    const shown = seen.current
    if (!shown) return undefined
    const latest = await getSilence(shown.id, alertmanager)
    if (!latest.ok) return latest
    seen.current = latest.value
    return conflictBetween(editedPartOf(shown), editedPartOf(latest.value))
  }
}

/** The duration counts from `begin`. A silence that has started keeps its start. */
function useStart(silence: Silence | undefined): { begin: number; startsAt: string; startField: JSX.Element | false } {
  const [zone, stored] = [zoneName(timeZone.value), silence ? Date.parse(silence.startsAt) : 0]
  const [chosen, setChosen] = useState(stored)
  const begin = Math.max(chosen, Date.now())
  const parse = (text: string): number | undefined => {
    if (!text.trim()) return 0
    const context = { now: Date.now(), zone }
    const days = /^\d\d?:\d\d$/.test(text)
      ? [0, 24 * HOUR].map((later) => `${dateText(context.now + later, zone)} ${text.padStart(5, '0')}`)
      : [text]
    return days.map((one) => resolveTime(one, context) ?? 0).find((at) => at > context.now - 60_000)
  }
  const show = (at: number): string => (at ? isoTimeText(at, zone, 'minute') : '')
  const startField = (!silence || stored > Date.now()) && (
    <div class="stack">
      <ParsedField
        label={t('alerting.silenceStart', zone)}
        placeholder={t('alerting.silenceStartHint', '22:00')}
        value={chosen}
        onValue={setChosen}
        show={show}
        parse={parse}
        expected={t('alerting.silenceStartExpected')}
      />
      <TextField
        type="datetime-local"
        label={t('alerting.pickFromCalendar')}
        value={show(chosen).replace(' ', 'T')}
        onValue={(text) => setChosen(parse(text.replace('T', ' ')) ?? chosen)}
      />
    </div>
  )
  const startsAt = new Date(chosen || begin - 86_400_000).toISOString() // the server moves a past start to its own present
  return { begin, startField, startsAt: silence && chosen === stored ? silence.startsAt : startsAt }
}

function SilencedRule({ uid }: { uid: string }): JSX.Element {
  const { value, error } = useData(uid, (signal) => getRule(uid, signal))
  return (
    <p>
      <span class="soft">{t('alerting.onlyThisRule')}</span> <b class="strong">{value?.rule.title ?? (error ? uid : '…')}</b>
      {error && <span class="soft"> {errorSentence(error)}</span>}
    </p>
  )
}

/** Shows how many alerts the silence would match now, which reveals typos before saving. */
function AffectedAlerts({ matchers }: { matchers: Matcher[] }): JSX.Element {
  const alertmanager = useAlertmanager()
  const filter = matchers.map(matcherText)
  const firing = useLive((signal) => listFiring(signal, filter, alertmanager), 10_000, filter.join())
  const matched = filter.length > 0 && !firing.error ? firing.value : undefined
  return (
    <div>
      <p class="soft" aria-live="polite">
        {matched ? t('alerting.affects', matched.length) : firing.error ? errorSentence(firing.error) : t('alerting.affectsLater')}
      </p>
      {matched?.slice(0, EXAMPLES).map((alert, index) => (
        <p key={index}>
          <Labels of={alert.labels} />
        </p>
      ))}
    </div>
  )
}

function problemOf(matchers: Matcher[], comment: string): string | undefined {
  if (matchers.length === 0) return t('alerting.matcherMissing')
  if (matchesEverything(matchers)) return t('alerting.matcherTooWide')
  return comment.trim() === '' ? t('alerting.commentMissing') : undefined
}
