import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { send } from '../../api/client'
import type { VariableLine } from '../../api/panelview'
import type { ReportDashboard } from '../../api/reports'
import { ok, type Result } from '../../api/result'
import { readView } from '../../live/viewstream'
import { Button } from '../../ui/button'
import type { Option } from '../../ui/choiceprops'
import { Choice } from '../../ui/choice'
import { Field, SelectField, TextField } from '../../ui/field'
import { msg, t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { SearchPicker } from '../../ui/picker'
import { FormError, validationFailure } from '../../ui/saving'
import { useData } from '../../ui/usedata'
import { contentFinder } from '../admin/finders'
import { labelledChoices, type ValueProps } from '../alerting/forms/fields'
import chevron from 'icon:chevron-down'
import undo from 'icon:undo-2'

const ALL = '$__all'
const HIDDEN = 2
/** Keyed by `from to`. */
const RANGES = {
  ' ': msg('reports.asSaved'),
  'now-24h now': msg('reports.last24Hours'),
  'now-7d now': msg('reports.last7Days'),
  'now-30d now': msg('reports.last30Days'),
  'now-1d/d now-1d/d': msg('reports.yesterday'),
  'now-1w/w now-1w/w': msg('reports.previousWeek'),
  'now-1M/M now-1M/M': msg('reports.previousMonth'),
  custom: msg('reports.customRange'),
}

type Variable = Pick<VariableLine, 'name' | 'label' | 'multi' | 'includeAll' | 'options'>

/** Loads the dashboard's variables with their options for the selected values. No panel is queried. */
async function variablesOf({ dashboard, reportVariables }: ReportDashboard, signal: AbortSignal): Promise<Result<Variable[]>> {
  if (!dashboard.uid) return ok([])
  const found = new Map<string, Variable>()
  const body = { panels: [], variables: reportVariables }
  const end = await readView(
    send(`api/dashboards/uid/${encodeURIComponent(dashboard.uid)}/view`, { method: 'POST', body, signal }),
    (line) => {
      if (line.kind === 'variable' && line.hide !== HIDDEN && line.type !== 'adhoc') found.set(line.name, line)
    },
    signal,
  )
  return end.kind === 'end' ? ok([...found.values()]) : validationFailure(t('reports.noVariables'))
}

/** The search text can be selected too, because the server may have sent only some of the variable's options, or none. */
function VariableField({ variable, value, onValue }: ValueProps<string[]> & { variable: Variable }): JSX.Element {
  const [typed, setTyped] = useState('')
  const label = variable.label || variable.name
  const known: Option[] = [...(variable.includeAll ? [{ value: ALL, text: t('reports.all') }] : []), ...variable.options]
  const others = [...new Set([...value, typed])].filter((one) => one && !known.some((option) => option.value === one))
  const options = [...known, ...others.map((one) => ({ value: one, text: one }))]
  const shown = value.map((one) => options.find((option) => option.value === one)?.text).join(', ') || t('reports.asSaved')
  return (
    <Field label={label}>
      {(ids) => (
        <div class="row">
          <Choice
            label={label}
            asks
            options={options}
            selected={value}
            multi={variable.multi === true}
            allValue={ALL}
            onSelect={(values) => onValue(values)}
            onSearch={setTyped}
            trigger={(button) => (
              <button type="button" id={ids.id} {...button} class="input" aria-label={`${label}: ${shown}`}>
                <span class="clip grow">{shown}</span>
                <Icon of={chevron} class="i-s" />
              </button>
            )}
          />
          {value.length > 0 && <Button kind="ghost" icon={undo} name={t('reports.reset', label)} onClick={() => onValue([])} />}
        </div>
      )}
    </Field>
  )
}

function VariableFields({ value, onValue }: ValueProps<ReportDashboard>): JSX.Element {
  const chosen = value.reportVariables
  const loaded = useData(JSON.stringify([value.dashboard.uid, chosen]), (signal) => variablesOf(value, signal))
  const known = loaded.value ?? []
  const others = Object.keys(chosen).filter((name) => !known.some((one) => one.name === name))
  const variables = [...known, ...others.map((name): Variable => ({ name, label: '', multi: true, includeAll: false, options: [] }))]
  const choose = (name: string, values: string[]): void =>
    onValue({
      ...value,
      reportVariables: Object.fromEntries(Object.entries({ ...chosen, [name]: values }).filter(([, one]) => one.length > 0)),
    })
  return (
    <>
      {variables.length > 0 && (
        <div class="form" role="group" aria-label={t('reports.variables')}>
          <h3>{t('reports.variables')}</h3>
          {variables.map((one) => (
            <VariableField key={one.name} variable={one} value={chosen[one.name] ?? []} onValue={(values) => choose(one.name, values)} />
          ))}
        </div>
      )}
      <FormError error={loaded.error} />
    </>
  )
}

function RangeFields({ value, onValue }: ValueProps<ReportDashboard['timeRange']>): JSX.Element {
  const key = `${value.from} ${value.to}`
  const [isCustom, setCustom] = useState(!(key in RANGES))
  const choose = (chosen: string): void => {
    setCustom(chosen === 'custom')
    const [from = '', to = ''] = chosen.split(' ')
    if (chosen !== 'custom') onValue({ from, to })
  }
  return (
    <>
      <SelectField label={t('reports.timeRange')} options={labelledChoices(RANGES)} value={isCustom ? 'custom' : key} onValue={choose} />
      {isCustom && (
        <div class="form">
          <TextField
            label={t('time.from')}
            help={t('reports.rangeHelp')}
            required
            value={value.from}
            onValue={(from) => onValue({ ...value, from })}
          />
          <TextField label={t('time.to')} required value={value.to} onValue={(to) => onValue({ ...value, to })} />
        </div>
      )}
    </>
  )
}

export function DashboardFields({ value, onValue }: ValueProps<ReportDashboard>): JSX.Element {
  const { uid, name } = value.dashboard
  const choose = (option: Option): void =>
    onValue({ ...value, dashboard: { uid: option.value, name: option.text }, ...(option.value !== uid && { reportVariables: {} }) })
  return (
    <>
      <SearchPicker
        label={t('reports.dashboard')}
        find={contentFinder('dash-db')}
        value={uid ? { value: uid, text: name || uid } : undefined}
        onValue={choose}
      />
      <RangeFields value={value.timeRange} onValue={(timeRange) => onValue({ ...value, timeRange })} />
      <VariableFields key={uid} value={value} onValue={onValue} />
    </>
  )
}
