// Labels and status icons for the states of rules, instances and notifications.
import type { AlertRule, Attempt, LoggedNotification, Silence } from '../../api/alerting'
import type { RuleRow } from '../../api/alertrules'
import type { Shape, State } from '../../ui/glyph'
import { msg, t, type PlainId } from '../../ui/i18n'

export type StateLabel = { state: State; shape?: Shape; word: string }
type StateLabels = Record<string, { state: State; shape?: Shape; word: PlainId }>

/** An unknown state from a later release is shown by its raw name. */
const stateLabel = (labels: StateLabels, name: string): StateLabel => {
  const known = labels[name]
  return known ? { ...known, word: t(known.word) } : { state: 'unknown', word: name }
}

const RULES: StateLabels = {
  firing: { state: 'down', shape: 'firing', word: msg('alerting.firing') },
  pending: { state: 'degraded', word: msg('alerting.pending') },
  error: { state: 'warning', word: msg('alerting.error') },
  nodata: { state: 'unknown', word: msg('alerting.noData') },
  late: { state: 'warning', word: msg('alerting.lateRule') },
  normal: { state: 'ok', word: msg('alerting.normal') },
  paused: { state: 'unknown', shape: 'paused', word: msg('alerting.paused') },
  unknown: { state: 'unknown', word: msg('alerting.notYet') },
  recording: { state: 'info', word: msg('alerting.recording') },
}
const HEALTH: StateLabels = {
  ok: { state: 'ok', word: msg('alerting.healthy') },
  error: { state: 'warning', word: msg('alerting.failing') },
  err: { state: 'warning', word: msg('alerting.failing') },
  nodata: { state: 'unknown', word: msg('alerting.noData') },
  unknown: { state: 'unknown', word: msg('alerting.notYet') },
}
const INSTANCES: StateLabels = {
  Alerting: { state: 'down', shape: 'firing', word: msg('alerting.firing') },
  Recovering: { state: 'down', shape: 'firing', word: msg('alerting.recovering') },
  Pending: { state: 'degraded', word: msg('alerting.pending') },
  NoData: { state: 'unknown', word: msg('alerting.noData') },
  Error: { state: 'warning', word: msg('alerting.error') },
  Normal: { state: 'ok', word: msg('alerting.normal') },
}
const ENDS: StateLabels = {
  Paused: { state: 'unknown', shape: 'paused', word: msg('alerting.endedPaused') },
  Updated: { state: 'unknown', shape: 'ended', word: msg('alerting.endedChanged') },
  RuleDeleted: { state: 'unknown', shape: 'ended', word: msg('alerting.endedDeleted') },
}
/** An alert that ended with its rule has not recovered. */
export const endState = (reason: string): StateLabel => (reason in ENDS ? stateLabel(ENDS, reason) : stateLabel(KINDS, 'resolved'))
const KINDS: StateLabels = {
  firing: { state: 'down', shape: 'firing', word: msg('alerting.firing') },
  resolved: { state: 'ok', word: msg('alerting.resolved') },
  repeat: { state: 'down', shape: 'firing', word: msg('alerting.repeat') },
  test: { state: 'info', word: msg('alerting.test') },
}
const RESULTS: StateLabels = {
  queued: { state: 'degraded', word: msg('alerting.waiting') },
  claimed: { state: 'degraded', word: msg('alerting.waiting') },
  sending: { state: 'degraded', word: msg('alerting.sending') },
  sent: { state: 'ok', word: msg('alerting.sent') },
  unknown: { state: 'warning', word: msg('alerting.unsure') },
  dead: { state: 'down', word: msg('alerting.notDelivered') },
  withheld: { state: 'info', word: msg('alerting.shadowed') },
  superseded: { state: 'unknown', shape: 'ended', word: msg('alerting.replaced') },
}
const OUTCOMES: StateLabels = {
  delivered: { state: 'ok', word: msg('alerting.delivered') },
  failed: { state: 'warning', word: msg('alerting.tryFailed') },
  rejected: { state: 'down', word: msg('alerting.rejected') },
  unsure: { state: 'warning', word: msg('alerting.noAnswer') },
  lost: { state: 'down', word: msg('alerting.nodeLost') },
  abandoned: { state: 'warning', word: msg('alerting.nodeLost') },
  settled: { state: 'info', word: msg('alerting.resolvedManually') },
}
const SILENCES: StateLabels = {
  active: { state: 'info', word: msg('alerting.active') },
  pending: { state: 'degraded', word: msg('alerting.begins') },
  expired: { state: 'unknown', shape: 'ended', word: msg('alerting.ended') },
}

