import { createContext } from 'preact'
import type { MissingSource } from '../api/panelview'
import type { Instants } from '../dashboards/time/range'
import { textAt, type JsonObject } from '../editor/json'

/** The context that a query can reference while it is being edited. */
export type Scope = {
  /** The variable definitions. */
  variables: JsonObject[]
  /** The current variable values. */
  values: Record<string, string[]>
  /** The other panels of the dashboard. */
  panels: JsonObject[]
  missingSources?: MissingSource[] | undefined
  /** The time range for metadata lookups. */
  range?: Instants | undefined
}

export const NO_SCOPE: Scope = { variables: [], values: {}, panels: [] }
export const QueryScope = createContext(NO_SCOPE)

export const variableNames = ({ variables }: Scope): string[] => variables.map((variable) => `$${textAt(variable, 'name')}`)
