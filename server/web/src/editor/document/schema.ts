// What the JSON of a dashboard must look like. Members that are not named here may be anything; null counts as absent.
import { t } from '../../ui/i18n'
import { isObject, listAt, objectAt, objectsAt, textAt, valueAt, type Json, type JsonObject } from '../json'
import { isV2 } from './board'
import { COLUMNS, TALLEST } from './boxes'
import { allPanels } from './classicrows'
import { itemsIn, nameOf } from './layout'

type Rule = (value: Json | undefined, path: string) => string[]

const DEEPEST = 100

const complaint = (path: string, value: Json | undefined, expected: string): string =>
  value === undefined ? t('edit.schemaMissing', path, expected) : t('edit.schemaWrong', path, JSON.stringify(value).slice(0, 60), expected)
const rule =
  (fits: (value: Json) => boolean, expected: () => string): Rule =>
  (value, path) =>
    value === undefined || value === null || fits(value) ? [] : [complaint(path, value, expected())]

const text = rule(
  (value) => typeof value === 'string',
  () => t('edit.schemaText'),
)
const word: Rule = (value, path) => (typeof value === 'string' && value.trim() ? [] : [complaint(path, value, t('edit.schemaWord'))])
const flag = rule(
  (value) => typeof value === 'boolean',
  () => t('edit.schemaFlag'),
)
const number = rule(
  (value) => typeof value === 'number',
  () => t('edit.schemaNumber'),
)
const between = (least: number, most: number): Rule =>
  rule(
    (value) => typeof value === 'number' && value >= least && value <= most,
    () => t('edit.schemaBetween', least, most),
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
      one === null ? [complaint(`${path}[${at}]`, one, t('edit.schemaEntry'))] : entry(one, `${path}[${at}]`),
    ),
  ]
const object =
  (members: Record<string, Rule> = {}): Rule =>
  (value, path) =>
    isObject(value)
      ? Object.entries(members).flatMap(([name, member]) => member(value[name], path ? `${path}.${name}` : name))
      : rule(isObject, () => t('edit.schemaObject'))(value, path)
const record =
  (entry: Rule): Rule =>
  (value, path) =>
    object(Object.fromEntries(Object.keys(objectAt(value)).map((name) => [name, entry])))(value, path)
const kinded = (members: Record<string, Rule>, kind = word): Rule => object({ kind, spec: object(members) })

const links = list(object({ title: text, url: text, targetBlank: flag, tags: list(text) }))
const general = { title: word, description: text, tags: list(text), editable: flag, links }
const head = { id: number, title: text, description: text, transparent: flag, links, libraryPanel: object({ uid: word }) }
const looks = {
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
const [x, y, width, height] = [between(0, COLUMNS - 1), between(0, 100_000), between(1, COLUMNS), between(1, TALLEST)]

const panel: Rule = (value, path) =>
  object({
    ...head,
    ...looks,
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

const variables = list(kinded(variable))
const shown = {
  repeat: object({ value: text }),
  conditionalRendering: kinded({ visibility: oneOf('show', 'hide'), condition: oneOf('and', 'or'), items: list(kinded({})) }),
}
const layout: Rule = (value, path) => {
  const sections = list(kinded({ ...shown, title: text, collapse: flag, variables, layout }))
  const items = list(kinded({ ...shown, x, y, width, height, element: object({ name: word }) }))
  return kinded(
    { items, rows: sections, tabs: sections, maxColumnCount: between(1, COLUMNS) },
    oneOf('GridLayout', 'AutoGridLayout', 'RowsLayout', 'TabsLayout'),
  )(value, path)
}
const data = kinded({
  queries: list(kinded({ refId: text, hidden: flag, query: kinded({}) })),
  transformations: list(kinded({})),
  queryOptions: object(),
})

const second = object({
  ...general,
  cursorSync: oneOf('Off', 'Crosshair', 'Tooltip'),
  timeSettings: object({ from: text, to: text, timezone: text, autoRefresh: text }),
  layout,
  variables,
  elements: record(kinded({ ...head, data, vizConfig: kinded(looks) }, oneOf('Panel', 'LibraryPanel'))),
  annotations: list(kinded({ name: text, enable: flag })),
})

function repeated(values: string[], path: string): string[] {
  const seen = new Set<string>()
  return values.filter((value) => value && (seen.has(value) || !seen.add(value))).map((value) => t('edit.schemaTwice', path, value))
}

const isTooDeep = (value: Json | undefined, left: number): boolean =>
  typeof value === 'object' && value !== null && (left === 0 || Object.values(value).some((inner) => isTooDeep(inner, left - 1)))

/** Sentences that name the member, its value and what is expected. */
export function schemaProblems(json: JsonObject): string[] {
  if (isTooDeep(json, DEEPEST)) return [t('edit.schemaDeep', DEEPEST)]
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
    ...second(json, ''),
    ...names
      .filter((name) => !valueAt(json, ['elements', name]))
      .map((name) => complaint(`elements.${name}`, undefined, t('edit.schemaElement'))),
    ...repeated(
      objectsAt(json, 'variables').map((one) => textAt(one, 'spec.name')),
      'variables[].spec.name',
    ),
  ]
}
