// Converts state transitions to time segments, with one lane per alert.
import type { LabelSet } from '../../../api/alertcalls'
import { MAX_TRANSITIONS, type Transition } from '../../../api/alerthistory'
import { stateSince, type Alert } from '../../../api/alerting'
import type { Instants } from '../../../dashboards/time/range'
import { instanceText } from '../labelsets'

export type Segment = { state: string; from: number; to: number }
export type Lane = { ruleUid: string; labels: LabelSet; segments: Segment[] }

/** `transitions` are sorted newest first. If the list was truncated, the time before the oldest transition stays empty. */
export function lanesOf(transitions: Transition[], range: Instants): Lane[] {
  const begin = transitions.length >= MAX_TRANSITIONS ? (transitions.at(-1)?.at ?? 0) : range.from
  const lanes = new Map<string, Lane>()
  for (const { ruleUid, fingerprint, labels, at, from, to } of transitions.toReversed()) {
    const key = `${ruleUid} ${fingerprint}`
    const lane = lanes.get(key) ?? { ruleUid, labels, segments: [{ state: from, from: begin, to: range.to }] }
    lanes.set(key, lane)
    const last = lane.segments.at(-1)
    if (!last || last.state === to) continue
    last.to = at
    lane.segments.push({ state: to, from: at, to: Math.max(at, range.to) })
  }
  return [...lanes.values()]
}

/** Lanes for the alerts whose state predates the range, and which therefore have no transition in it. */
export function steadyLanes(ruleUid: string, alerts: Alert[], changing: Lane[], range: Instants): Lane[] {
  const known = new Set(changing.filter((lane) => lane.ruleUid === ruleUid).map((lane) => instanceText(lane.labels)))
  return alerts.flatMap(({ labels, state, activeAt }) => {
    const from = Math.max(range.from, stateSince({ state, activeAt }))
    return from > range.to || known.has(instanceText(labels)) ? [] : [{ ruleUid, labels, segments: [{ state, from, to: range.to }] }]
  })
}
