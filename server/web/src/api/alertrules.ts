// Alert rules: listing, editing, versions and recently deleted rules.
import * as Api from '../../generated/decoders'
import { countOrZero, editable, get, labelsDecoder, listIn, listOf, post, remove, textOrEmpty, type LabelSet } from './alertcalls'
import { request, withQuery } from './client'
import { array, boolean, ignored, number, object, optional, record, string, unknown, withDefault, type Decoded, refined } from './decode'

const evaluatorDecoder = editable({ type: string, params: listOf(number) }, {})
const kindDecoder = editable({ type: textOrEmpty }, {})
const conditionDecoder = editable(
  { evaluator: evaluatorDecoder },
  { unloadEvaluator: evaluatorDecoder, operator: kindDecoder, reducer: kindDecoder, query: editable({ params: listOf(string) }, {}) },
)
export const expressionDecoder = editable(
  { type: string },
  {
    expression: string,
    reducer: string,
    settings: editable({}, { mode: string, replaceWithValue: number }),
    window: string,
    downsampler: string,
    upsampler: string,
    conditions: array(conditionDecoder),
  },
)
const stepDecoder = editable(
  { refId: string, datasourceUid: string, model: record(unknown) },
  { queryType: string, relativeTimeRange: object({ from: countOrZero, to: countOrZero }) },
)
export const GROUPING = {
  group_by: array(string),
  group_wait: string,
  group_interval: string,
  repeat_interval: string,
  mute_time_intervals: array(string),
  active_time_intervals: array(string),
}
export const ruleDecoder = editable(
  {
    title: textOrEmpty,
    folderUID: textOrEmpty,
    ruleGroup: textOrEmpty,
    condition: textOrEmpty,
    data: array(stepDecoder),
    for: withDefault(string, '0s'),
    noDataState: withDefault(string, 'NoData'),
    execErrState: withDefault(string, 'Error'),
    labels: labelsDecoder,
    annotations: labelsDecoder,
  },
  {
    uid: string,
    provenance: string,
    isPaused: boolean,
    alert_name: string,
    keep_firing_for: string,
    missing_series_evals_to_resolve: number,
    notification_settings: editable({}, { ...GROUPING, receiver: string, policy: string }),
    notification_routes: array(editable({ receiver: string }, GROUPING)),
    record: editable({ metric: string, from: string }, { target_datasource_uid: string }),
  },
)
const storedDecoder = refined(Api.RuleForm, { rule: ruleDecoder })
const versionDecoder = refined(Api.RuleVersion, { rule: optional(object({ data: listOf(object({ refId: textOrEmpty })) })) })

export type Evaluator = Decoded<typeof evaluatorDecoder>
export type Condition = Decoded<typeof conditionDecoder>
export type Expression = Decoded<typeof expressionDecoder>
/** A query or an expression of a rule. */
export type Step = Decoded<typeof stepDecoder>
export type Rule = Decoded<typeof ruleDecoder>
export type Grouping = Omit<NonNullable<Rule['notification_settings']>, 'receiver' | 'policy'>
export type StoredRule = Decoded<typeof storedDecoder>
/** `ownInterval` is the interval that the rule had before it took that of another group. */
export type RuleDraft = Pick<StoredRule, 'rule' | 'intervalSeconds' | 'version'> & { isIntervalChosen?: boolean; ownInterval?: number }
export type RuleRow = Api.RuleListEntry
export type RuleRows = Api.RuleListPage
export type Revision = Decoded<typeof versionDecoder>
export type DeletedRule = Api.RuleTrashEntry
export type Preview = Api.RulePreview
export type BulkEdit = {
  uids: string[]
  setLabels?: LabelSet
  removeLabels?: string[]
  datasource?: { from?: string; to: string }
  receiver?: string
  paused?: boolean
  dryRun?: boolean
}

const RULES = 'api/alerting/rules'
const pathOf = (uid: string): string => `${RULES}/${encodeURIComponent(uid)}`
const deletedRulePath = (uid: string): string => `api/alerting/trash/${encodeURIComponent(uid)}`

export const findRules = (filter: Parameters<typeof withQuery>[1], signal?: AbortSignal) =>
  get(withQuery(RULES, filter), Api.RuleListPage, signal)
export const getRule = (uid: string, signal?: AbortSignal) => get(pathOf(uid), storedDecoder, signal)
/** Without an interval, a rule takes that of its group or keeps its own. Only a new rule in a new group has neither. */
async function intervalToSend(uid: string | undefined, draft: RuleDraft): Promise<number | undefined> {
  if (draft.isIntervalChosen) return draft.intervalSeconds
  const group = uid ? undefined : await findRules({ folderUid: draft.rule.folderUID, group: draft.rule.ruleGroup, limit: 1 })
  return group?.ok && group.value.total === 0 ? (draft.ownInterval ?? draft.intervalSeconds) : undefined
}
export async function saveRule(uid: string | undefined, draft: RuleDraft) {
  const body = { rule: draft.rule, intervalSeconds: await intervalToSend(uid, draft), version: draft.version }
  return request(uid ? pathOf(uid) : RULES, storedDecoder, { method: uid ? 'PUT' : 'POST', body })
}
/** Gives a new rule `newUid`, so that a second attempt after a lost response replaces the rule instead of creating another. */
export async function createRule(newUid: string, draft: RuleDraft): ReturnType<typeof saveRule> {
  if (draft.rule.uid) return saveRule(undefined, draft)
  const named = { ...draft, rule: { ...draft.rule, uid: newUid }, version: 0 }
  const created = await saveRule(undefined, named)
  return !created.ok && created.error.kind === 'conflict' && (await getRule(newUid)).ok ? saveRule(newUid, named) : created
}
export const deleteRule = (uid: string) => remove(pathOf(uid))
export const previewRule = (rule: Rule, signal: AbortSignal) => post('api/alerting/preview', { rule }, Api.RulePreview, signal)
export const editRules = (edit: BulkEdit, signal?: AbortSignal) => post('api/alerting/bulk-edit', edit, listIn('changed', string), signal)
export const listVersions = (uid: string, signal: AbortSignal) => get(`${pathOf(uid)}/versions`, listIn('versions', versionDecoder), signal)
export const restoreVersion = (uid: string, choices: { version: number; withPlace: boolean; receiver: string | undefined }) =>
  post(`${pathOf(uid)}/restore`, choices, ignored)
export const listDeletedRules = (signal: AbortSignal) => get('api/alerting/trash', listIn('rules', Api.RuleTrashEntry), signal)
export const restoreRule = (uid: string, choices: { title: string; folderUid: string; group: string; receiver: string | undefined }) =>
  post(`${deletedRulePath(uid)}/restore`, choices, ignored)
export const purgeRule = (uid: string) => remove(deletedRulePath(uid))
