import type { Json, JsonObject } from '../../editor/json'
import { msg, type PlainId } from '../../ui/i18n'
import type { Setting } from '../form/setting'
import type { Source } from '../sources'

/** Describes how the queries of one data source type are edited. */
export type QueryLanguage = {
  initial: () => JsonObject
  /** A stored query with the members that the form needs to show what runs. */
  upgraded?: (query: JsonObject) => JsonObject
  /** The query as text. */
  text?: Setting
  /** The settings shared by the text editor and the builder. */
  settings: Setting[]
  builder?: Builder
  /** Variables and macros that the data source replaces itself, separated by spaces. */
  macros?: string
  /** Completions for the query text. */
  words?: (source: Source, before: string, whole: string) => Promise<string[]>
  /** Suggestions for the form fields. */
  suggest?: (source: Source, query: JsonObject, topic: string, owner: Json) => Promise<string[]>
  /** The title of the label browser. */
  browser?: PlainId
  /** The form of a variable's `query`, or an example where that is a text. */
  variable?: Setting[] | string
  /** The form of an annotation's `target`, where it differs from that of a query. */
  annotation?: Setting[]
  /** The view in which Explore starts, where the query already says it. */
  view?: (query: JsonObject) => 'trace' | 'nodes' | 'logs' | 'table' | undefined
  hint?: (text: string) => QueryHint | undefined
}

/** A query text that is probably closer to what the user wants. */
export type QueryHint = { reason: PlainId; action: PlainId; text: string }

export type Builder = {
  settings: Setting[]
  isOn: (query: JsonObject) => boolean
  /** Generates the query text from the builder's fields. */
  textOf: (query: JsonObject, source: Source) => string
  switched: (query: JsonObject, isOn: boolean) => JsonObject
  /** For languages that store only text: parses it into the builder's fields. Returns undefined if the builder cannot represent it. */
  read?: (text: string) => JsonObject | undefined
}

export const FORMATS = { time_series: msg('panelType.timeseries'), table: msg('panelType.table') }
