import { withQuery } from '../../api/client'
import type { DashboardModel } from '../dashboardmodel'

/** Where the options of a variable are asked for: those that the other choices and the range leave. */
export function optionsPath({ uid, url, range }: DashboardModel, variable: string, asked: { search: string; label?: string | undefined }): string {
  const chosen = Object.fromEntries(Object.entries(url.value.variables).map(([name, values]) => [`var-${name}`, values]))
  return withQuery(`api/dashboards/uid/${encodeURIComponent(uid)}/variables/${encodeURIComponent(variable)}/options`, { ...chosen, ...range.value, ...asked })
}
