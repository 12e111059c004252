// What every page knows of the data source types. server/features/datasources/README.md explains the fields.
import { signal } from '@preact/signals'
import { array, object, optional, string, withDefault, type Decoded } from './decode'

export const summaryShape = {
  id: string,
  aliases: withDefault(array(string), []),
  name: optional(string),
  title: optional(string),
  language: optional(string),
  capabilities: array(string),
}
export const summariesDecoder = array(object(summaryShape))
export type TypeSummary = Decoded<typeof summariesDecoder>[number]

/** Loaded with the settings. */
export const sourceTypes = signal<TypeSummary[]>([])
