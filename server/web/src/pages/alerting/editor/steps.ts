// The queries and expressions of a rule, and their dependencies.
import { expressionDecoder, type Condition, type Evaluator, type Expression, type Rule, type Step } from '../../../api/alertrules'
import { COUNT_OVER_TIME, languageName } from '../../../queries/sourcetypes'

const EXPRESSIONS = '__expr__'
const DEFAULT_TIME_RANGE = { from: 600, to: 0 }

export const isExpression = (step: Step): boolean => step.datasourceUid === EXPRESSIONS || step.datasourceUid === '-100'
const writtenIn = (model: Step['model']): unknown => model['rawSql'] ?? model['expr'] ?? model['query'] ?? model['target']
export const queryText = ({ model }: Step): string =>
  String(writtenIn(model) ?? ['measurement', 'scenarioId', 'metricName', 'url', 'urlPath'].map((name) => model[name]).find(Boolean) ?? '')
export const isQueryEmpty = ({ model }: Step): boolean =>
  !model['measurement'] && !model['scenarioId'] && !model['metrics'] && String(writtenIn(model)).trim() === ''
export const isInstant = ({ model, queryType }: Step): boolean =>
  (model['instant'] === true && model['range'] !== true) || (model['queryType'] ?? queryType) === 'instant'

export function withInstant(step: Step, instant: boolean): Step {
  const kind = step.model['queryType'] || step.queryType ? { queryType: instant ? 'instant' : 'range' } : {}
  return { ...step, ...kind, model: { ...step.model, ...kind, instant, range: !instant } }
}

/** Returns undefined for a query, and for an expression type that the form does not support. */
export function expressionOf(step: Step | undefined): Expression | undefined {
  const read = step && isExpression(step) ? expressionDecoder(step.model, '') : undefined
  return read?.ok ? read.value : undefined
}

export const inputOf = (expression: Expression | undefined): string => expression?.expression?.replace(/^\$\{?|\}$/g, '') ?? ''
export const resultOf = (rule: Rule): string => rule.record?.from ?? rule.condition
export const withResult = (rule: Rule, refId: string): Rule => ({
  ...rule,
  condition: refId,
  record: rule.record && { ...rule.record, from: refId },
})

export function nextRefId(steps: { refId: string }[]): string {
  for (let index = 0; ; index += 1) {
    const refId = String.fromCharCode(65 + (index % 26)) + (Math.floor(index / 26) || '')
    if (!steps.some((step) => step.refId === refId)) return refId
  }
}

const NEW_MODELS = {
  influx: { query: '', rawQuery: true },
  test: { scenarioId: 'random_walk' },
  expr: { expr: '', instant: true, range: false },
  sql: { rawSql: '', format: 'time_series', intervalMs: 60_000 },
  graphite: { target: '' },
  chsql: { rawSql: '', format: 0, intervalMs: 60_000 },
  logsql: { expr: '', queryType: 'stats' },
  httprows: { type: 'json', source: 'url', parser: 'backend', url: '' },
  httpcolumns: { fields: [{ jsonPath: '' }] },
  traceql: { queryType: 'traceql', query: '' },
  awsmetrics: { metricEditorMode: 0, region: 'default', statistic: 'Average' },
  staticframe: { frame: { fields: [{ name: 'Value', type: 'number', values: [1] }] } },
  matchers: {},
  spansearch: {},
  lucene: { ...COUNT_OVER_TIME, intervalMs: 60_000 },
}

export function languageOf(type: string): keyof typeof NEW_MODELS {
  const name = languageName(type)
  return !name || name === 'promql' || name === 'logql' || name === 'expression' ? 'expr' : name
}

export function newQuery(refId: string, datasourceUid: string, type: string): Step {
  return { refId, datasourceUid, relativeTimeRange: DEFAULT_TIME_RANGE, model: NEW_MODELS[languageOf(type)] }
}

export const classicCondition = (input: string): Condition => ({
  operator: { type: 'and' },
  reducer: { type: 'last' },
  query: { params: [input] },
  evaluator: { type: 'gt', params: [0] },
})

export function newExpression(refId: string, type: string, expression: string): Step {
  const models: Record<string, object> = {
    reduce: { expression, reducer: 'last', settings: { mode: 'dropNN' } },
    math: { expression: `$${expression}` },
    threshold: { expression, conditions: [{ evaluator: { type: 'gt', params: [0] } }] },
    resample: { expression, window: '1m', downsampler: 'mean', upsampler: 'fillna' },
    classic_conditions: { conditions: [classicCondition(expression)] },
  }
  return { refId, datasourceUid: EXPRESSIONS, model: { type, ...models[type] } }
}

/** Creates a rule that fires when the last value of the first step is above 0. */
export function newThresholdRule(steps: Step[]): Rule {
  const reduce = newExpression(nextRefId(steps), 'reduce', steps[0]?.refId ?? '')
  const threshold = newExpression(nextRefId([...steps, reduce]), 'threshold', reduce.refId)
  return {
    title: '',
    folderUID: '',
    ruleGroup: 'default',
    data: [...steps, reduce, threshold],
    condition: threshold.refId,
    for: '1m',
    noDataState: 'NoData',
    execErrState: 'Error',
    labels: {},
    annotations: {},
  }
}

