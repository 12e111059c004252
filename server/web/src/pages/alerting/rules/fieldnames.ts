// Converts paths in a rule diff, such as `data[2].model.conditions[0].evaluator.params[0]`, to the labels of the rule form.
import { msg, t, type PlainId } from '../../../ui/i18n'

type Names = [pattern: RegExp, name: PlainId][]

const RULE_FIELDS: Names = [
  [/^title$/, msg('alerting.name')],
  [/^folderUID$/, msg('alerting.folder')],
  [/^ruleGroup$/, msg('alerting.group')],
  [/^interval(Seconds)?$/, msg('alerting.evaluatedEvery')],
  [/^condition$/, msg('alerting.condition')],
  [/^for$/, msg('alerting.firesAfter')],
  [/^keep_firing_for$/, msg('alerting.keepsFiring')],
  [/^missing_series_evals_to_resolve$/, msg('alerting.missingSeries')],
  [/^noDataState$/, msg('alerting.onNoData')],
  [/^execErrState$/, msg('alerting.onError')],
  [/^isPaused$/, msg('alerting.paused')],
  [/^labels$/, msg('alerting.labels')],
  [/^annotations$/, msg('alerting.annotations')],
  [/^annotations\.summary$/, msg('alerting.summary')],
  [/^annotations\.description$/, msg('alerting.description')],
  [/^annotations\.runbook_url$/, msg('alerting.runbook')],
  [/^annotations\.__dashboard(Uid|Variables)__$/, msg('alerting.dashboard')],
  [/^annotations\.__panelId__$/, msg('alerting.panel')],
  [/^notification_.*group_by/, msg('alerting.groupBy')],
  [/^notification_.*group_wait$/, msg('alerting.groupWait')],
  [/^notification_.*group_interval$/, msg('alerting.groupInterval')],
  [/^notification_.*repeat_interval$/, msg('alerting.repeatInterval')],
  [/^notification_.*mute_time_intervals/, msg('alerting.mutedDuring')],
  [/^notification_.*active_time_intervals/, msg('alerting.activeDuring')],
  [/^notification_settings\.policy$/, msg('alerting.policyTree')],
  [/^notification_/, msg('alerting.contactPoint')],
  [/^record\.target_datasource_uid$/, msg('alerting.writtenTo')],
  [/^record\.from$/, msg('alerting.recorded')],
  [/^record/, msg('alerting.metric')],
  [/^data$/, msg('alerting.queryAndCondition')],
]
const STEP_FIELDS: Names = [
  [/unloadEvaluator\.type$/, msg('alerting.recoversWhen')],
  [/unloadEvaluator/, msg('alerting.recoveryValue')],
  [/evaluator\.type$/, msg('alerting.firesWhen')],
  [/evaluator\.params\[1\]$/, msg('alerting.upperEnd')],
  [/evaluator/, msg('alerting.threshold')],
  [/reducer/, msg('alerting.take')],
  [/^model\.(expr|query|rawSql|target)$/, msg('alerting.queryText')],
  [/^model\.expression$/, msg('alerting.input')],
  [/^model\.settings/, msg('alerting.gaps')],
  [/^model\.(instant|range)$|queryType$/, msg('alerting.asksFor')],
  [/^model\.type$/, msg('alerting.type')],
  [/^model\.conditions/, msg('alerting.condition')],
  [/^datasourceUid$|^model\.datasource/, msg('explore.source')],
  [/^relativeTimeRange/, msg('alerting.lookBack')],
  [/^refId$|^model\.refId$/, msg('alerting.name')],
]

function nameIn(names: Names, path: string): string | undefined {
  const name = names.find(([pattern]) => pattern.test(path))?.[1]
  return name && t(name)
}

/** `refIds` are the names of the rule's queries and expressions. A field that the form lacks keeps its JSON name. */
export function fieldName(path: string, refIds: string[]): string {
  const [, index, inner = ''] = /^data\[(\d+)\]\.?(.*)$/s.exec(path) ?? []
  if (index) {
    const step = refIds[Number(index)] ?? String(Number(index) + 1)
    return inner ? `${step}: ${nameIn(STEP_FIELDS, inner) ?? inner.replace(/^model\./, '')}` : t('alerting.queryNamed', step)
  }
  const [, kind, key = ''] = /^(labels|annotations)\.(.*)$/s.exec(path) ?? []
  return nameIn(RULE_FIELDS, path) ?? (kind ? `${kind === 'labels' ? t('alerting.label') : t('alerting.annotation')} ${key}` : path)
}
