// The fields of settings that hold one value.
import type { JSX } from 'preact'
import { useId, useState } from 'preact/hooks'
import { pagePalette } from '../../dashboards/environment'
import { listAt, textAt, type Json } from '../../editor/json'
import { ListField, ParsedField, PickField, plainChoices } from '../../pages/alerting/forms/fields'
import { Choice, type ChoiceProps } from '../../ui/choice'
import { Check, Field, TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { CodeField } from '../codefield'
import type { Setting } from './setting'
import { useSuggestions } from './suggestions'
import chevronDownIcon from 'icon:chevron-down'

export type ControlProps = {
  setting: Setting
  label: string
  owner: Json
  value: Json | undefined
  /** `typedAt` is given while a value is being typed or dragged: such changes are undone as one. */
  onValue: (value: Json | undefined, typedAt?: string) => void
}

const MOST_SUGGESTED = 200

export function TextControl({ setting, label, owner, value, onValue }: ControlProps): JSX.Element {
  const id = useId()
  const [isInUse, setInUse] = useState(false)
  const typed = textAt(value)
  const fitting = useSuggestions(setting.topic, owner, isInUse).filter((one) => one.toLowerCase().includes(typed.toLowerCase()))
  // An element of a list keeps its place.
  const emptied = /(^|\.)\d+$/.test(setting.path) ? '' : undefined
  return (
    <>
      <TextField
        label={label}
        value={typed}
        placeholder={setting.example ?? textAt(setting.usual)}
        autocomplete="off"
        spellcheck={false}
        {...(setting.topic && { list: id })}
        onValue={(next) => onValue(next || emptied, '')}
        onFocus={() => setInUse(true)}
        onBlur={() => setInUse(false)}
      />
      {setting.topic && (
        <datalist id={id}>
          {fitting.slice(0, MOST_SUGGESTED).map((one) => (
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
    example={setting.example}
    value={textAt(value)}
    onChange={(next) => onValue(next, '')}
  />
)

export function NumberControl({ setting, label, value, onValue }: ControlProps): JSX.Element {
  const [least, most] = setting.bounds ?? [-Number.MAX_VALUE, Number.MAX_VALUE]
  const parse = (typed: string): Json | undefined =>
    typed === '' ? null : Number(typed) >= least && Number(typed) <= most ? Number(typed) : undefined
  return (
    <ParsedField<Json>
      label={label}
      value={value ?? null}
      show={(shown) => textAt(shown)}
      parse={parse}
      placeholder={setting.example ?? textAt(setting.usual)}
      expected={setting.bounds ? t('option.boundsExpected', least, most) : t('alerting.numberExpected')}
      onValue={(next) => onValue(next ?? undefined, '')}
    />
  )
}

export const FlagControl = ({ setting, label, value, onValue }: ControlProps): JSX.Element => (
  <Check label={label} checked={Boolean(value ?? setting.usual)} onChecked={onValue} />
)

const optionsOf = ({ alternatives = [] }: Setting): ChoiceProps['options'] =>
  alternatives.map(([value, word]) => ({ value: String(value), text: word ? t(word) : String(value) }))

export function ChoiceControl({ setting, label, owner, value, onValue }: ControlProps): JSX.Element {
  const suggested = useSuggestions(setting.topic, owner, true)
  const stored = (chosen: string): Json => setting.alternatives?.find(([one]) => String(one) === chosen)?.[0] ?? chosen
  return (
    <PickField
      label={label}
      value={textAt(value ?? setting.usual)}
      options={[...optionsOf(setting), ...plainChoices(suggested)]}
      onValue={(chosen) => onValue(chosen === '' ? undefined : stored(chosen))}
    />
  )
}

/** A long list with a search, as a field. What is stored is offered also where the list lacks it. */
export function SearchedField({ options, ...rest }: Omit<ChoiceProps, 'trigger'>): JSX.Element {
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

export function SeveralControl({ setting, label, owner, value, onValue }: ControlProps): JSX.Element {
  const suggested = useSuggestions(setting.topic, owner, true)
  const selected = listAt(value ?? setting.usual).map((one) => textAt(one))
  if (!setting.topic && !setting.alternatives)
    return <ListField label={label} placeholder={setting.example ?? 'a, b'} value={selected} onValue={(next) => onValue(next ?? [], '')} />
  return (
    <SearchedField
      multi
      label={label}
      options={[...optionsOf(setting), ...plainChoices(suggested)]}
      selected={selected}
      onSelect={(next) => onValue(next)}
    />
  )
}

const HUES = ['green', 'yellow', 'orange', 'red', 'blue', 'purple']
const COLOUR_NAMES = [
  ...HUES,
  'text',
  'transparent',
  ...HUES.flatMap((hue) => ['super-light', 'light', 'semi-dark', 'dark'].map((shade) => `${shade}-${hue}`)),
]

/** A name of the palette, which follows the theme, or any colour. */
export function ColourControl({ setting, label, value, onValue }: ControlProps): JSX.Element {
  const chosen = textAt(value ?? setting.usual)
  const palette = pagePalette.value
  const swatch = (chosen && /^#\w{6}/.exec(palette.fill(chosen))?.[0]) || palette.token('border')
  return (
    <div class="colour-field">
      <PickField
        label={label}
        value={chosen}
        options={[{ value: '', text: t('query.none') }, ...plainChoices(COLOUR_NAMES)]}
        onValue={(next) => onValue(next || undefined)}
      />
      <input type="color" aria-label={t('option.ownColour')} value={swatch} onInput={(event) => onValue(event.currentTarget.value, '')} />
    </div>
  )
}
