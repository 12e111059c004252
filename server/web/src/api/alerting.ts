// Alert rules and their state, silences, and sent notifications. Unless noted, times are epoch ms by the database clock.
import * as Api from '../../generated/decoders'
import { flagOrFalse, get, listOf, textOrEmpty } from './alertcalls'
import { request, withQuery } from './client'
import { array, boolean, ignored, number, object, oneOf, optional, record, string, withDefault, type Decoded } from './decode'
import type { Result } from './result'

const labels = withDefault(record(string), {})
const alertDecoder = object({
  labels,
  annotations: labels,
  state: string,
  activeAt: withDefault(string, ''),
  value: withDefault(string, ''),
  measured: labels,
})
const ruleDecoder = object({
  uid: string,
  name: string,
  state: oneOf('firing', 'pending', 'inactive'),
  health: withDefault(string, 'unknown'),
  late: withDefault(boolean, false),
  lastError: withDefault(string, ''),
  lastEvaluation: withDefault(string, ''),
  isPaused: withDefault(boolean, false),
  duration: withDefault(number, 0),
  labels,
  annotations: labels,
  alerts: withDefault(array(alertDecoder), []),
  totals: withDefault(record(number), {}),
})
const groupDecoder = object({
  name: string,
  file: withDefault(string, ''),
  folderUid: withDefault(string, ''),
  interval: withDefault(number, 0),
  rules: array(ruleDecoder),
})
const rulesDecoder = object({ data: object({ groups: array(groupDecoder) }) })

export type Alert = Decoded<typeof alertDecoder>
/** When the alert entered its state. Returns 0 for a normal alert, where the server reports the last evaluation time instead. */
export const stateSince = ({ state, activeAt }: Pick<Alert, 'state' | 'activeAt'>): number =>
  state.startsWith('Normal') ? 0 : Date.parse(activeAt) || 0
/** A rule with its folder and group. */
export type AlertRule = Decoded<typeof ruleDecoder> & { folder: string; folderUid: string; group: string; interval: number }

/** The maximum number of instances per rule in a response. `totals` counts all instances. */
export const MAX_ALERTS = 200

export async function listRules(filter: Parameters<typeof withQuery>[1], signal: AbortSignal): Promise<Result<AlertRule[]>> {
  const response = await request(withQuery('api/prometheus/grafana/api/v1/rules', { limit_alerts: MAX_ALERTS, ...filter }), rulesDecoder, {
    signal,
    patient: false,
  })
  if (!response.ok) return response
  return {
    ok: true,
    value: response.value.data.groups.flatMap((group) =>
      group.rules.map((rule) => ({ ...rule, folder: group.file, folderUid: group.folderUid, group: group.name, interval: group.interval })),
    ),
  }
}

const matcherDecoder = object({ name: string, value: string, isRegex: withDefault(boolean, false), isEqual: withDefault(boolean, true) })
const silenceDecoder = object({
  id: string,
  status: object({ state: oneOf('active', 'pending', 'expired') }),
  matchers: array(matcherDecoder),
  startsAt: string,
  endsAt: string,
  createdBy: withDefault(string, ''),
  comment: withDefault(string, ''),
  acknowledgement: flagOrFalse,
  error: textOrEmpty,
  warnings: listOf(string),
  metadata: optional(object({ rule_uid: string, rule_title: string })),
  accessControl: optional(object({ write: boolean })),
})
const activeDecoder = object({
  ruleUid: textOrEmpty,
  fingerprint: textOrEmpty,
  labels,
  annotations: labels,
  measured: labels,
  startsAt: textOrEmpty,
  receivers: listOf(object({ name: string })),
  status: object({ silencedBy: listOf(string), inhibitedBy: listOf(string) }),
  acknowledged: flagOrFalse,
  acknowledgedBy: textOrEmpty,
  muted: flagOrFalse,
  canSilence: flagOrFalse,
})
export type ActiveAlert = Decoded<typeof activeDecoder>
export type Matcher = Decoded<typeof matcherDecoder>
export type Silence = Decoded<typeof silenceDecoder>
/** Times are ISO 8601 strings. With an `id`, the draft updates that silence. */
export type SilenceDraft = { id?: string; matchers: Matcher[]; startsAt: string; endsAt: string; createdBy: string; comment: string }

