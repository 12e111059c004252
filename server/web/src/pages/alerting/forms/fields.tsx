// Form fields for structured values.
import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { Matcher } from '../../../api/alerting'
import type { Decoder } from '../../../api/decode'
import { timeZone } from '../../../app/session'
import { addTime, resolveTime } from '../../../dashboards/time/timetext'
import { dateText, isoTimeText } from '../../../dashboards/time/zone'
import { Field, SelectField, TextField } from '../../../ui/field'
import { t, type PlainId } from '../../../ui/i18n'
import { parseNumber } from '../../../ui/typednumber'
import { matcherText, parseMatchers } from '../matchers'
import { durationOf, secondsOf } from './durations'

export type ValueProps<T> = { value: T; onValue: (value: T) => void }
type FieldLabels = { label: string; help?: string; placeholder?: string }
export type Choices = { value: string; text: string }[]

export const plainChoices = (values: string[]): Choices => values.map((value) => ({ value, text: value }))
export const labelledChoices = (words: Record<string, PlainId>): Choices =>
  Object.entries(words).map(([value, id]) => ({ value, text: t(id) }))

/** A select that also shows a stored value that is not among its options. */
export function PickField({ options, ...field }: Parameters<typeof SelectField>[0]): JSX.Element {
  const isKnown = options.some((one) => one.value === field.value)
  return (
    <SelectField {...field} options={isKnown ? options : [{ value: field.value, text: field.value || t('alerting.choose') }, ...options]} />
  )
}

export function TextAreaField({
  value,
  onValue,
  rows = 2,
  placeholder,
  prose,
  onBlur,
  ...labels
}: FieldLabels & ValueProps<string> & { rows?: number; prose?: boolean; error?: string | undefined; onBlur?: () => void }): JSX.Element {
  return (
    <Field {...labels}>
      {(ids) => (
        <textarea
          {...ids}
          class={prose ? 'input' : 'input mono'}
          rows={rows}
          value={value}
          placeholder={placeholder}
          spellcheck={prose ?? false}
          onBlur={onBlur}
          onInput={(event) => onValue(event.currentTarget.value)}
        />
      )}
    </Field>
  )
}

type ParsedProps<T> = FieldLabels &
  ValueProps<T> & { show: (value: T) => string; parse: (text: string) => T | undefined; expected?: string; rows?: number }

/**
 * Reports the value whenever the text parses. Invalid text shows the expected format and restores the value from before editing, not the
 * last valid prefix.
 */
export function ParsedField<T>({ value, onValue, show, parse, expected, rows, ...labels }: ParsedProps<T>): JSX.Element {
  const shown = show(value)
  const [typed, setTyped] = useState({ text: shown, means: shown, isRead: true })
  const isCurrent = typed.means === shown
  const beforeTyping = useRef<{ value: T } | null>(null)
  const onText = (text: string): void => {
    if (!isCurrent || !beforeTyping.current) beforeTyping.current = { value }
    const read = parse(text.trim())
    const next = read === undefined ? beforeTyping.current.value : read
    setTyped({ text, means: show(next), isRead: read !== undefined })
    if (read !== undefined || show(next) !== shown) onValue(next)
  }
  const field = {
    ...labels,
    value: isCurrent ? typed.text : shown,
    onValue: onText,
    onBlur: () => {
      beforeTyping.current = null
    },
    error: value === undefined || (isCurrent && !typed.isRead) ? expected : undefined,
  }
  return rows ? <TextAreaField {...field} rows={rows} /> : <TextField {...field} autocomplete="off" spellcheck={false} />
}

/** Without a value, the field is empty and asks for one. */
export const NumberField = ({
  onValue,
  ...props
}: FieldLabels & { value: number | undefined; onValue: (value: number) => void }): JSX.Element => (
  <ParsedField<number | undefined>
    {...props}
    onValue={(next) => next !== undefined && onValue(next)}
    show={(value) => String(value ?? '')}
    parse={parseNumber}
    expected={t('alerting.numberExpected')}
  />
)

export const SecondsField = (props: FieldLabels & ValueProps<number>): JSX.Element => (
  <ParsedField {...props} show={durationOf} parse={secondsOf} expected={t('alerting.durationExpected')} />
)

/** An optional duration. */
export const DurationField = ({ value, onValue, ...labels }: FieldLabels & ValueProps<string | undefined>): JSX.Element => (
  <ParsedField
    {...labels}
    value={value ?? ''}
    onValue={(text) => onValue(text || undefined)}
    show={String}
    parse={(text) => (text === '' || secondsOf(text) !== undefined ? text : undefined)}
    expected={t('alerting.durationExpected')}
  />
)

export const commaSeparated = (text: string): string[] =>
  text
    .split(',')
    .map((one) => one.trim())
    .filter(Boolean)

export const ListField = ({ value, onValue, ...labels }: FieldLabels & ValueProps<string[] | undefined>): JSX.Element => (
  <ParsedField
    {...labels}
    value={value ?? []}
    onValue={(list) => onValue(list.length > 0 ? list : undefined)}
    show={(list) => list.join(', ')}
    parse={commaSeparated}
  />
)

export const SelectorField = (props: FieldLabels & ValueProps<Matcher[]>): JSX.Element => (
  <ParsedField
    placeholder="team=core, severity=critical"
    {...props}
    show={(matchers) => matchers.map(matcherText).join(', ')}
    parse={parseMatchers}
    expected={t('alerting.labelsExpected')}
  />
)

export function JsonField<T>({ decoder, ...props }: FieldLabels & ValueProps<T> & { decoder: Decoder<T> }): JSX.Element {
  const parse = (text: string): T | undefined => {
    try {
      const read = decoder(JSON.parse(text), '')
      return read.ok ? read.value : undefined
    } catch {
      return undefined
    }
  }
  return (
    <ParsedField {...props} rows={6} show={(value) => JSON.stringify(value, null, 2)} parse={parse} expected={t('alerting.jsonExpected')} />
  )
}

/** A time of day such as `03:12` means its most recent occurrence. */
function parsePastTime(text: string): number | undefined {
  const context = { now: Date.now(), zone: timeZone.value }
  if (!/^\d\d?:\d\d(:\d\d)?$/.test(text)) return resolveTime(text, context) ?? undefined
  const today = resolveTime(`${dateText(context.now, context.zone)} ${text.replace(/^\d:/, '0$&')}`, context) ?? undefined
  return today && today > context.now ? addTime(today, -1, 'd', context.zone) : today
}

/** A time in the past. Empty means now. */
export const PastTimeField = ({ value, onValue }: ValueProps<number | undefined>): JSX.Element => (
  <ParsedField
    label={t('alerting.at')}
    placeholder={t('alerting.atExamples')}
    value={value ?? 0}
    onValue={(at) => onValue(at || undefined)}
    show={(at) => (at ? isoTimeText(at, timeZone.value) : '')}
    parse={(text) => (text === '' || text === 'now' ? 0 : parsePastTime(text))}
    expected={t('alerting.momentExpected')}
  />
)
