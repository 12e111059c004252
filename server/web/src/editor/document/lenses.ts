// Forms work only with the classic schema. A lens presents part of a v2 dashboard in that schema and writes back only the changes.
import { isObject, isDeepEqual, objectAt, objectsAt, textAt, valueAt, type Json, type JsonObject } from '../json'
import { applyPatch } from './merge'

export type Lens = { read(stored: JsonObject): JsonObject; write(classic: JsonObject, stored?: JsonObject): JsonObject }
type Convert = (json: JsonObject) => JsonObject

const withoutUndefined: Convert = (json) => JSON.parse(JSON.stringify(json)) as JsonObject
const pick = (json: JsonObject, names: string[]): JsonObject => Object.fromEntries(names.map((name) => [name, json[name]]))

function lens(toClassic: Convert, toV2: Convert): Lens {
  // A form reads back what it wrote, even if v2 cannot represent it, such as the mixed data source while all queries use the same one.
  const shown = new WeakMap<JsonObject, JsonObject>()
  const read: Convert = (stored) => {
    const classic = shown.get(stored) ?? withoutUndefined(toClassic(stored))
    shown.set(stored, classic)
    return classic
  }
  const write: Lens['write'] = (classic, stored) => {
    const converted = withoutUndefined(toV2(classic))
    const written = stored ? { ...applyPatch(stored, withoutUndefined(toV2(read(stored))), converted) } : converted
    shown.set(written, classic)
    return written
  }
  return { read, write }
}

export const plainLens: Lens = { read: (stored) => stored, write: (classic) => classic }

const MIXED = '-- Mixed --'
const QUERY_OPTIONS = [
  'maxDataPoints',
  'interval',
  'timeFrom',
  'timeShift',
  'timeCompare',
  'hideTimeOverride',
  'cacheTimeout',
  'queryCachingTTL',
]
const PANEL_FIELDS = ['id', 'title', 'description', 'subtitle', 'transparent']

const uidOf = (source: Json | undefined): string => textAt(source, isObject(source) ? 'uid' : '')

function sourceOf(query: Json | undefined): JsonObject | undefined {
  const [type, uid] = [textAt(query, 'group'), textAt(query, 'datasource.name')]
  return type || uid ? { type, uid: uid || undefined } : undefined
}
const sourceFields = (source: Json | undefined): JsonObject => ({
  group: textAt(source, 'type'),
  datasource: uidOf(source) ? { name: uidOf(source) } : undefined,
})
const dataQuery = (source: Json | undefined, spec: JsonObject): JsonObject => ({
  kind: 'DataQuery',
  version: 'v0',
  ...sourceFields(source),
  spec,
})

function classicPanel(element: JsonObject): JsonObject {
  const spec = objectAt(element, 'spec')
  if (element['kind'] === 'LibraryPanel') return spec
  const targets = objectsAt(spec, 'data.spec.queries').map(({ spec: query }) => ({
    ...objectAt(query, 'query.spec'),
    refId: textAt(query, 'refId') || 'A',
    hide: valueAt(query, 'hidden') || undefined,
    datasource: sourceOf(valueAt(query, 'query')),
  }))
  const sources = targets.map((target) => target.datasource).filter((source) => uidOf(source) !== '__expr__')
  return {
    ...pick(spec, [...PANEL_FIELDS, 'links']),
    ...pick(objectAt(spec, 'data.spec.queryOptions'), QUERY_OPTIONS),
    ...pick(objectAt(spec, 'vizConfig.spec'), ['options', 'fieldConfig']),
    type: textAt(spec, 'vizConfig.group'),
    pluginVersion: textAt(spec, 'vizConfig.version') || undefined,
    datasource: sources.every((source) => isDeepEqual(source, sources[0])) ? sources[0] : { type: 'datasource', uid: MIXED },
    targets,
    transformations: objectsAt(spec, 'data.spec.transformations').map((step) => ({ id: step['group'], ...objectAt(step, 'spec') })),
  }
}

function v2Panel(panel: JsonObject): JsonObject {
  if (panel['libraryPanel']) return { kind: 'LibraryPanel', spec: pick(panel, ['id', 'title', 'libraryPanel']) }
  const shared = uidOf(panel['datasource']) === MIXED ? undefined : panel['datasource']
  const queries = objectsAt(panel, 'targets').map(({ refId = 'A', hide, datasource, ...query }) => ({
    kind: 'PanelQuery',
    spec: { refId, hidden: hide === true, query: dataQuery(datasource ?? shared, query) },
  }))
  const transformations = objectsAt(panel, 'transformations').map(({ id, ...step }) => ({
    kind: 'Transformation',
    group: id,
    spec: { options: {}, ...step },
  }))
  const visualization = {
    options: objectAt(panel, 'options'),
    fieldConfig: { defaults: {}, overrides: [], ...objectAt(panel, 'fieldConfig') },
  }
  return {
    kind: 'Panel',
    spec: {
      ...pick(panel, PANEL_FIELDS),
      title: textAt(panel, 'title'),
      links: objectsAt(panel, 'links'),
      data: { kind: 'QueryGroup', spec: { queries, transformations, queryOptions: pick(panel, QUERY_OPTIONS) } },
      vizConfig: { kind: 'VizConfig', group: panel['type'], version: textAt(panel, 'pluginVersion'), spec: visualization },
    },
  }
}

export const panelLens = lens(classicPanel, v2Panel)