/** Whether the rule is an instant query, followed in an alerting rule by the two fixed expressions that make each series an alert. */
export function isPrometheusRule(rule: Rule): boolean {
  const [query, math, threshold, ...more] = rule.data
  if (query?.refId !== 'query' || !isInstant(query) || more.length > 0) return false
  if (rule.record) return !math
  const evaluator = expressionOf(threshold)?.conditions?.[0]?.evaluator
  return (
    expressionOf(math)?.expression === 'is_number($query) || is_nan($query) || is_inf($query)' &&
    inputOf(expressionOf(threshold)) === 'prometheus_math' &&
    rule.condition === threshold?.refId &&
    evaluator?.type === 'gt' &&
    evaluator.params[0] === 0
  )
}

/** Whether the simple form can show everything that the rule computes. */
export const fitsSimpleForm = (rule: Rule): boolean => isPrometheusRule(rule) || isThresholdRule(rule)

/** One query, a reduce expression and a threshold. */
function isThresholdRule(rule: Rule): boolean {
  const [query, second, third, ...more] = rule.data
  if (!query || isExpression(query) || more.length > 0) return false
  const [reduce, threshold] = [expressionOf(second), expressionOf(third)]
  if (reduce?.type !== 'reduce' || inputOf(reduce) !== query.refId) return false
  if (rule.record) return !third && resultOf(rule) === second?.refId
  return threshold?.type === 'threshold' && inputOf(threshold) === second?.refId && rule.condition === third?.refId
}

/** A recording rule records the value that an alert rule would compare. */
export function withRecording(rule: Rule, records: boolean): Rule {
  if (records === Boolean(rule.record)) return rule
  const isShort = isThresholdRule(rule)
  if (records) {
    const data = isShort || isPrometheusRule(rule) ? rule.data.slice(0, isShort ? 2 : 1) : rule.data
    const from = (fitsSimpleForm(rule) && data.at(-1)?.refId) || rule.condition
    return {
      ...rule,
      data,
      condition: from,
      for: '0s',
      keep_firing_for: undefined,
      notification_settings: undefined,
      record: { metric: '', from },
    }
  }
  const threshold = newExpression(nextRefId(rule.data), 'threshold', resultOf(rule))
  return {
    ...rule,
    record: undefined,
    condition: resultOf(rule),
    ...(isShort && { data: [...rule.data, threshold], condition: threshold.refId }),
  }
}

export const thresholdsOf = ({ type, params }: Evaluator): number[] =>
  type === 'no_value' ? [] : type.includes('range') ? [params[0] ?? 0, params[1] ?? 0] : [params[0] ?? 0]

const SCALE_PRESERVING = new Set(['last', 'mean', 'avg', 'min', 'max', 'median'])

/** The conditions that compare a query's values directly, and can therefore be drawn on its chart. */
export function conditionsOn(rule: Rule, refId: string): Condition[] {
  const expressions = rule.data.map((step) => ({ step, model: expressionOf(step) }))
  const alike = new Set([refId])
  for (const name of alike)
    for (const { step, model } of expressions)
      if (inputOf(model) === name && SCALE_PRESERVING.has((model?.type === 'reduce' ? model.reducer : model?.downsampler) ?? ''))
        alike.add(step.refId)
  return expressions.flatMap(({ model }) =>
    (model?.conditions ?? []).filter((one) =>
      model?.type === 'classic_conditions'
        ? alike.has(one.query?.params[0] ?? '') && SCALE_PRESERVING.has(one.reducer?.type ?? '')
        : model?.type === 'threshold' && alike.has(inputOf(model)),
    ),
  )
}

/** A rule migrated from a legacy panel alert has one route per notification channel. */
export const ownRoutes = (rule: Rule): NonNullable<Rule['notification_routes']> =>
  [rule.notification_settings ?? [], rule.notification_routes ?? []]
    .flat()
    .filter((one): one is typeof one & { receiver: string } => one.receiver !== undefined)

/** A resample expression has its own time range, which is kept equal to that of its input query. */
export function withResampledRanges(steps: Step[]): Step[] {
  const queries = steps.filter((step) => !isExpression(step))
  return steps.map((step) => {
    const model = expressionOf(step)
    const query = queries.find((one) => one.refId === inputOf(model)) ?? queries[0]
    return model?.type === 'resample' ? { ...step, relativeTimeRange: query?.relativeTimeRange } : step
  })
}

export const isThresholdUnset = (evaluator: Evaluator): boolean => thresholdsOf(evaluator).length > 0 && evaluator.params.length === 0
export const lacksThreshold = (step: Step): boolean =>
  expressionOf(step)?.type === 'threshold' && Boolean(expressionOf(step)?.conditions?.some(({ evaluator }) => isThresholdUnset(evaluator)))

/** Whether the rule's alerts lack `grafana_folder` and `__name__`, as in Prometheus. The setting is stored in the model of a step. */
export const hasPrometheusLabels = (rule: Rule): boolean => rule.data.some((step) => step.model['prometheusLabels'] === true)

export function withPrometheusLabels(rule: Rule, isOn: boolean): Pick<Rule, 'data'> {
  const data = rule.data.map((step, index) => {
    const { prometheusLabels: _, ...model } = step.model
    return { ...step, model: isOn && index === rule.data.length - 1 ? { ...model, prometheusLabels: true } : model }
  })
  return { data }
}
