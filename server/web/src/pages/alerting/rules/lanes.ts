// Changes of state as stretches of time, a lane for each alert.
import type { LabelSet } from '../../../api/alertcalls'
import { MOST_TRANSITIONS, type Transition } from '../../../api/alerthistory'
import { sinceOf, type Alert } from '../../../api/alerting'
import type { Instants } from '../../../dashboards/time/range'
import { instanceText } from '../labelsets'

export type Stretch = { state: string; from: number; to: number }
export type Lane = { ruleUid: string; labels: LabelSet; stretches: Stretch[] }

/** `transitions` come newest first. If they were cut off, nothing is said of the time before the oldest. */
export function lanesOf(transitions: Transition[], range: Instants): Lane[] {
  const begin = transitions.length >= MOST_TRANSITIONS ? (transitions.at(-1)?.at ?? 0) : range.from
  const lanes = new Map<string, Lane>()
  for (const { ruleUid, fingerprint, labels, at, from, to } of transitions.toReversed()) {
    const key = `${ruleUid} ${fingerprint}`
    const lane = lanes.get(key) ?? { ruleUid, labels, stretches: [{ state: from, from: begin, to: range.to }] }
    lanes.set(key, lane)
    const last = lane.stretches.at(-1)
    if (!last || last.state === to) continue
    last.to = at
    lane.stretches.push({ state: to, from: at, to: Math.max(at, range.to) })
  }
  return [...lanes.values()]
}

/** Lanes of the alerts of a rule whose state is older than the range, and so has no transition in it. */
export function steadyLanes(ruleUid: string, alerts: Alert[], changing: Lane[], range: Instants): Lane[] {
  const known = new Set(changing.filter((lane) => lane.ruleUid === ruleUid).map((lane) => instanceText(lane.labels)))
  return alerts.flatMap(({ labels, state, activeAt }) => {
    const from = Math.max(range.from, sinceOf({ state, activeAt }))
    return from > range.to || known.has(instanceText(labels)) ? [] : [{ ruleUid, labels, stretches: [{ state, from, to: range.to }] }]
  })
}
