// Alert state history, explanations of notification decisions, and backtests.
import * as Api from '../../generated/decoders'
import { get, listIn, post } from './alertcalls'
import { policyDecoder, type Policy } from './alertrouting'
import type { BulkEdit, Rule } from './alertrules'
import { withQuery } from './client'
import { ignored, optional, type Decoded, refined } from './decode'

const asOfDecoder = refined(Api.AlertingAsOf, { policy: refined(Api.PolicyAsOf, { route: optional(policyDecoder) }) })

export type Transition = Api.StateChange
export type AlertExplanation = Api.ExplainedAlert
export type AlertingSnapshot = Decoded<typeof asOfDecoder>
export type BacktestNotification = Api.SimulatedNotification
export type BacktestEdit = { rule: Rule; intervalSeconds: number } | { policies: Policy } | { bulk: BulkEdit }

export const MAX_TRANSITIONS = 1000
/** Newest first. */
export const listTransitions = (of: { rule?: string; dashboardUid?: string; from: number | string; to?: number }, signal: AbortSignal) =>
  get(withQuery('api/alerting/history', { ...of, limit: MAX_TRANSITIONS }), listIn('transitions', Api.StateChange), signal)
export const explainRule = (rule: string, at: number | undefined, signal: AbortSignal) =>
  get(withQuery('api/alerting/explain', { rule, at }), listIn('alerts', Api.ExplainedAlert), signal)
export const explainAlert = (rule: string, fingerprint: string, signal: AbortSignal) =>
  get(withQuery('api/alerting/explain', { rule, fingerprint }), listIn('alerts', Api.ExplainedAlert), signal)
export const snapshotPath = (at: number | undefined, download?: true): string => withQuery('api/alerting/as-of', { at, download })
export const getAlertingSnapshot = (at: number | undefined, signal: AbortSignal) => get(snapshotPath(at), asOfDecoder, signal)
export const acknowledge = (
  { ruleUid, fingerprint }: Pick<AlertExplanation, 'ruleUid' | 'fingerprint'>,
  terms: { comment: string; worseByPercent: number; idleMinutes: number },
) => post('api/alerting/acknowledge', { ruleUid, fingerprint, ...terms }, ignored)
export const runBacktest = (edit: BacktestEdit, from: string, signal: AbortSignal) =>
  post('api/alerting/backtest', { ...edit, from }, Api.BacktestReport, signal)