const firingGroupDecoder = object({
  labels,
  receiver: object({ name: string }),
  alerts: array(activeDecoder),
  valueStrings: listOf(string),
})
export type FiringGroup = Decoded<typeof firingGroupDecoder>

export const BUILT_IN_ALERTMANAGER = 'grafana'
/** Here and below, `alertmanager` is the uid of a data source. */
const apiOf = (alertmanager = BUILT_IN_ALERTMANAGER): string => `api/alertmanager/${encodeURIComponent(alertmanager)}/api/v2`
export const listFiringGroups = (signal: AbortSignal, alertmanager: string, values?: true): Promise<Result<FiringGroup[]>> =>
  get(withQuery(`${apiOf(alertmanager)}/alerts/groups`, { values }), array(firingGroupDecoder), signal)
export const listSilences = (signal: AbortSignal, alertmanager?: string): Promise<Result<Silence[]>> =>
  request(`${apiOf(alertmanager)}/silences?ruleMetadata=true&accesscontrol=true`, array(silenceDecoder), { signal, patient: false })
/** Lists the firing alerts that match `filter`, including alerts received from external sources. */
export const listFiring = (signal: AbortSignal, filter: string[] = [], alertmanager?: string) =>
  get(withQuery(`${apiOf(alertmanager)}/alerts`, { filter, details: true }), array(activeDecoder), signal)
/** Several rules can have an alert with the same fingerprint. */
export const findFiring = (fingerprint: string, signal: AbortSignal) =>
  get(withQuery(`${apiOf()}/alerts`, { fingerprint, details: true }), array(activeDecoder), signal)
export const saveSilence = (draft: SilenceDraft, alertmanager?: string): Promise<Result<{ silenceID: string }>> =>
  request(`${apiOf(alertmanager)}/silences`, object({ silenceID: string }), { method: 'POST', body: draft })
export const getSilence = (id: string, alertmanager?: string): Promise<Result<Silence>> =>
  request(`${apiOf(alertmanager)}/silence/${encodeURIComponent(id)}`, silenceDecoder)
export const expireSilence = (id: string, alertmanager?: string): Promise<Result<null>> =>
  request(`${apiOf(alertmanager)}/silence/${encodeURIComponent(id)}`, ignored, { method: 'DELETE' })

export type LoggedNotification = Api.NotificationEntry
export type NotificationPage = Api.NotificationList
export type Attempt = Api.NotificationAttempt
export type NotificationDetail = Api.NotificationDetails
export type AlertGroup = Api.NotificationGroup

const NOTIFICATIONS = 'api/alerting/notifications'
/** Newest first. `cursor` is the `next` value of the previous page. */
export const listNotifications = (filter: Parameters<typeof withQuery>[1], signal?: AbortSignal): Promise<Result<NotificationPage>> =>
  request(withQuery(NOTIFICATIONS, filter), Api.NotificationList, { ...(signal ? { signal } : {}), patient: false })
export const getNotification = (nkey: string, signal: AbortSignal): Promise<Result<NotificationDetail>> =>
  request(`${NOTIFICATIONS}/${encodeURIComponent(nkey)}`, Api.NotificationDetails, { signal, patient: false })
/** For a notification whose delivery status is unknown. */
export const markDelivered = (nkey: string): Promise<Result<null>> =>
  request(`${NOTIFICATIONS}/${encodeURIComponent(nkey)}/resolve`, ignored, { method: 'POST', body: { as: 'sent' } })
export const retryNotification = (nkey: string): Promise<Result<null>> =>
  request(`${NOTIFICATIONS}/${encodeURIComponent(nkey)}/retry`, ignored, { method: 'POST' })
export const dismissNotification = (nkey: string): Promise<Result<null>> =>
  request(`${NOTIFICATIONS}/${encodeURIComponent(nkey)}/dismiss`, ignored, { method: 'POST' })

export async function listAlertGroups(signal: AbortSignal): Promise<Result<AlertGroup[]>> {
  const response = await request('api/alerting/groups', Api.NotificationGroupList, { signal, patient: false })
  return response.ok ? { ok: true, value: response.value.groups } : response
}
