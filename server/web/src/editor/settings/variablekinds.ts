// The variable types, each with its initial value and its form.
import { choice, code, flag, list, numeric, text, type SettingOption, type Setting } from '../../queries/form/setting'
import { knownSources, defaultSource } from '../../queries/sources'
import { msg, type PlainId } from '../../ui/i18n'
import { isObject, textAt, type JsonObject } from '../json'

/** `further` settings are shown below the preview. */
type Kind = { word: PlainId; initial: JsonObject; settings: Setting[]; further?: Setting[] }

export const numbered = (...words: PlainId[]): SettingOption[] => words.map((word, at) => [at, word])

export const COMMON = [
  text('label', msg('edit.label')),
  choice('hide', msg('edit.display'), numbered(msg('edit.withLabel'), msg('edit.withoutLabel'), msg('edit.notShown'))),
  text('description', msg('edit.description'), { wide: true }),
  flag('skipUrlSync', msg('edit.notInLinks')),
]
const FIXED = [
  list('staticOptions', msg('edit.fixedValues'), [text('value', msg('edit.value')), text('text', msg('edit.text'))], {
    add: [msg('edit.addValue'), () => ({ text: '', value: '' })],
    order: 'manual',
  }),
  choice('staticOptionsOrder', msg('edit.fixedStand'), {
    before: msg('edit.first'),
    after: msg('edit.last'),
    sorted: msg('edit.sortedIn'),
  }),
]
const MULTI_VALUE = [
  flag('multi', msg('edit.multi')),
  flag('includeAll', msg('edit.includeAll')),
  text('allValue', msg('edit.allValue'), { when: ['includeAll', true], example: '.*', wide: true }),
]
const REGEX = text('regex', msg('edit.regex'), { example: '/^prod-(.*)/', wide: true })
const SORT = choice(
  'sort',
  msg('edit.sort'),
  numbered(
    msg('edit.sortNone'),
    msg('edit.sortAz'),
    msg('edit.sortZa'),
    msg('edit.sortUp'),
    msg('edit.sortDown'),
    msg('edit.sortAzCase'),
    msg('edit.sortZaCase'),
    msg('edit.sortNatural'),
    msg('edit.sortNaturalDown'),
  ),
)

/** As in Grafana, the former value 0 (never) means on dashboard load. */
const REFRESH = choice(
  'refresh',
  msg('explore.refresh'),
  [
    [1, msg('edit.refreshOnLoad')],
    [2, msg('edit.refreshOnRange')],
  ],
  { shape: { read: (stored) => (stored === 2 ? 2 : 1), write: (shown) => shown } },
)

/** A variable's query is either a string or an object that contains one. */
const queryTextField = (query: JsonObject): string | undefined => ['query', 'rawSql', 'target'].find((name) => name in query)
export function queryText(query: JsonObject['query']): string {
  if (!isObject(query)) return textAt(query)
  const [field, label] = [queryTextField(query), textAt(query, 'label')]
  if (field || !label) return textAt(query, field)
  return `label_values(${[textAt(query, 'stream'), label].filter(Boolean).join(', ')})`
}
export const QUERY = code('query', msg('edit.query'), {
  example: 'label_values(up, instance)',
  shape: {
    read: queryText,
    write: (shown, stored) => {
      const field = isObject(stored) && queryTextField(stored)
      return field ? { ...stored, [field]: shown } : shown
    },
  },
})

export function variableKinds(): Record<string, Kind> {
  const datasource = defaultSource()
  const types = [...new Set(knownSources().map((source) => source.type))].map((type): SettingOption => [type])
  const chosen = { multi: false, includeAll: false, options: [] }
  const on = { text: 'true', value: 'true' }
  const off = { text: 'false', value: 'false' }
  const values = msg('edit.values')
  return {
    query: {
      word: msg('edit.kindQuery'),
      initial: { ...chosen, datasource, query: '', regex: '', refresh: 2, sort: 1 },
      settings: [QUERY, REGEX, SORT, REFRESH, ...MULTI_VALUE],
      further: FIXED,
    },
    custom: {
      word: msg('edit.kindCustom'),
      initial: { ...chosen, query: '' },
      settings: [
        text('query', values, { wide: true, example: 'eu, us, Asia : ap', when: ['valuesFormat', 'csv', '', undefined] }),
        code('query', msg('edit.json'), { language: 'json', example: '[{"text": "Asia", "value": "ap"}]', when: ['valuesFormat', 'json'] }),
        ...MULTI_VALUE,
      ],
      further: [choice('valuesFormat', msg('edit.writtenAs'), { csv: msg('edit.kindCustom'), json: msg('edit.json') })],
    },
    textbox: { word: msg('edit.kindText'), initial: { query: '' }, settings: [text('query', msg('edit.value'))] },
    constant: { word: msg('edit.kindConstant'), initial: { query: '', hide: 2 }, settings: [text('query', msg('edit.value'))] },
    datasource: {
      word: msg('edit.kindSource'),
      initial: { ...chosen, query: datasource.type, regex: '', refresh: 1 },
      settings: [choice('query', msg('edit.sourceType'), types), REGEX, ...MULTI_VALUE],
    },
    interval: {
      word: msg('edit.kindInterval'),
      initial: { query: '1m,5m,30m,1h,6h,1d', options: [], refresh: 2, auto: false, auto_count: 30, auto_min: '10s' },
      settings: [
        text('query', values, { wide: true }),
        flag('auto', msg('edit.auto')),
        numeric('auto_count', msg('edit.autoCount'), { when: ['auto', true], defaultValue: 30, bounds: [1, 10_000] }),
        text('auto_min', msg('edit.autoMin'), { when: ['auto', true], defaultValue: '10s' }),
      ],
    },
    adhoc: { word: msg('edit.kindFilters'), initial: { datasource, filters: [], baseFilters: [] }, settings: [] },
    groupby: { word: msg('edit.kindGroupBy'), initial: { datasource, multi: true, options: [] }, settings: [] },
    switch: {
      word: msg('edit.kindSwitch'),
      initial: { current: off, options: [on, off] },
      settings: [text('options.0.value', msg('edit.whenOn')), text('options.1.value', msg('edit.whenOff'))],
    },
  }
}

/** Updates the fields that are stored alongside the query and would contradict an edited query. */
export function syncQueryFields(variable: JsonObject): JsonObject {
  const value = queryText(variable['query'])
  const isSingle = variable['type'] === 'textbox' || variable['type'] === 'constant'
  return {
    ...variable,
    ...('options' in variable && { options: [] }),
    ...(isSingle && { current: { text: value, value } }),
    ...(variable['type'] === 'query' && { definition: value, refresh: variable['refresh'] || 1 }),
  }
}