/** Most severe first. */
export const RULE_STATES = Object.keys(RULES)
export const ruleState = (state: string): StateLabel => stateLabel(RULES, state)
/** The rule list reports a rule as normal or recording before its first evaluation, and flags it. */
export const listedRuleState = ({ state, notEvaluated }: Pick<RuleRow, 'state' | 'notEvaluated'>): string =>
  notEvaluated && (state === 'normal' || state === 'recording') ? 'unknown' : state
export const ruleHealth = (rule: Pick<AlertRule, 'health' | 'late'>): StateLabel =>
  rule.late ? ruleState('late') : stateLabel(HEALTH, rule.health)
/** Splits a value such as `Normal (MissingSeries)` into the state and its reason. */
export function instanceState(state: string): StateLabel & { reason: string } {
  const [, name = state, reason = ''] = /^(\w+)(?: \((.*)\))?$/.exec(state) ?? []
  return { ...stateLabel(INSTANCES, name), reason }
}
export const notificationKind = (notification: Pick<LoggedNotification, 'kind'>): StateLabel => stateLabel(KINDS, notification.kind)
export function notificationResult(notification: Pick<LoggedNotification, 'state'> & Partial<LoggedNotification>): StateLabel {
  if (notification.problem === 'overdue') return { state: 'warning', word: t('alerting.overdue') }
  if (notification.dismissedBy && notification.state === 'dead') return { state: 'info', word: t('alerting.dismissed') }
  if (notification.state === 'sent' && notification.repeatPossible) return { state: 'warning', word: t('alerting.maybeTwice') }
  return stateLabel(RESULTS, notification.state)
}
export const attemptOutcome = (attempt: Pick<Attempt, 'outcome'>): StateLabel =>
  attempt.outcome ? stateLabel(OUTCOMES, attempt.outcome) : { state: 'degraded', word: t('alerting.sending') }
export const silenceState = (silence: Pick<Silence, 'status'>): StateLabel => stateLabel(SILENCES, silence.status.state)

export const hasFailed = (notification: Pick<LoggedNotification, 'state'>): boolean =>
  notification.state === 'dead' || notification.state === 'unknown'

const rounded = (text: string): string => (Number.isFinite(Number(text)) ? String(Number(Number(text).toPrecision(6))) : text)

/** Formats `1e+00`, `A: 1e+00, B: …` and `[ var='A' labels={…} value=1 ], …` for display. */
export function valueText(value: string): string {
  const named = [...value.matchAll(value.startsWith('[') ? /var='(.*?)'.*? value=(\S+) \]/gs : /([^\s,]+): ([^,]+)/g)]
  return named.map(([, name, number = '']) => `${name}\u202f=\u202f${rounded(number)}`).join(', ') || (value ? rounded(value) : '–')
}

/** Formats an alert's values: one number if all steps have the same value, or else each value with its name. */
export function measuredText(measured: Record<string, string>): string {
  const numbers = [...new Set(Object.values(measured).map(rounded))]
  if (numbers.length <= 1) return numbers[0] ?? '–'
  return Object.entries(measured)
    .map(([name, number]) => `${name}\u202f=\u202f${rounded(number)}`)
    .join(', ')
}
