import type { DashboardLine, VariableLine } from '../api/panelview'

/** The lines of one response that say what its panels were computed for. */
export class ResponseHead {
  dashboard: DashboardLine | undefined
  readonly variables: VariableLine[] = []
  #isSecond = false

  add(line: DashboardLine | VariableLine): void {
    if (line.kind === 'variable') this.variables.push(line)
    else [this.#isSecond, this.dashboard] = [this.dashboard !== undefined, line]
  }

  /** Until the variables are resolved, the layout lacks their repeats and has their saved values in its titles. */
  get isFinal(): boolean {
    if (!this.dashboard) return false
    const { variables = [], layout, orgId } = this.dashboard
    if (variables.length) return this.variables.length >= variables.length
    // A node that sends no `orgId` may send visitors a second layout, without announcing it.
    return orgId !== undefined || this.#isSecond || layout.every((placed) => placed.repeatIndex === undefined)
  }
}
