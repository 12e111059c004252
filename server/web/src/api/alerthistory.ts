// Alert state history, explanations of notification decisions, and backtests.
import type { AlertingAsOf, ExplainedAlert, BacktestReport, SimulatedNotification, StateChange } from '../../generated/api'
import { countOrZero, flagOrFalse, get, labelsDecoder, listIn, listOf, post, textOrEmpty } from './alertcalls'
import { notificationDecoder } from './alerting'
import { policyDecoder, type Policy } from './alertrouting'
import type { BulkEdit, Rule } from './alertrules'
import { withQuery } from './client'
import { ignored, number, object, optional, string, type Decoded, type Reads } from './decode'

const transitionDecoder = object({
  ruleUid: string,
  fingerprint: string,
  labels: labelsDecoder,
  at: number,
  from: string,
  to: string,
  reason: textOrEmpty,
  value: textOrEmpty,
} satisfies Reads<StateChange>)
const explainedAlertDecoder = object({
  ruleUid: textOrEmpty,
  fingerprint: string,
  labels: labelsDecoder,
  state: string,
  since: countOrZero,
  receivers: listOf(
    object({
      receiver: textOrEmpty,
      type: textOrEmpty,
      integrationName: textOrEmpty,
      told: flagOrFalse,
      reason: textOrEmpty,
      sentence: string,
      nkey: textOrEmpty,
    }),
  ),
} satisfies Reads<ExplainedAlert>)
const asOfDecoder = object({
  at: number,
  policy: object({ version: countOrZero, updatedAt: countOrZero, updatedBy: textOrEmpty, route: optional(policyDecoder) }),
  alerts: listOf(explainedAlertDecoder),
  silences: listOf(object({ id: string, matchers: listOf(string), createdBy: textOrEmpty, comment: textOrEmpty, endsAt: number })),
  notifications: listOf(notificationDecoder),
  truncated: flagOrFalse,
} satisfies Reads<AlertingAsOf>)
const backtestNotificationDecoder = object({
  at: number,
  receiver: string,
  integrationName: textOrEmpty,
  kind: string,
  title: textOrEmpty,
  differs: flagOrFalse,
} satisfies Reads<SimulatedNotification>)
const backtestDecoder = object({
  from: number,
  to: number,
  queries: countOrZero,
  notes: listOf(string),
  receivers: listOf(object({ name: string, before: number, after: number })),
  before: listOf(backtestNotificationDecoder),
  after: listOf(backtestNotificationDecoder),
} satisfies Reads<BacktestReport>)

export type Transition = Decoded<typeof transitionDecoder>
export type AlertExplanation = Decoded<typeof explainedAlertDecoder>
export type AlertingSnapshot = Decoded<typeof asOfDecoder>
export type BacktestNotification = Decoded<typeof backtestNotificationDecoder>
export type BacktestResult = Decoded<typeof backtestDecoder>
export type BacktestEdit = { rule: Rule; intervalSeconds: number } | { policies: Policy } | { bulk: BulkEdit }

export const MAX_TRANSITIONS = 1000
/** Newest first. */
export const listTransitions = (of: { rule?: string; dashboardUid?: string; from: number | string; to?: number }, signal: AbortSignal) =>
  get(withQuery('api/alerting/history', { ...of, limit: MAX_TRANSITIONS }), listIn('transitions', transitionDecoder), signal)
export const explainRule = (rule: string, at: number | undefined, signal: AbortSignal) =>
  get(withQuery('api/alerting/explain', { rule, at }), listIn('alerts', explainedAlertDecoder), signal)
export const explainAlert = (rule: string, fingerprint: string, signal: AbortSignal) =>
  get(withQuery('api/alerting/explain', { rule, fingerprint }), listIn('alerts', explainedAlertDecoder), signal)
export const snapshotPath = (at: number | undefined, download?: true): string => withQuery('api/alerting/as-of', { at, download })
export const getAlertingSnapshot = (at: number | undefined, signal: AbortSignal) => get(snapshotPath(at), asOfDecoder, signal)
export const acknowledge = (
  { ruleUid, fingerprint }: Pick<AlertExplanation, 'ruleUid' | 'fingerprint'>,
  terms: { comment: string; worseByPercent: number; idleMinutes: number },
) => post('api/alerting/acknowledge', { ruleUid, fingerprint, ...terms }, ignored)
export const runBacktest = (edit: BacktestEdit, from: string, signal: AbortSignal) =>
  post('api/alerting/rehearse', { ...edit, from }, backtestDecoder, signal)
