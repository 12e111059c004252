// Controls that take one click or drag, for the options of a panel.
import type { JSX } from 'preact'
import { useId } from 'preact/hooks'
import { SecondsField } from '../../pages/alerting/forms/fields'
import { t } from '../../ui/i18n'
import { NumberControl, optionsOf, type ControlProps } from './controls'
import type { Setting } from './setting'

const MAX_BUTTONS = 4
/** As many as fit into the options pane. */
const MAX_LETTERS = 32

/** A stored value that is not among the options needs the list, which can show it. */
export function fitsButtons(setting: Setting, value: ControlProps['value']): boolean {
  const texts = optionsOf(setting).map((option) => option.text)
  const isKnown = setting.options?.some(([one]) => one === (value ?? setting.defaultValue)) ?? false
  return setting.kind === 'choice' && !setting.topic && isKnown && texts.length <= MAX_BUTTONS && texts.join('').length <= MAX_LETTERS
}

export function ButtonsControl({ setting, label, value, onValue }: ControlProps): JSX.Element {
  const id = useId()
  return (
    <div class="field">
      <span class="label" id={id}>
        {label}
      </span>
      <div class="radio-buttons" role="radiogroup" aria-labelledby={id}>
        {setting.options?.map(([one, word]) => (
          <label key={one}>
            <input
              type="radio"
              name={id}
              checked={one === (value ?? setting.defaultValue)}
              onChange={() => onValue(one === '' ? undefined : one)}
            />
            {word ? t(word) : String(one)}
          </label>
        ))}
      </div>
    </div>
  )
}

export function SliderControl(props: ControlProps): JSX.Element {
  const { setting, label, value, onValue } = props
  const [min, max] = setting.bounds ?? [0, 100]
  return (
    <div class="slider-field">
      <NumberControl {...props} />
      <input
        type="range"
        aria-label={t('option.adjust', label)}
        min={min}
        max={max}
        step={setting.step}
        value={Number(value ?? setting.defaultValue ?? setting.example ?? min)}
        onInput={(event) => onValue(event.currentTarget.valueAsNumber, '')}
      />
    </div>
  )
}

export function GapControl(props: ControlProps): JSX.Element {
  const { setting, value, onValue } = props
  const isLength = typeof value === 'number' && value > 0
  return (
    <div class="step-list">
      <ButtonsControl {...props} value={isLength ? setting.options?.at(-1)?.[0] : value === true} />
      {isLength && (
        <SecondsField
          label={t('option.gapLength')}
          value={value / 1000}
          onValue={(seconds) => seconds > 0 && onValue(seconds * 1000, '')}
        />
      )}
    </div>
  )
}
