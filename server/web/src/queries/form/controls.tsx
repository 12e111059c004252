// Controls for single-value settings.
import type { JSX } from 'preact'
import { useId, useState } from 'preact/hooks'
import { parseExact } from '../../api/exactjson'
import { listAt, textAt, type Json } from '../../editor/json'
import { ListField, ParsedField, PickField, plainChoices } from '../../pages/alerting/forms/fields'
import type { ChoiceProps } from '../../ui/choiceprops'
import { Choice } from '../../ui/choice'
import { Check, Field, TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { parseNumber } from '../../ui/typednumber'
import { CodeField } from '../codefield'
import type { Setting } from './setting'
import { useSuggestions } from './suggestions'
import chevronDownIcon from 'icon:chevron-down'

export type ControlProps = {
  setting: Setting
  label: string
  owner: Json
  value: Json | undefined
  /** `typedAt` is set while a value is being typed or dragged. Such changes form one undo step. */
  onValue: (value: Json | undefined, typedAt?: string) => void
}

const MAX_SUGGESTED = 200

/** The placeholder is labelled, so that it is not mistaken for a value. */
export function placeholderOf({ hint, example, defaultValue }: Setting): string {
  if (hint) return t(hint)
  if (example) return t('query.example', example)
  return textAt(defaultValue) && t('query.default', textAt(defaultValue))
}

export function TextControl({ setting, label, owner, value, onValue }: ControlProps): JSX.Element {
  const id = useId()
  const [isInUse, setInUse] = useState(false)
  const typed = textAt(value)
  const fitting = useSuggestions(setting.topic, owner, isInUse).filter((one) => one.toLowerCase().includes(typed.toLowerCase()))
  // A cleared array element keeps its index.
  const emptied = /(^|\.)\d+$/.test(setting.path) ? '' : undefined
  return (
    <>
      <TextField
        label={label}
        value={typed}
        placeholder={placeholderOf(setting)}
        autocomplete="off"
        spellcheck={false}
        {...(setting.topic && { list: id })}
        onValue={(next) => onValue(next || emptied, '')}
        onFocus={() => setInUse(true)}
        onBlur={() => setInUse(false)}
      />
      {setting.topic && (
        <datalist id={id}>
          {fitting.slice(0, MAX_SUGGESTED).map((one) => (
            <option key={one} value={one} />
          ))}
        </datalist>
      )}
    </>
  )
}

export const CodeControl = ({ setting, label, value, onValue }: ControlProps): JSX.Element => (
  <CodeField
    language={setting.language ?? 'text'}
    label={label}
    example={placeholderOf(setting)}
    value={textAt(value)}
    onChange={(next) => onValue(next, '')}
  />
)

export function NumberControl({ setting, label, value, onValue }: ControlProps): JSX.Element {
  const [min, max] = setting.bounds ?? [-Number.MAX_VALUE, Number.MAX_VALUE]
  const parse = (typed: string): Json | undefined => {
    const read = parseNumber(typed) ?? NaN
    const exact = /^-?[1-9]\d*$/.test(typed) && Number.isFinite(read) ? (parseExact(typed) as Json) : read
    return typed === '' ? null : read >= min && read <= max ? exact : undefined
  }
  return (
    <ParsedField<Json>
      label={label}
      value={value ?? null}
      show={(shown) => textAt(shown)}
      parse={parse}
      placeholder={placeholderOf(setting)}
      expected={setting.bounds ? t('option.boundsExpected', min, max) : t('option.numberExpected')}
      onValue={(next) => onValue(next ?? undefined, '')}
    />
  )
}

export const FlagControl = ({ setting, label, value, onValue }: ControlProps): JSX.Element => (
  <Check label={label} checked={Boolean(value ?? setting.defaultValue)} onChecked={onValue} />
)

export const optionsOf = ({ options = [] }: Setting): ChoiceProps['options'] =>
  options.map(([value, word, name]) => ({ value: String(value), text: word ? t(word) : (name ?? String(value)) }))

export function ChoiceControl({ setting, label, owner, value, onValue }: ControlProps): JSX.Element {
  const suggested = useSuggestions(setting.topic, owner, true)
  const stored = (chosen: string): Json => setting.options?.find(([one]) => String(one) === chosen)?.[0] ?? chosen
  if (setting.groups) {
    const options = setting.groups.flatMap(([heading, values]) => values.map((one) => ({ value: one, text: one, hint: t(heading) })))
    return (
      <SearchableSelect label={label} options={options} selected={value ? [textAt(value)] : []} onSelect={([chosen]) => onValue(chosen)} />
    )
  }
  return (
    <PickField
      label={label}
      value={textAt(value ?? setting.defaultValue)}
      options={[...optionsOf(setting), ...plainChoices(suggested)]}
      onValue={(chosen) => onValue(chosen === '' ? undefined : stored(chosen))}
    />
  )
}

/** A searchable select for long lists. The stored value is offered even if it is not in the list. */
export function SearchableSelect({ options, ...rest }: Omit<ChoiceProps, 'trigger'>): JSX.Element {
  const known = new Map(options.map((one) => [one.value, one.text]))
  return (
    <Field label={rest.label}>
      {({ id }) => (
        <Choice
          {...rest}
          options={[...options, ...plainChoices(rest.selected.filter((one) => !known.has(one)))]}
          trigger={(button) => (
            <button {...button} id={id} type="button" class="input" aria-describedby={`${id}v`}>
              <span id={`${id}v`} class="grow clip">
                {rest.selected.map((one) => known.get(one) ?? one).join(', ')}
              </span>
              <Icon of={chevronDownIcon} class="i-s" />
            </button>
          )}
        />
      )}
    </Field>
  )
}

export function MultiSelectControl({ setting, label, owner, value, onValue }: ControlProps): JSX.Element {
  const suggested = useSuggestions(setting.topic, owner, true)
  const selected = listAt(value ?? setting.defaultValue).map((one) => textAt(one))
  if (!setting.topic && !setting.options)
    return (
      <ListField
        label={label}
        placeholder={placeholderOf(setting) || t('query.commaSeparated')}
        value={selected}
        onValue={(next) => onValue(next ?? [], '')}
      />
    )
  return (
    <SearchableSelect
      multi
      label={label}
      options={[...optionsOf(setting), ...plainChoices(suggested)]}
      selected={selected}
      onSelect={(next) => onValue(next)}
    />
  )
}
