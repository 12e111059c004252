import { createContext } from 'preact'
import type { MissingSource } from '../api/panelview'
import type { Instants } from '../dashboards/time/range'
import { textAt, type JsonObject } from '../editor/json'

/** What a query may refer to where it is being edited. */
export type Scope = {
  /** Definitions of the variables. */
  variables: JsonObject[]
  /** Their present values. */
  values: Record<string, string[]>
  /** The other panels of the dashboard. */
  panels: JsonObject[]
  missingSources?: MissingSource[] | undefined
  /** Names are looked up within it. */
  range?: Instants | undefined
}

export const NO_SCOPE: Scope = { variables: [], values: {}, panels: [] }
export const QueryScope = createContext(NO_SCOPE)

export const variableNames = ({ variables }: Scope): string[] => variables.map((variable) => `$${textAt(variable, 'name')}`)
