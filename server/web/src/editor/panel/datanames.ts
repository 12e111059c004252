import type { Frame } from '../../api/queries'
import type { Suggest } from '../../queries/form/suggestions'
import { fieldName } from '../../queries/frameviews'
import type { DataNames } from './options/transformations'

const distinct = (names: string[]): string[] => [...new Set(names)].filter(Boolean)

export function namesIn(frames: Frame[] = []): DataNames {
  const fields = frames.flatMap((frame) => frame.schema.fields)
  return {
    fields: distinct(fields.map(fieldName)),
    labels: distinct(fields.flatMap((field) => Object.keys(field.labels ?? {}))),
    queries: distinct(frames.map((frame) => frame.schema.refId ?? '')),
  }
}

export const suggestFromNames =
  (names: Record<string, string[]>): Suggest =>
  (topic) =>
    names[topic] ?? []

const OF_DASHBOARD = '__url_time_range __all_variables __from __to __dashboard.uid'.split(' ')
const OF_VALUE = '__value.raw __value.numeric __value.text __value.time __field.name __series.name __data.name __data.refId'.split(' ')

const member = (name: string): string => (/^\w+$/.test(name) ? `.${name}` : `["${name}"]`)
const references = (names: string[]): string[] => names.filter((name) => !name.includes('}')).map((name) => `\${${name}}`)

/** What panel links and data links can refer to. */
export function linkVariables({ fields, labels }: DataNames, variables: string[]): { panelLink: string[]; dataLink: string[] } {
  const common = [...variables.flatMap((name) => [name, `${name}:queryparam`]), ...OF_DASHBOARD]
  const ofData = [...labels.map((name) => `__field.labels${member(name)}`), ...fields.map((name) => `__data.fields${member(name)}`)]
  // A colon would start the format.
  return { panelLink: references(common), dataLink: references([...OF_VALUE, ...common, ...ofData.filter((name) => !name.includes(':'))]) }
}
