// Filtering and grouping for the alert list panel.
import type { ListBody } from '../../generated/api'
import type { LabelSet } from '../api/alertcalls'
import { stateSince, type AlertRule } from '../api/alerting'
import { RULE_STATES } from '../pages/alerting/statelabels'

export type ListedAlert = { rule: AlertRule; labels: LabelSet; state: string; since: number }
export type AlertListGroup = { name: string; state: string; since: number; alerts: ListedAlert[] }

const STATES: Record<string, string> = { Alerting: 'firing', Recovering: 'firing', Pending: 'pending', Error: 'error', NoData: 'nodata' }

/** A rule without alerts is listed as one entry. */
function alertsOf(rule: AlertRule): ListedAlert[] {
  if (rule.isPaused || rule.alerts.length === 0)
    return [
      {
        rule,
        labels: { alertname: rule.name, ...rule.labels },
        state: rule.isPaused ? 'paused' : rule.health === 'error' ? 'error' : 'normal',
        since: 0,
      },
    ]
  return rule.alerts.map(({ labels, state, activeAt }) => ({
    rule,
    labels,
    state: STATES[state.split(' ')[0] ?? ''] ?? 'normal',
    since: stateSince({ state, activeAt }),
  }))
}

const bySeverity = (a: { state: string }, b: { state: string }): number => RULE_STATES.indexOf(a.state) - RULE_STATES.indexOf(b.state)
const ORDERS: Record<NonNullable<ListBody['order']>, (a: AlertListGroup, b: AlertListGroup) => number> = {
  name: (a, b) => a.name.localeCompare(b.name),
  nameDescending: (a, b) => b.name.localeCompare(a.name),
  importance: bySeverity,
  oldest: (a, b) => a.since - b.since,
  newest: (a, b) => b.since - a.since,
}

export function groupAlerts(rules: AlertRule[], { states, groupBy, order = 'name' }: ListBody): AlertListGroup[] {
  const groups = new Map<string, AlertListGroup>()
  const wanted = rules.flatMap(alertsOf).filter((one) => !states || states.includes(one.state))
  for (const alert of wanted.toSorted((a, b) => bySeverity(a, b) || a.since - b.since)) {
    const name = groupBy?.map((label) => `${label}=${alert.labels[label] ?? ''}`).join(', ')
    const group = groups.get(name ?? alert.rule.uid) ?? {
      name: name ?? alert.rule.name,
      state: alert.state,
      since: alert.since,
      alerts: [],
    }
    group.alerts.push(alert)
    groups.set(name ?? alert.rule.uid, group)
  }
  return [...groups.values()].toSorted(ORDERS[order])
}
