// The forms for the query of a variable.
import type { JSX } from 'preact'
import { useCallback } from 'preact/hooks'
import { shownValue, text, withShown, type Setting } from '../../queries/form/setting'
import { SettingFields, type Editing } from '../../queries/form/settingfields'
import { Suggestions, type Suggest } from '../../queries/form/suggestions'
import { labelValues, METRIC } from '../../queries/labels'
import { NO_SCOPE } from '../../queries/scope'
import { refOf, resolveSource } from '../../queries/sources'
import { languageName } from '../../queries/sourcetypes'
import { msg } from '../../ui/i18n'
import { objectAt, textAt, type JsonObject } from '../json'
import { QUERY, queryText, syncQueryFields } from './variablekinds'
import { languageOf } from '../../queries/languages'
import { QueryEditor } from '../../queries/queryeditor'

const LABEL_VALUES = /^\s*(?:label_values\((?:(.*),\s?)?([^,]*)\))?\s*$/s
const FIELDS = [
  text('selector', msg('edit.metricOrSelector'), { topic: 'metrics' }),
  text('label', msg('edit.valuesOfLabel'), { topic: 'labels' }),
]

/** Builds `label_values(selector, label)` from the names that Prometheus or Loki has. Shows nothing for other queries. */
export function VariableBuilder({ value, onValue, variables }: Editing & { variables: JsonObject[] }): JSX.Element | null {
  const source = resolveSource(refOf(value['datasource']), { ...NO_SCOPE, variables })
  const language = languageName(source.type)
  const suggest = useCallback<Suggest>(
    (topic, parts) => {
      if (topic === 'labels') return labelValues(source, undefined, textAt(parts, 'selector').replace(/\{.*\$.*/s, ''))
      return language === 'promql' ? labelValues(source, METRIC) : []
    },
    [source.uid],
  )
  const parts = LABEL_VALUES.exec(queryText(value['query']))
  if (!parts || (language !== 'promql' && language !== 'logql')) return null
  const write = ({ selector, label = '' }: JsonObject): void => {
    const query = selector ? `label_values(${selector}, ${label})` : label && `label_values(${label})`
    onValue(syncQueryFields(withShown(QUERY, value, query)), 'query')
  }
  return (
    <Suggestions.Provider value={suggest}>
      <SettingFields<JsonObject> settings={FIELDS} value={{ selector: parts[1], label: parts[2] }} onValue={write} />
    </Suggestions.Provider>
  )
}

type SettingsProps = Editing & { settings: Setting[]; variables: JsonObject[] }

/** The settings of a variable. Some data sources have their own form in place of the query's text. */
export function VariableSettings({ settings, variables, ...editing }: SettingsProps): JSX.Element {
  const { value, onValue } = editing
  const source = resolveSource(refOf(value['datasource']), { ...NO_SCOPE, variables })
  const form = settings.includes(QUERY) ? languageOf(source)?.variable : undefined
  const isOlderText = typeof value['query'] === 'string' && value['query'] !== ''
  if (!Array.isArray(form) || isOlderText)
    return (
      <SettingFields
        settings={settings.map((each) => (each === QUERY && typeof form === 'string' ? { ...each, example: form } : each))}
        {...editing}
      />
    )
  const query = form.reduce(
    (all, each) => (each.kind === 'choice' && shownValue(each, all) === undefined ? withShown(each, all, each.defaultValue) : all),
    objectAt(value, 'query'),
  )
  return (
    <>
      <QueryEditor
        datasource={source}
        settings={form}
        query={query}
        onChange={(next, typedAt) => onValue({ ...value, query: next }, typedAt)}
      />
      <SettingFields settings={settings.filter((each) => each !== QUERY)} {...editing} />
    </>
  )
}