const VARIABLE_KINDS: Record<string, string> = {
  query: 'QueryVariable',
  custom: 'CustomVariable',
  datasource: 'DatasourceVariable',
  interval: 'IntervalVariable',
  textbox: 'TextVariable',
  constant: 'ConstantVariable',
  switch: 'SwitchVariable',
  adhoc: 'AdhocVariable',
  groupby: 'GroupByVariable',
}
/** Fields that are numbers in the classic schema and strings in v2. */
const ENUM_FIELDS = Object.entries({
  hide: ['dontHide', 'hideLabel', 'hideVariable', 'inControlsMenu'],
  refresh: ['never', 'onDashboardLoad', 'onTimeRangeChanged'],
  sort: [
    'disabled',
    ...['alphabetical', 'numerical', 'alphabeticalCaseInsensitive', 'natural'].flatMap((order) => [`${order}Asc`, `${order}Desc`]),
  ],
})
const option = (value: string): JsonObject => ({ text: value, value })

function classicVariable(variable: JsonObject): JsonObject {
  const { pluginId, enabledValue, disabledValue, ...spec } = objectAt(variable, 'spec')
  const type = Object.keys(VARIABLE_KINDS).find((name) => VARIABLE_KINDS[name] === variable['kind']) ?? textAt(variable, 'kind')
  for (const [name, words] of ENUM_FIELDS) if (name in spec) spec[name] = Math.max(0, words.indexOf(textAt(spec, name)))
  if (type === 'query')
    return {
      ...spec,
      type,
      datasource: sourceOf(spec['query']),
      query: valueAt(spec, 'query.spec.__legacyStringValue') ?? valueAt(spec, 'query.spec'),
    }
  if (type === 'datasource') return { ...spec, type, query: pluginId }
  if (type === 'switch')
    return {
      ...spec,
      type,
      current: option(textAt(spec, 'current')),
      options: [option(textAt(enabledValue ?? true)), option(textAt(disabledValue ?? false))],
    }
  return { ...spec, type, datasource: sourceOf(variable) }
}

function v2Variable({ type, datasource, query, ...spec }: JsonObject): JsonObject {
  const kind = VARIABLE_KINDS[textAt(type)] ?? type
  for (const [name, words] of ENUM_FIELDS) if (name in spec) spec[name] = words[Number(spec[name])]
  if (type === 'query')
    return { kind, spec: { ...spec, query: dataQuery(datasource, isObject(query) ? query : { __legacyStringValue: textAt(query) }) } }
  if (type === 'datasource') return { kind, spec: { ...spec, pluginId: query } }
  if (type === 'adhoc' || type === 'groupby') return { kind, ...sourceFields(datasource), spec }
  if (type !== 'switch') return { kind, spec: { ...spec, query } }
  return {
    kind,
    spec: {
      ...spec,
      options: undefined,
      current: textAt(spec, 'current.value'),
      enabledValue: textAt(spec, 'options.0.value'),
      disabledValue: textAt(spec, 'options.1.value'),
    },
  }
}

export const variableLens = lens(classicVariable, v2Variable)

export const annotationLens = lens(
  (annotation) => {
    const { query, legacyOptions, builtIn, ...spec } = objectAt(annotation, 'spec')
    return {
      ...objectAt(legacyOptions),
      ...spec,
      builtIn: builtIn ? 1 : undefined,
      datasource: sourceOf(query),
      target: valueAt(query, 'spec'),
    }
  },
  ({ name, enable, hide, iconColor, filter, mappings, placement, builtIn, datasource, target, ...others }) => ({
    kind: 'AnnotationQuery',
    spec: {
      name,
      enable: enable !== false,
      hide: hide === true,
      iconColor,
      filter,
      mappings,
      placement,
      builtIn: builtIn ? true : undefined,
      query: dataQuery(datasource, objectAt(target)),
      legacyOptions: Object.keys(others).length > 0 ? others : undefined,
    },
  }),
)

const GENERAL = ['title', 'description', 'tags', 'editable', 'links']
const CALENDAR = ['timezone', 'weekStart', 'fiscalYearStartMonth']
const CURSORS = ['Off', 'Crosshair', 'Tooltip']

export const settingsLens = lens(
  (spec) => {
    const time = objectAt(spec, 'timeSettings')
    return {
      ...pick(spec, GENERAL),
      ...pick(time, CALENDAR),
      graphTooltip: Math.max(0, CURSORS.indexOf(textAt(spec, 'cursorSync'))),
      time: pick(time, ['from', 'to']),
      refresh: time['autoRefresh'],
      timepicker: {
        refresh_intervals: time['autoRefreshIntervals'],
        hidden: time['hideTimepicker'],
        nowDelay: time['nowDelay'],
        quick_ranges: time['quickRanges'],
      },
    }
  },
  (settings) => {
    const picker = objectAt(settings, 'timepicker')
    return {
      ...pick(settings, GENERAL),
      cursorSync: CURSORS[Number(settings['graphTooltip'] ?? 0)],
      timeSettings: {
        ...pick(settings, CALENDAR),
        ...objectAt(settings, 'time'),
        weekStart: settings['weekStart'] || undefined,
        autoRefresh: textAt(settings, 'refresh'),
        autoRefreshIntervals: picker['refresh_intervals'],
        hideTimepicker: picker['hidden'] === true,
        nowDelay: picker['nowDelay'],
        quickRanges: picker['quick_ranges'],
      },
    }
  },
)
