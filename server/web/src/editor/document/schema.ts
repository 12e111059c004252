// Validates dashboard JSON. Fields not listed here may have any value, and null is treated as absent.
import { isLongNumber } from '../../api/exactjson'
import { t } from '../../ui/i18n'
import { isObject, listAt, objectAt, objectsAt, textAt, valueAt, type Json, type JsonObject } from '../json'
import { isV2 } from './dashboarddraft'
import { COLUMNS, MAX_HEIGHT } from './boxes'
import { allPanels } from './classicrows'
import { itemsIn, nameOf } from './layout'

type Rule = (value: Json | undefined, path: string) => string[]

const MAX_DEPTH = 100

const validationError = (path: string, value: Json | undefined, expected: string): string =>
  value === undefined ? t('edit.schemaMissing', path, expected) : t('edit.schemaWrong', path, JSON.stringify(value).slice(0, 60), expected)
const rule =
  (fits: (value: Json) => boolean, expected: () => string): Rule =>
  (value, path) =>
    value === undefined || value === null || fits(value) ? [] : [validationError(path, value, expected())]

const text = rule(
  (value) => typeof value === 'string',
  () => t('edit.schemaText'),
)
const word: Rule = (value, path) => (typeof value === 'string' && value.trim() ? [] : [validationError(path, value, t('edit.schemaWord'))])
const flag = rule(
  (value) => typeof value === 'boolean',
  () => t('edit.schemaFlag'),
)
const number = rule(
  (value) => typeof value === 'number' || isLongNumber(value),
  () => t('edit.schemaNumber'),
)
const between = (min: number, max: number): Rule =>
  rule(
    (value) => typeof value === 'number' && value >= min && value <= max,
    () => t('edit.schemaBetween', min, max),
  )
const oneOf = (...words: string[]): Rule =>
  rule(
    (value) => words.includes(textAt(value)),
    () => t('edit.schemaOneOf', words.join(', ')),
  )
const list =
  (entry: Rule): Rule =>
  (value, path) => [
    ...rule(Array.isArray, () => t('edit.schemaList'))(value, path),
    ...listAt(value).flatMap((one, at) =>
      one === null ? [validationError(`${path}[${at}]`, one, t('edit.schemaEntry'))] : entry(one, `${path}[${at}]`),
    ),
  ]
const object =
  (fields: Record<string, Rule> = {}): Rule =>
  (value, path) =>
    isObject(value)
      ? Object.entries(fields).flatMap(([name, field]) => field(value[name], path ? `${path}.${name}` : name))
      : rule(isObject, () => t('edit.schemaObject'))(value, path)
const record =
  (entry: Rule): Rule =>
  (value, path) =>
    object(Object.fromEntries(Object.keys(objectAt(value)).map((name) => [name, entry])))(value, path)
const withKind = (fields: Record<string, Rule>, kind = word): Rule => object({ kind, spec: object(fields) })

const links = list(object({ title: text, url: text, targetBlank: flag, tags: list(text) }))
const general = { title: word, description: text, tags: list(text), editable: flag, links }
const panelMetadata = { id: number, title: text, description: text, transparent: flag, links, libraryPanel: object({ uid: word }) }
const visualization = {
  options: object(),
  fieldConfig: object({
    defaults: object({
      unit: text,
      decimals: number,
      min: number,
      max: number,
      links,
      custom: object(),
      color: object({ mode: text }),
      mappings: list(object()),
      thresholds: object({ mode: oneOf('absolute', 'percentage'), steps: list(object({ color: text, value: number })) }),
    }),
    overrides: list(object({ matcher: object({ id: word }), properties: list(object({ id: word })) })),
  }),
}
const variable = { name: word, label: text, multi: flag, includeAll: flag, regex: text, options: list(object()) }
const [x, y, width, height] = [between(0, COLUMNS - 1), between(0, 100_000), between(1, COLUMNS), between(1, MAX_HEIGHT)]

const panel: Rule = (value, path) =>
  object({
    ...panelMetadata,
    ...visualization,
    type: valueAt(value, 'libraryPanel') ? text : word,
    gridPos: object({ x, y, w: width, h: height }),
    repeat: text,
    collapsed: flag,
    targets: list(object({ refId: text, hide: flag })),
    transformations: list(object({ id: word })),
    panels: list(panel),
  })(value, path)

const classic = object({
  ...general,
  schemaVersion: number,
  graphTooltip: between(0, 2),
  timezone: text,
  time: object({ from: text, to: text }),
  timepicker: object(),
  panels: list(panel),
  templating: object({ list: list(object({ ...variable, type: word })) }),
  annotations: object({ list: list(object({ name: text, enable: flag })) }),
})

const variables = list(withKind(variable))
const displayRules = {
  repeat: object({ value: text }),
  conditionalRendering: withKind({ visibility: oneOf('show', 'hide'), condition: oneOf('and', 'or'), items: list(withKind({})) }),
}
const layout: Rule = (value, path) => {
  const sections = list(withKind({ ...displayRules, title: text, collapse: flag, variables, layout }))
  const items = list(withKind({ ...displayRules, x, y, width, height, element: object({ name: word }) }))
  return withKind(
    { items, rows: sections, tabs: sections, maxColumnCount: between(1, COLUMNS) },
    oneOf('GridLayout', 'AutoGridLayout', 'RowsLayout', 'TabsLayout'),
  )(value, path)
}
const data = withKind({
  queries: list(withKind({ refId: text, hidden: flag, query: withKind({}) })),
  transformations: list(withKind({})),
  queryOptions: object(),
})

const schemaV2 = object({
  ...general,
  cursorSync: oneOf('Off', 'Crosshair', 'Tooltip'),
  timeSettings: object({ from: text, to: text, timezone: text, autoRefresh: text }),
  layout,
  variables,
  elements: record(withKind({ ...panelMetadata, data, vizConfig: withKind(visualization) }, oneOf('Panel', 'LibraryPanel'))),
  annotations: list(withKind({ name: text, enable: flag })),
})

function repeated(values: string[], path: string): string[] {
  const seen = new Set<string>()
  return values.filter((value) => value && (seen.has(value) || !seen.add(value))).map((value) => t('edit.schemaTwice', path, value))
}

const isTooDeep = (value: Json | undefined, left: number): boolean =>
  typeof value === 'object' && value !== null && (left === 0 || Object.values(value).some((inner) => isTooDeep(inner, left - 1)))

/** Returns error messages that name the field, its value and the expected value. */
export function schemaProblems(json: JsonObject): string[] {
  if (isTooDeep(json, MAX_DEPTH)) return [t('edit.schemaDeep', MAX_DEPTH)]
  if (!isV2(json))
    return [
      ...classic(json, ''),
      ...repeated(
        allPanels(json).map((one) => textAt(one, 'id')),
        'panels[].id',
      ),
      ...repeated(
        objectsAt(json, 'templating.list').map((one) => textAt(one, 'name')),
        'templating.list[].name',
      ),
    ]
  const names = itemsIn(objectAt(json, 'layout')).map(nameOf)
  return [
    ...schemaV2(json, ''),
    ...names
      .filter((name) => !valueAt(json, ['elements', name]))
      .map((name) => validationError(`elements.${name}`, undefined, t('edit.schemaElement'))),
    ...repeated(
      objectsAt(json, 'variables').map((one) => textAt(one, 'spec.name')),
      'variables[].spec.name',
    ),
  ]
}
