// URLs of the alerting pages. Notifications contain the same URLs.
import type { LabelSet } from '../../api/alertcalls'
import { withQuery } from '../../api/client'
import { url } from '../../app/router'
import { hasRule, RULE_UID_LABEL, shownLabels } from './labelsets'
import { linkMatcherText } from './matchers'

export const ruleUrl = (uid: string): string => url(`alerting/grafana/${encodeURIComponent(uid)}/view`)
export const alertUrl = ({ ruleUid, fingerprint }: { ruleUid: string; fingerprint: string }): string =>
  url(withQuery(`alerting/alert/${encodeURIComponent(fingerprint)}`, { rule: ruleUid }))
export const notificationUrl = (message: string): string => url(withQuery('alerting/deliveries', { message }))

/** `variables` is the annotation `__dashboardVariables__`, a query string. It can name one copy of a repeated panel. */
export function linkedClone(panelId: number | string | undefined, variables: string | undefined): string | undefined {
  const reference = new URLSearchParams(variables).get('viewPanel')
  return reference?.endsWith(`$panel-${panelId}`) ? reference : undefined
}

export function panelUrl(dashboardUid: string, panelId: string | undefined, variables: string | undefined): string {
  const query = new URLSearchParams(variables)
  if (!panelId) query.delete('viewPanel')
  else query.set('viewPanel', linkedClone(panelId, variables) ?? panelId)
  return url(`d/${encodeURIComponent(dashboardUid)}?${query}`)
}

/** With a rule uid, the silence covers only that rule's alerts and uses the permissions of the rule's folder. */
export const silencedLabels = (ruleUid: string, labels: LabelSet): [string, string][] =>
  hasRule({ ruleUid }) ? [[RULE_UID_LABEL, ruleUid], ...shownLabels(labels)] : shownLabels(labels)

export function silenceUrl(ruleUid: string, labels: LabelSet = {}, alertmanager?: string): string {
  const pairs = silencedLabels(ruleUid, labels)
  return url(withQuery('alerting/silence/new', { alertmanager, matcher: pairs.map(([name, value]) => linkMatcherText(name, value)) }))
}
