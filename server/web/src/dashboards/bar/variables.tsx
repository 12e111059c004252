import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { request } from '../../api/client'
import { array, object, string, withDefault } from '../../api/decode'
import type { AnnotationSwitch, VariableLine } from '../../api/panelview'
import { hidesControl } from '../../app/kiosk'
import type { Option } from '../../ui/choiceprops'
import { Choice } from '../../ui/choice'
import { Glyph } from '../../ui/glyph'
import { Icon } from '../../ui/icon'
import { t } from '../../ui/i18n'
import { later } from '../../ui/later'
import { useDashboard } from '../context'
import { optionsPath } from './optionspath'
import chevronIcon from 'icon:chevron-down'

const allValue = '$__all'
const typingMs = 400
const searchMs = 200

/** `a + b`, then `a + 2`: the chosen values as they fit into the bar. */
export function shortValue(texts: string[]): string {
  return texts.length <= 2 ? texts.join(' + ') : `${texts[0]} + ${texts.length - 1}`
}

const optionsDecoder = object({ options: array(object({ text: string, value: withDefault(string, '') })) })

/** Asks the server for options of a long variable that fit the typed text. */
function useServerOptions(variable: VariableLine): { options: Option[]; onSearch: (text: string) => void } {
  const model = useDashboard()
  const [found, setFound] = useState<Option[] | null>(null)
  const asked = useRef<{ timer: number; abort: AbortController | null }>({ timer: 0, abort: null })
  useEffect(() => () => { clearTimeout(asked.current.timer); asked.current.abort?.abort() }, [])
  const onSearch = (search: string) => {
    clearTimeout(asked.current.timer)
    asked.current.abort?.abort()
    if (!search) return setFound(null)
    asked.current.timer = window.setTimeout(() => {
      const abort = new AbortController()
      asked.current.abort = abort
      void request(optionsPath(model, variable.name, { search }), optionsDecoder, { signal: abort.signal, patient: false })
        .then((answer) => { if (answer.ok && !abort.signal.aborted) setFound(answer.value.options) })
    }, searchMs)
    return undefined
  }
  const merged = found ? [...variable.options, ...found.filter((one) => !variable.options.some((other) => other.value === one.value))] : variable.options
  return { options: merged, onSearch }
}

function SelectVariable({ variable, name }: { variable: VariableLine; name: string }): JSX.Element {
  const model = useDashboard()
  const { options, onSearch } = useServerOptions(variable)
  const texts = variable.current.text
  const withAll = variable.includeAll && !options.some((option) => option.value === allValue) ? [{ text: t('variable.all'), value: allValue }, ...options] : options
  return (
    <Choice
      options={withAll} selected={variable.current.value} multi={variable.multi ?? false} label={name} more={variable.more ?? 0} onSearch={onSearch} acceptsTyped={variable.allowCustomValue ?? false} {...(variable.includeAll ? { allValue } : {})}
      onSelect={(values, again) => model.setVariable(variable.name, values, again)}
      trigger={(button) => (
        <button type="button" {...button} aria-label={`${name}: ${shortValue(texts) || t('variable.none')}`} title={texts.join(' + ')}>
          {variable.state === 'error' && <Glyph state="warning" />}<span class="clip">{shortValue(texts) || t('variable.none')}</span><Icon of={chevronIcon} class="i-s" />
        </button>
      )}
    />
  )
}

function TextVariable({ variable, name }: { variable: VariableLine; name: string }): JSX.Element {
  const model = useDashboard()
  const shown = variable.current.value[0] ?? variable.current.text[0] ?? ''
  const [text, setText] = useState(shown)
  const timer = useRef(0)
  useEffect(() => setText(shown), [shown])
  const set = (value: string) => { clearTimeout(timer.current); if (value !== shown) model.setVariable(variable.name, [value]) }
  return (
    <input type="text" aria-label={name} value={text} size={Math.max(8, Math.min(30, text.length + 1))} autocomplete="off" spellcheck={false}
      onInput={(event) => { const { value } = event.currentTarget; setText(value); clearTimeout(timer.current); timer.current = window.setTimeout(() => set(value), typingMs * 2) }}
      onBlur={(event) => set(event.currentTarget.value)} onKeyDown={(event) => { if (event.key === 'Enter') set(event.currentTarget.value) }} />
  )
}

/** Its first option is on, its second off. */
function SwitchVariable({ variable, name }: { variable: VariableLine; name: string }): JSX.Element {
  const { setVariable, url } = useDashboard()
  const [on = '', off = ''] = variable.options.map((option) => option.value)
  const isOn = (url.value.variables[variable.name]?.find((value) => value === on || value === off) ?? variable.current.value[0]) === on
  return <label class="check"><input type="checkbox" role="switch" aria-label={name} aria-checked={isOn} checked={isOn} onChange={() => setVariable(variable.name, [isOn ? off : on])} /></label>
}

const useFilters = later(() => import('./filters'))

function FilterVariable(props: { variable: VariableLine; name: string }): JSX.Element | null {
  const Filters = useFilters(true)
  return Filters && <Filters {...props} />
}

const kinds: Partial<Record<VariableLine['type'], (props: { variable: VariableLine; name: string }) => JSX.Element | null>> = { textbox: TextVariable, adhoc: FilterVariable, switch: SwitchVariable }

function Variable({ variable }: { variable: VariableLine }): JSX.Element {
  const name = variable.label || variable.name
  const Control = kinds[variable.type] ?? SelectVariable
  return (
    <div class={`var ${variable.state}`} data-variable={variable.name} data-state={variable.state} data-value={variable.current.text.join(' + ')} title={variable.error}>
      {variable.hide !== 1 && <span>{name}</span>}
      <Control variable={variable} name={name} />
      {variable.error && <span class="visually-hidden" role="alert">{variable.error}</span>}
    </div>
  )
}

function AnnotationControl({ query: { key, name, enabled } }: { query: AnnotationSwitch }): JSX.Element {
  const { session } = useDashboard()
  const isOn = session.annotations.switches.value?.[key] ?? enabled
  const label = t('dash.annotationSwitch', name)
  return (
    <div class="var annotation-switch" title={label}>
      <label class="check"><input type="checkbox" role="switch" aria-label={label} aria-checked={isOn} checked={isOn} onChange={() => session.switchAnnotations(key, !isOn)} /><span class="clip">{name}</span></label>
    </div>
  )
}

/** A control for each variable and annotation query that is not hidden, in the order of the dashboard: its own, or those of a row or tab. */
export function Variables({ section }: { section?: number }): JSX.Element | null {
  const { session } = useDashboard()
  const queries = (section === undefined && session.dashboard.value?.annotationSwitches) || []
  const shown = session.variables.value.filter((variable) => variable.section === section && variable.hide !== 2 && variable.type !== 'constant')
  if (!(shown.length + queries.length) || hidesControl('Variables')) return null
  return (
    <div class="vars" role="group" aria-label={t('variable.bar')}>
      {shown.map((variable) => <Variable key={variable.name} variable={variable} />)}
      {queries.map((query) => <AnnotationControl key={query.key} query={query} />)}
    </div>
  )
}
