// Which alerts an alert list shows, and under which headings.
import type { ListBody } from '../../generated/api'
import type { LabelSet } from '../api/alertcalls'
import { sinceOf, type AlertRule } from '../api/alerting'
import { RULE_STATES } from '../pages/alerting/words'

export type ListedAlert = { rule: AlertRule; labels: LabelSet; state: string; since: number }
export type AlertHeap = { name: string; state: string; since: number; alerts: ListedAlert[] }

const STATES: Record<string, string> = { Alerting: 'firing', Recovering: 'firing', Pending: 'pending', Error: 'error', NoData: 'nodata' }

/** A rule without alerts stands for itself. */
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
    since: sinceOf({ state, activeAt }),
  }))
}

const worseFirst = (a: { state: string }, b: { state: string }): number => RULE_STATES.indexOf(a.state) - RULE_STATES.indexOf(b.state)
const ORDERS: Record<NonNullable<ListBody['order']>, (a: AlertHeap, b: AlertHeap) => number> = {
  name: (a, b) => a.name.localeCompare(b.name),
  nameDescending: (a, b) => b.name.localeCompare(a.name),
  importance: worseFirst,
  oldest: (a, b) => a.since - b.since,
  newest: (a, b) => b.since - a.since,
}

export function heapsOf(rules: AlertRule[], { states, groupBy, order = 'name' }: ListBody): AlertHeap[] {
  const heaps = new Map<string, AlertHeap>()
  const wanted = rules.flatMap(alertsOf).filter((one) => !states || states.includes(one.state))
  for (const alert of wanted.toSorted((a, b) => worseFirst(a, b) || a.since - b.since)) {
    const name = groupBy?.map((label) => `${label}=${alert.labels[label] ?? ''}`).join(', ')
    const heap = heaps.get(name ?? alert.rule.uid) ?? { name: name ?? alert.rule.name, state: alert.state, since: alert.since, alerts: [] }
    heap.alerts.push(alert)
    heaps.set(name ?? alert.rule.uid, heap)
  }
  return [...heaps.values()].toSorted(ORDERS[order])
}
