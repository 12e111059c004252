// Addresses of the alerting pages, as messages carry them too.
import type { LabelSet } from '../../api/alertcalls'
import { withQuery } from '../../api/client'
import { url } from '../../app/router'
import { hasRule, RULE_UID_LABEL, shownLabels } from './labelsets'

export const ruleAddress = (uid: string): string => url(`alerting/grafana/${encodeURIComponent(uid)}/view`)
export const messageAddress = (message: string): string => url(withQuery('alerting/notifications', { message }))

/** `variables` is the annotation `__dashboardVariables__`, a query string. */
export function panelAddress(dashboardUid: string, panelId: string | undefined, variables: string | undefined): string {
  const query = new URLSearchParams(variables)
  if (panelId) query.set('viewPanel', panelId)
  return url(`d/${encodeURIComponent(dashboardUid)}?${query}`)
}

/** With the uid of a rule the silence covers only that rule's alerts, and has the permissions of its folder. */
export function silenceAddress(ruleUid: string, labels: LabelSet = {}): string {
  const pairs = hasRule({ ruleUid }) ? [[RULE_UID_LABEL, ruleUid], ...shownLabels(labels)] : shownLabels(labels)
  return url(withQuery('alerting/silence/new', { matcher: pairs.map((pair) => pair.join('=')) }))
}
