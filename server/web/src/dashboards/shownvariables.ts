import type { DashboardLine, ShownState, VariableLine } from '../api/panelview'

export type VariableValues = Record<string, string[]>

export const isSameJson = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

/** What the server must know of an open page to keep and reset its variables. Changes are sent until a node has applied them. */
export class ShownVariables {
  /** Replaced with each change, so that a response can be matched to it. Undefined while the page shows no variables. */
  state: ShownState | undefined

  noteSelection(before: VariableValues, after: VariableValues): void {
    const changed = Object.keys({ ...before, ...after }).filter((name) => !isSameJson(before[name], after[name]))
    if (changed.some((name) => !after[name])) this.forgetDefaults()
    if (changed.length) this.state = { ...this.state, changed: [...new Set([...(this.state?.changed ?? []), ...changed])] }
  }

  noteTimeChange(): void {
    this.state &&= { ...this.state, timeChanged: true }
  }

  forgetDefaults(): void {
    this.state &&= { ...this.state, variables: {} }
  }

  /** Takes the variables of the response to `sent`. Returns the values that replace a part of `selected`, or join it. */
  adopt({ version }: DashboardLine, lines: VariableLine[], selected: VariableValues, sent: ShownState | undefined): VariableValues {
    const variables: VariableValues = {}
    const resets: VariableValues = {}
    for (const { name, type, state, options, current, reset } of lines) {
      const hasValue = options.length > 0 || (state === 'error' && this.state?.variables?.[name])
      if (reset && (hasValue || selected[name])) resets[name] = current.value
      else if (hasValue && !selected[name] && (type === 'query' || type === 'custom')) variables[name] = current.value
    }
    const isApplied = sent === this.state
    this.state = lines.length ? { ...(isApplied ? {} : this.state), version, variables } : undefined
    return resets
  }
}

export function byOrder(names: string[] | undefined): (a: VariableLine, b: VariableLine) => number {
  return (a, b) => (names ? names.indexOf(a.name) - names.indexOf(b.name) : 0)
}
