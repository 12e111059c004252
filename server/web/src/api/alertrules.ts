// Alert rules: listing, editing, versions and recently deleted rules.
import type { RuleTrashEntry, RuleForm, RuleListEntry, RuleListPage, RulePreview, RuleVersion } from '../../generated/api'
import {
  countOrZero,
  editable,
  flagOrFalse,
  get,
  labelsDecoder,
  listIn,
  listOf,
  post,
  remove,
  textOrEmpty,
  type LabelSet,
} from './alertcalls'
import { request, withQuery } from './client'
import { array, boolean, ignored, number, object, optional, record, string, unknown, withDefault, type Decoded, type Reads } from './decode'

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
const unknownMetrics = listOf(object({ notice: string }))
const storedDecoder = object({
  rule: ruleDecoder,
  intervalSeconds: number,
  version: number,
  canEdit: flagOrFalse,
  unknownMetrics,
} satisfies Reads<RuleForm>)
const rowDecoder = object({
  uid: string,
  title: string,
  folderUid: textOrEmpty,
  folderTitle: textOrEmpty,
  group: textOrEmpty,
  intervalSeconds: countOrZero,
  state: string,
  lastError: textOrEmpty,
  labels: labelsDecoder,
  firing: countOrZero,
  pending: countOrZero,
  provenance: textOrEmpty,
  panelId: optional(number),
  receivers: listOf(string),
  notEvaluated: flagOrFalse,
  unknownMetrics,
} satisfies Reads<RuleListEntry>)
const rowsDecoder = object({
  total: number,
  totals: withDefault(record(number), {}),
  rules: listOf(rowDecoder),
  withUnknownMetrics: countOrZero,
} satisfies Reads<RuleListPage>)
const versionDecoder = object({
  version: number,
  updatedAt: number,
  updatedBy: textOrEmpty,
  rule: optional(object({ data: listOf(object({ refId: textOrEmpty })) })),
  changes: listOf(object({ path: string, before: unknown, after: unknown })),
} satisfies Reads<RuleVersion>)
const deletedRuleDecoder = object({
  uid: string,
  title: string,
  folderTitle: textOrEmpty,
  group: textOrEmpty,
  deletedAt: number,
  deletedBy: textOrEmpty,
} satisfies Reads<RuleTrashEntry>)
const previewDecoder = object({
  error: textOrEmpty,
  instances: listOf(object({ labels: labelsDecoder, annotations: labelsDecoder, state: string, value: textOrEmpty })),
  warning: textOrEmpty,
  steps: listOf(
    object({ refId: string, total: number, error: textOrEmpty, values: listOf(object({ labels: labelsDecoder, value: string })) }),
  ),
} satisfies Reads<RulePreview>)

export type Evaluator = Decoded<typeof evaluatorDecoder>
export type Condition = Decoded<typeof conditionDecoder>
export type Expression = Decoded<typeof expressionDecoder>
/** A query or an expression of a rule. */
export type Step = Decoded<typeof stepDecoder>
export type Rule = Decoded<typeof ruleDecoder>
export type Grouping = Omit<NonNullable<Rule['notification_settings']>, 'receiver' | 'policy'>
export type StoredRule = Decoded<typeof storedDecoder>
export type RuleDraft = Omit<StoredRule, 'canEdit' | 'unknownMetrics'> & { isIntervalChosen?: boolean }
export type RuleRow = Decoded<typeof rowDecoder>
export type RuleRows = Decoded<typeof rowsDecoder>
export type Revision = Decoded<typeof versionDecoder>
export type DeletedRule = Decoded<typeof deletedRuleDecoder>
export type Preview = Decoded<typeof previewDecoder>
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
const deletedRulePath = (uid: string): string => `api/alerting/bin/${encodeURIComponent(uid)}`

export const findRules = (filter: Parameters<typeof withQuery>[1], signal?: AbortSignal) =>
  get(withQuery(RULES, filter), rowsDecoder, signal)
export const getRule = (uid: string, signal?: AbortSignal) => get(pathOf(uid), storedDecoder, signal)
export const saveRule = (uid: string | undefined, { rule, intervalSeconds, version }: RuleDraft) =>
  request(uid ? pathOf(uid) : RULES, storedDecoder, { method: uid ? 'PUT' : 'POST', body: { rule, intervalSeconds, version } })
/** Gives a new rule `newUid`, so that a second attempt after a lost response replaces the rule instead of creating another. */
export async function createRule(newUid: string, draft: RuleDraft): ReturnType<typeof saveRule> {
  if (draft.rule.uid) return saveRule(undefined, draft)
  const named = { ...draft, rule: { ...draft.rule, uid: newUid }, version: 0 }
  const created = await saveRule(undefined, named)
  return !created.ok && created.error.kind === 'conflict' && (await getRule(newUid)).ok ? saveRule(newUid, named) : created
}
export const deleteRule = (uid: string) => remove(pathOf(uid))
export const previewRule = (rule: Rule, signal: AbortSignal) => post('api/alerting/preview', { rule }, previewDecoder, signal)
export const editRules = (edit: BulkEdit, signal?: AbortSignal) => post('api/alerting/bulk-edit', edit, listIn('changed', string), signal)
export const listVersions = (uid: string, signal: AbortSignal) => get(`${pathOf(uid)}/versions`, listIn('versions', versionDecoder), signal)
export const restoreVersion = (uid: string, version: number) => post(`${pathOf(uid)}/restore`, { version }, ignored)
export const listDeletedRules = (signal: AbortSignal) => get('api/alerting/bin', listIn('rules', deletedRuleDecoder), signal)
export const restoreRule = (uid: string, folderUid = '') => post(`${deletedRulePath(uid)}/restore`, folderUid ? { folderUid } : {}, ignored)
export const purgeRule = (uid: string) => remove(deletedRulePath(uid))
