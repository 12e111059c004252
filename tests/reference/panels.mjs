// Reproduces how Grafana uses `@grafana/data` to show a panel, and extracts the same parts from a node's view.
import { createRequire } from 'node:module'
import { data } from './grafana.mjs'
import { TO } from './kit.mjs'

/** @typedef {import('./kit.mjs').Field} Field */
/** @typedef {import('./kit.mjs').Frame} Frame */

globalThis.window ??= {} // the library looks for a running scene there
globalThis.navigator ??= { languages: ['en-US'] }
const { firstValueFrom } = createRequire(import.meta.url)('rxjs')

/** A theme that maps every colour to its own name. */
const theme = data.createTheme()
theme.visualization.getColorByName = (name) => name

data.standardTransformersRegistry.setInit(() =>
  [...new Set(Object.values(data.standardTransformers))].map((one) => ({ id: one.id, name: one.id, transformation: async () => one })),
)

/** The standard options of fields: how each is read, and the field types that its default applies to. */
const OPTIONS = {
  unit: [data.stringOverrideProcessor],
  min: [data.numberOverrideProcessor, 'number'],
  max: [data.numberOverrideProcessor, 'number'],
  fieldMinMax: [data.booleanOverrideProcessor, 'number'],
  decimals: [data.numberOverrideProcessor, 'number'],
  displayName: [data.displayNameOverrideProcessor],
  noValue: [data.stringOverrideProcessor],
  color: [data.identityOverrideProcessor],
  mappings: [data.valueMappingsOverrideProcessor, 'number', 'string', 'boolean'],
  thresholds: [data.thresholdsOverrideProcessor],
}
const fieldConfigRegistry = new data.FieldConfigOptionsRegistry(() =>
  Object.entries(OPTIONS).map(([id, [process, ...types]]) => ({
    id,
    name: id,
    path: id,
    process,
    shouldApply: (field) => types.length === 0 || types.includes(field.type),
  })),
)

/** @type {(name: string, values: any[], more?: object) => Field} */
export const numbers = (name, values, more) => ({ name, type: 'number', values, ...more })
/** @type {(name: string, values: any[]) => Field} */
export const strings = (name, values) => ({ name, type: 'string', values })
/** @type {(...before: number[]) => Field} a time field, by minutes before the end of the range */
export const minutesAgo = (...before) => ({ name: 'Time', type: 'time', values: before.map((minutes) => TO - minutes * 60_000) })

/** @type {(frames: Frame[]) => any[]} */
const dataFrames = (frames) => structuredClone(frames).map(data.createDataFrame)

/** @type {(steps: object[], frames: Frame[]) => Promise<any[]>} */
export const transformedByGrafana = (steps, frames) => firstValueFrom(data.transformDataFrame(structuredClone(steps), dataFrames(frames)))

/** @type {(fieldConfig: object, frames: Frame[]) => object} the arguments of applyFieldOverrides and getFieldDisplayValues */
function configured(fieldConfig, frames) {
  const config = { defaults: {}, overrides: [], ...structuredClone(fieldConfig) }
  if (config.defaults.thresholds) config.defaults.thresholds.steps[0].value = -Infinity
  const options = { fieldConfig: config, fieldConfigRegistry, replaceVariables: (text) => text, theme, timeZone: 'utc' }
  return { ...options, data: data.applyFieldOverrides({ ...options, data: dataFrames(frames) }) }
}

/** @type {(fieldConfig: object, frames: Frame[]) => { name: string, texts: string[], colours: string[] }[]} the first frame's columns */
export function tableOfGrafana(fieldConfig, frames) {
  const all = configured(fieldConfig, frames).data
  return all[0].fields.map((field) => {
    const cells = field.values.map((value) => data.getDisplayProcessor({ field, theme, timeZone: 'utc' })(value))
    return {
      name: data.getFieldDisplayName(field, all[0], all),
      texts: cells.map(data.formattedValueToString),
      colours: cells.map((cell) => cell.color),
    }
  })
}

/** @type {(view: any) => { name: string, texts: string[], colours: string[] }[]} */
export const tableOfNode = ({ table }) =>
  table.columns.map(({ name }, column) => ({
    name,
    texts: table.rows.map((row) => row[column].t ?? ''),
    colours: table.rows.map((row) => row[column].c),
  }))

/** @type {(reduceOptions: object, fieldConfig: object, frames: Frame[]) => string[][]} names and texts */
export const statsOfGrafana = (reduceOptions, fieldConfig, frames) =>
  data
    .getFieldDisplayValues({ ...configured(fieldConfig, frames), reduceOptions })
    .map(({ display }) => [display.title, data.formattedValueToString(display) || '–'])

/** @type {(view: any) => string[][]} */
export const statsOfNode = ({ stats }) => stats.items.map(({ name, prefix = '', text, suffix = '' }) => [name, prefix + text + suffix])

/** @type {(seed: number) => () => number} numbers from 0 to below 1 */
export function seededRandom(seed) {
  let state = seed
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647
}
