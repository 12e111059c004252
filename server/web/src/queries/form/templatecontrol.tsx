import type { JSX } from 'preact'
import { useId, useLayoutEffect, useState } from 'preact/hooks'
import { textAt } from '../../editor/json'
import { TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { Popover } from '../../ui/popover'
import { placeholderOf, type ControlProps } from './controls'
import { useSuggestions } from './suggestions'
import { completeVariable } from './variablecompletion'

type Typing = { input: HTMLInputElement; isRequested: boolean; active: number }

type OptionsProps = { id: string; options: string[]; active: number; insert: (variable: string) => void }

function VariableOptions({ id, options, active, insert }: OptionsProps): JSX.Element {
  useLayoutEffect(() => void document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: 'nearest' }), [active])
  return (
    <>
      {options.map((one, index) => (
        <div
          key={one}
          id={`${id}-${index}`}
          role="option"
          tabIndex={-1}
          aria-selected={index === active}
          class={`option mono${index === active ? ' active' : ''}`}
          onMouseDown={(event) => {
            event.preventDefault()
            insert(one)
          }}
        >
          {one}
        </div>
      ))}
    </>
  )
}

/** A text in which `$` or Ctrl+Space lists the variables of the setting's topic. */
export function TemplateControl({ setting, label, owner, value, onValue }: ControlProps): JSX.Element {
  const id = useId()
  const [typing, setTyping] = useState<Typing>()
  const variables = useSuggestions(setting.topic, owner, true)
  const { input, isRequested = false, active = 0 } = typing ?? {}
  const { from, to, options } = completeVariable(input?.value ?? '', input?.selectionStart ?? 0, variables, isRequested)
  const isOpen = options.length > 0
  const close = (): void => setTyping(undefined)
  const insert = (variable = ''): void => {
    input?.setRangeText(variable, from, to, 'end')
    onValue(input?.value, '')
    close()
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: options.length - 1 }[event.key]
    if (event.ctrlKey && event.key === ' ') setTyping({ input: event.target as HTMLInputElement, isRequested: true, active: 0 })
    else if (typing && isOpen && step !== undefined) setTyping({ ...typing, active: (active + step) % options.length })
    else if (isOpen && event.key === 'Enter' && !event.isComposing) insert(options[active])
    else return close()
    return event.preventDefault()
  }
  return (
    <div onInput={(event) => setTyping({ input: event.target as HTMLInputElement, isRequested: false, active: 0 })}>
      <TextField
        label={label}
        value={textAt(value)}
        placeholder={placeholderOf(setting)}
        help={setting.wide && t('option.variablesHelp')}
        autocomplete="off"
        spellcheck={false}
        role="combobox"
        aria-autocomplete="list"
        aria-expanded={isOpen}
        aria-controls={id}
        aria-activedescendant={isOpen ? `${id}-${active}` : undefined}
        onValue={(next) => onValue(next || undefined, '')}
        onKeyDown={onKeyDown}
        onPointerDown={close}
      />
      {input && isOpen && (
        <Popover id={id} anchor={input} role="listbox" label={t('query.variables')} onClose={close}>
          <VariableOptions id={id} options={options} active={active} insert={insert} />
        </Popover>
      )}
    </div>
  )
}
