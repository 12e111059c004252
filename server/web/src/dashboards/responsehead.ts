import type { DashboardLine, VariableLine } from '../api/panelview'

/** The lines of one response that say what its panels were computed for. */
export class ResponseHead {
  dashboard: DashboardLine | undefined
  readonly variables: VariableLine[] = []

  add(line: DashboardLine | VariableLine): void {
    if (line.kind === 'variable') this.variables.push(line)
    else this.dashboard = line
  }

  /** Until the variables are resolved, the layout lacks their repeats and has their saved values in its titles. */
  get isFinal(): boolean {
    return this.dashboard !== undefined && this.variables.length >= (this.dashboard.variables?.length ?? 0)
  }
}
