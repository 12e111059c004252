import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { pagePalette } from '../../dashboards/environment'
import { textAt } from '../../editor/json'
import { Button } from '../../ui/button'
import { Field } from '../../ui/field'
import { t } from '../../ui/i18n'
import { Popover } from '../../ui/popover'
import { moveByArrows } from './arrowkeys'
import type { ControlProps } from './controls'

const HUES = ['red', 'orange', 'yellow', 'green', 'blue', 'purple']
const COLOUR_CODE = String.raw`#([\da-fA-F]{2}){3,4}|rgba?\([\d., ]+\)`
const NAMES = ['super-light-', 'light-', '', 'semi-dark-', 'dark-'].flatMap((shade) => HUES.map((hue) => shade + hue))

type SwatchesProps = { chosen: string; onPick: (name: string | undefined) => void; onCustom: (hex: string) => void }

export function Swatches({ chosen, onPick, onCustom }: SwatchesProps): JSX.Element {
  const palette = pagePalette.value
  const stop = NAMES.includes(chosen) ? chosen : NAMES[0]
  const grid = useRef<HTMLDivElement>(null)
  // Wait until the enclosing popover is shown.
  useLayoutEffect(() => queueMicrotask(() => grid.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus()), [])
  return (
    <>
      <div ref={grid} class="colour-swatches" role="presentation" onKeyDown={(event) => moveByArrows(event, 'button')}>
        {NAMES.map((name) => (
          <button
            key={name}
            type="button"
            title={name}
            aria-label={name}
            aria-pressed={name === chosen}
            tabIndex={name === stop ? 0 : -1}
            style={{ background: palette.fill(name) }}
            onClick={() => onPick(name)}
          />
        ))}
      </div>
      <div class="row wrap">
        <Button small label={t('query.none')} onClick={() => onPick(undefined)} />
        <Button small label={t('option.textColour')} onClick={() => onPick('text')} />
        <Button small label={t('option.transparent')} onClick={() => onPick('transparent')} />
      </div>
      <label class="row">
        <input
          type="color"
          value={(chosen && /^#\w{6}/.exec(palette.fill(chosen))?.[0]) || palette.token('border')}
          onInput={(event) => onCustom(event.currentTarget.value)}
        />
        {t('option.ownColour')}
      </label>
      <input
        class="input"
        aria-label={t('option.colourCode')}
        placeholder="#rrggbbaa"
        pattern={COLOUR_CODE}
        defaultValue={NAMES.includes(chosen) ? '' : chosen}
        onChange={({ currentTarget: field }) => field.value && field.reportValidity() && onCustom(field.value)}
      />
    </>
  )
}

/** Selects a named palette colour, which follows the theme, or a custom colour. */
export function ColourControl({ setting, label, value, onValue }: ControlProps): JSX.Element {
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const chosen = textAt(value ?? setting.defaultValue)
  const pick = (name: string | undefined): void => {
    button.current?.focus()
    setOpen(false)
    onValue(name)
  }
  return (
    <>
      <Field label={label}>
        {({ id }) => (
          <button
            ref={button}
            id={id}
            type="button"
            class="input"
            aria-haspopup="dialog"
            aria-expanded={isOpen}
            aria-describedby={`${id}v`}
            onClick={() => setOpen(!isOpen)}
          >
            <span class="colour-chosen" style={{ background: chosen && pagePalette.value.fill(chosen) }} />
            <span id={`${id}v`} class="grow clip">
              {chosen || t('query.none')}
            </span>
          </button>
        )}
      </Field>
      {isOpen && (
        <Popover anchor={button.current} label={label} class="colour-picker" onClose={() => setOpen(false)}>
          <Swatches chosen={chosen} onPick={pick} onCustom={(hex) => onValue(hex, '')} />
        </Popover>
      )}
    </>
  )
}
