import { withQuery } from '../../api/client'
import type { DashboardModel } from '../dashboardmodel'

/** The selection, and the defaults that the page keeps although a fresh load may have others. */
export const shownValues = ({ session, url }: DashboardModel): Record<string, string[]> => ({ ...session.baseRequest().shown?.variables, ...url.value.variables })

/** Where the options of a variable are asked for: those that the other choices and the range leave. */
export function optionsPath(model: DashboardModel, variable: string, asked: { search: string; label?: string | undefined }): string {
  const { uid, range } = model
  const chosen = Object.fromEntries(Object.entries(shownValues(model)).map(([name, values]) => [`var-${name}`, values]))
  return withQuery(`api/dashboards/uid/${encodeURIComponent(uid)}/variables/${encodeURIComponent(variable)}/options`, { ...chosen, ...range.value, ...asked })
}
