// What states of rules, instances and messages are called, and their shape.
import type { AlertRule, Attempt, Message, Silence } from '../../api/alerting'
import type { State } from '../../ui/glyph'
import { msg, t, type PlainId } from '../../ui/i18n'

export type Shown = { state: State; word: string }
type Words = Record<string, { state: State; word: PlainId }>

/** One that a later release reports is shown as it calls itself. */
const shown = (words: Words, name: string): Shown => {
  const known = words[name]
  return known ? { state: known.state, word: t(known.word) } : { state: 'unknown', word: name }
}

const RULES: Words = {
  firing: { state: 'down', word: msg('alerting.firing') },
  pending: { state: 'degraded', word: msg('alerting.pending') },
  error: { state: 'warning', word: msg('alerting.error') },
  nodata: { state: 'unknown', word: msg('alerting.noData') },
  normal: { state: 'ok', word: msg('alerting.normal') },
  paused: { state: 'unknown', word: msg('alerting.paused') },
  unknown: { state: 'unknown', word: msg('alerting.notYet') },
  recording: { state: 'info', word: msg('alerting.recording') },
}
const HEALTH: Words = {
  ok: { state: 'ok', word: msg('alerting.healthy') },
  error: { state: 'warning', word: msg('alerting.failing') },
  err: { state: 'warning', word: msg('alerting.failing') },
  nodata: { state: 'unknown', word: msg('alerting.noData') },
  unknown: { state: 'unknown', word: msg('alerting.notYet') },
}
const INSTANCES: Words = {
  Alerting: { state: 'down', word: msg('alerting.firing') },
  Recovering: { state: 'down', word: msg('alerting.recovering') },
  Pending: { state: 'degraded', word: msg('alerting.pending') },
  NoData: { state: 'unknown', word: msg('alerting.noData') },
  Error: { state: 'warning', word: msg('alerting.error') },
  Normal: { state: 'ok', word: msg('alerting.normal') },
}
const KINDS: Words = {
  firing: { state: 'down', word: msg('alerting.firing') },
  resolved: { state: 'ok', word: msg('alerting.resolved') },
  repeat: { state: 'down', word: msg('alerting.repeat') },
  test: { state: 'info', word: msg('alerting.test') },
}
const RESULTS: Words = {
  queued: { state: 'degraded', word: msg('alerting.waiting') },
  claimed: { state: 'degraded', word: msg('alerting.waiting') },
  sending: { state: 'degraded', word: msg('alerting.sending') },
  sent: { state: 'ok', word: msg('alerting.sent') },
  unknown: { state: 'warning', word: msg('alerting.unsure') },
  dead: { state: 'down', word: msg('alerting.notDelivered') },
  withheld: { state: 'info', word: msg('alerting.withheld') },
  superseded: { state: 'unknown', word: msg('alerting.replaced') },
}
const OUTCOMES: Words = {
  delivered: { state: 'ok', word: msg('alerting.delivered') },
  failed: { state: 'warning', word: msg('alerting.tryFailed') },
  rejected: { state: 'down', word: msg('alerting.rejected') },
  unsure: { state: 'warning', word: msg('alerting.noAnswer') },
  lost: { state: 'down', word: msg('alerting.nodeLost') },
  abandoned: { state: 'warning', word: msg('alerting.nodeLost') },
  settled: { state: 'info', word: msg('alerting.settled') },
}
const SILENCES: Words = {
  active: { state: 'info', word: msg('alerting.active') },
  pending: { state: 'degraded', word: msg('alerting.begins') },
  expired: { state: 'unknown', word: msg('alerting.ended') },
}

/** The worst first. */
export const RULE_STATES = Object.keys(RULES)
export const ruleState = (state: string): Shown => shown(RULES, state)
export const ruleHealth = (rule: Pick<AlertRule, 'health'>): Shown => shown(HEALTH, rule.health)
/** `Normal (MissingSeries)` is the state and its reason. */
export function instanceState(state: string): Shown & { reason: string } {
  const [, name = state, reason = ''] = /^(\w+)(?: \((.*)\))?$/.exec(state) ?? []
  return { ...shown(INSTANCES, name), reason }
}
export const messageKind = (message: Pick<Message, 'kind'>): Shown => shown(KINDS, message.kind)
export function messageResult(message: Pick<Message, 'state'> & Partial<Message>): Shown {
  if (message.problem === 'overdue') return { state: 'warning', word: t('alerting.overdue') }
  if (message.dismissedBy && message.state === 'dead') return { state: 'info', word: t('alerting.dismissed') }
  if (message.state === 'sent' && message.repeatPossible) return { state: 'warning', word: t('alerting.maybeTwice') }
  return shown(RESULTS, message.state)
}
export const attemptOutcome = (attempt: Pick<Attempt, 'outcome'>): Shown =>
  attempt.outcome ? shown(OUTCOMES, attempt.outcome) : { state: 'degraded', word: t('alerting.sending') }
export const silenceState = (silence: Pick<Silence, 'status'>): Shown => shown(SILENCES, silence.status.state)

export const hasFailed = (message: Pick<Message, 'state'>): boolean => message.state === 'dead' || message.state === 'unknown'

const rounded = (text: string): string => (Number.isFinite(Number(text)) ? String(Number(Number(text).toPrecision(6))) : text)

/** `1e+00`, `A: 1e+00, B: …` and `[ var='A' labels={…} value=1 ], …` as a person writes them. */
export function valueText(value: string): string {
  const named = [...value.matchAll(value.startsWith('[') ? /var='(.*?)'.*? value=(\S+) \]/gs : /([^\s,]+): ([^,]+)/g)]
  return named.map(([, name, number = '']) => `${name}\u202f=\u202f${rounded(number)}`).join(', ') || (value ? rounded(value) : '–')
}

/** The measured values of an alert: one number if its steps agree, else each with its name. */
export function measuredText(measured: Record<string, string>): string {
  const numbers = [...new Set(Object.values(measured).map(rounded))]
  if (numbers.length <= 1) return numbers[0] ?? '–'
  return Object.entries(measured)
    .map(([name, number]) => `${name}\u202f=\u202f${rounded(number)}`)
    .join(', ')
}
