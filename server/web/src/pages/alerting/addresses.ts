// Addresses of the alerting pages, as messages carry them too.
import type { LabelSet } from '../../api/alertcalls'
import { withQuery } from '../../api/client'
import { url } from '../../app/router'

export const ruleAddress = (uid: string): string => url(`alerting/grafana/${encodeURIComponent(uid)}/view`)
export const messageAddress = (message: string): string => url(withQuery('alerting/notifications', { message }))
export const silenceAddress = (labels: LabelSet): string =>
  url(withQuery('alerting/silence/new', { matcher: Object.entries(labels).map(([name, value]) => `${name}=${value}`) }))
