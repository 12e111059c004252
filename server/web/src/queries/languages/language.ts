import type { Json, JsonObject } from '../../editor/json'
import { msg, type PlainId } from '../../ui/i18n'
import type { Setting } from '../form/setting'
import type { Source } from '../sources'

/** How the queries of one kind of data source are edited. */
export type QueryLanguage = {
  fresh: () => JsonObject
  /** The query as text. */
  text?: Setting
  /** What text and builder have in common. */
  settings: Setting[]
  builder?: Builder
  /** Variables and macros that the source replaces by itself, separated by spaces. */
  macros?: string
  /** Completes the text. */
  words?: (source: Source, before: string, whole: string) => Promise<string[]>
  /** Completes the fields. */
  suggest?: (source: Source, query: JsonObject, topic: string, owner: Json) => Promise<string[]>
  /** Title of its browser of labels. */
  browser?: PlainId
}

export type Builder = {
  settings: Setting[]
  isOn: (query: JsonObject) => boolean
  /** The text that the builder's members stand for. */
  textOf: (query: JsonObject, source: Source) => string
  switched: (query: JsonObject, isOn: boolean) => JsonObject
  /** Where only the text is stored: the members for it; undefined if the builder cannot say the same. */
  read?: (text: string) => JsonObject | undefined
}

export const FORMATS = { time_series: msg('panelType.timeseries'), table: msg('panelType.table') }
