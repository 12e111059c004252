// Repeatable groups of fields.
import type { ComponentChildren, JSX } from 'preact'
import { useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { LabelSet } from '../../../api/alertcalls'
import { listFiring, type Matcher } from '../../../api/alerting'
import { Button } from '../../../ui/button'
import { SelectField, TextField } from '../../../ui/field'
import { t } from '../../../ui/i18n'
import { matcherOf, operatorOf, OPERATORS, withOperator } from '../matchers'
import { TextAreaField, plainChoices, type ValueProps } from './fields'
import { useData } from '../../../ui/usedata'
import { useAlertmanager } from '../alertmanagers'
import { shownLabels } from '../labelsets'
import plusIcon from 'icon:plus'
import xIcon from 'icon:x'

type RepeatedProps<T> = ValueProps<T[]> & {
  legend: string
  add: string
  drop: string
  initial: T
  boxed?: boolean
  children: (item: T, onItem: (item: T) => void, index: number) => ComponentChildren
}

/** Focuses a newly added row, or the Add button after a row is removed. */
export function Repeated<T>({ value, onValue, legend, add, drop, initial, boxed, children }: RepeatedProps<T>): JSX.Element {
  const box = useRef<HTMLFieldSetElement>(null)
  const before = useRef(value.length)
  // Rows are keyed by index, so they are remounted after a removal. Otherwise a row would inherit another row's state.
  const [removals, setRemovals] = useState(0)
  useLayoutEffect(() => {
    if (value.length !== before.current)
      box.current
        ?.querySelector<HTMLElement>(value.length > before.current ? ':scope > div:last-of-type :is(input, select)' : ':scope > button')
        ?.focus()
    before.current = value.length
  }, [value.length])
  return (
    <fieldset class="alert-repeated" ref={box}>
      <legend>{legend}</legend>
      {value.map((item, index) => (
        <div key={`${removals} ${index}`} class={boxed ? 'alert-repeat alert-box' : 'alert-repeat'}>
          <div class={boxed ? 'stack' : 'alert-fields'}>{children(item, (next) => onValue(value.with(index, next)), index)}</div>
          <Button
            kind="ghost"
            icon={xIcon}
            name={drop}
            onClick={() => {
              setRemovals(removals + 1)
              onValue(value.toSpliced(index, 1))
            }}
          />
        </div>
      ))}
      <Button small icon={plusIcon} label={add} onClick={() => onValue([...value, initial])} />
    </fieldset>
  )
}

const VERBATIM = { autocomplete: 'off', spellcheck: false }

const MAX_SUGGESTIONS = 500

const Suggestions = ({ id, of }: { id: string; of: string[] }): JSX.Element => (
  <datalist id={id}>
    {[...new Set(of)].slice(0, MAX_SUGGESTIONS).map((one) => (
      <option key={one} value={one} />
    ))}
  </datalist>
)

function matcherNameError({ name, value }: Matcher): string | undefined {
  if (value) return name.trim() ? undefined : t('alerting.nameMissing')
  return /=|!~/.test(name) ? t('alerting.matcherInName') : undefined
}

/** Suggests the labels and values of the firing alerts. */
export function MatcherFields(props: ValueProps<Matcher[]> & { legend: string }): JSX.Element {
  const [id, alertmanager] = [useId(), useAlertmanager()]
  const firing = useData(`firing ${alertmanager}`, (signal) => listFiring(signal, [], alertmanager)).value
  const labels = useMemo(() => firing?.flatMap((alert) => shownLabels(alert.labels)) ?? [], [firing])
  return (
    <Repeated {...props} add={t('alerting.addMatcher')} drop={t('alerting.removeMatcher')} initial={matcherOf([])}>
      {(matcher, change, index) => (
        <>
          {index === 0 && <Suggestions id={id} of={labels.map(([name]) => name)} />}
          <Suggestions id={`${id}-${index}`} of={labels.flatMap(([name, value]) => (name === matcher.name ? value : []))} />
          <TextField
            label={t('alerting.label')}
            value={matcher.name}
            onValue={(name) => change({ ...matcher, name })}
            placeholder="alertname"
            list={id}
            error={matcherNameError(matcher)}
            {...VERBATIM}
          />
          <div class="alert-operator">
            <SelectField
              label={t('alerting.operator')}
              value={operatorOf(matcher)}
              onValue={(operator) => change(withOperator(matcher, operator))}
              options={plainChoices([...OPERATORS])}
            />
          </div>
          <TextField
            label={t('alerting.value')}
            list={`${id}-${index}`}
            value={matcher.value}
            onValue={(value) => change({ ...matcher, value })}
            {...VERBATIM}
          />
        </>
      )}
    </Repeated>
  )
}

/** Edits labels or annotations. The rows are local state, because the value cannot represent an incomplete row. */
export function PairFields({
  value,
  onValue,
  noun = t('alerting.label'),
  add = t('alerting.addLabel'),
  legend,
}: ValueProps<LabelSet> & { legend: string; noun?: string; add?: string }): JSX.Element {
  const [rows, setRows] = useState(Object.entries(value))
  const onRows = (next: [string, string][]): void => {
    setRows(next)
    onValue(Object.fromEntries(next.map(([name, text]) => [name.trim(), text]).filter(([name]) => name)))
  }
  const problem = (name: string, text: string, index: number): string | undefined => {
    if (!name) return text ? t('alerting.nameMissing') : undefined
    return rows.findIndex(([other]) => other.trim() === name) < index ? t('alerting.nameTaken') : undefined
  }
  return (
    <Repeated<[string, string]> value={rows} onValue={onRows} legend={legend} add={add} drop={t('alerting.remove')} initial={['', '']}>
      {([name, text], change, index) => (
        <>
          <TextField
            label={noun}
            value={name}
            onValue={(next) => change([next, text])}
            error={problem(name.trim(), text, index)}
            {...VERBATIM}
          />
          <TextAreaField prose rows={1} label={t('alerting.value')} value={text} onValue={(next) => change([name, next])} />
        </>
      )}
    </Repeated>
  )
}
