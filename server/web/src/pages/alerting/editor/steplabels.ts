// Display names of expressions and their settings.
import type { Evaluator, Step } from '../../../api/alertrules'
import { msg, t, type PlainId } from '../../../ui/i18n'
import { expressionOf, inputOf, thresholdsOf } from './steps'

type LabelIds = Record<string, PlainId>

export const EXPRESSION_KINDS: LabelIds = {
  reduce: msg('alerting.reduce'),
  math: msg('alerting.math'),
  threshold: msg('alerting.threshold'),
  resample: msg('alerting.resample'),
  classic_conditions: msg('alerting.classic'),
}
const COMMON_REDUCERS: LabelIds = {
  last: msg('alerting.last'),
  min: msg('alerting.min'),
  max: msg('alerting.max'),
  sum: msg('alerting.sum'),
}
export const DOWNSAMPLERS: LabelIds = { ...COMMON_REDUCERS, mean: msg('alerting.mean') }
export const REDUCERS: LabelIds = { ...DOWNSAMPLERS, median: msg('alerting.median'), count: msg('alerting.count') }
export const CLASSIC_REDUCERS: LabelIds = {
  ...COMMON_REDUCERS,
  avg: msg('alerting.mean'),
  median: msg('alerting.median'),
  count: msg('alerting.count'),
  count_non_null: msg('alerting.countValues'),
  diff: msg('alerting.diff'),
  diff_abs: msg('alerting.diffAbs'),
  percent_diff: msg('alerting.percentDiff'),
  percent_diff_abs: msg('alerting.percentDiffAbs'),
}
export const UPSAMPLERS: LabelIds = { fillna: msg('alerting.leaveEmpty'), pad: msg('alerting.pad'), backfilling: msg('alerting.backfill') }
export const GAP_MODES: LabelIds = { '': msg('alerting.strict'), dropNN: msg('alerting.dropGaps'), replaceNN: msg('alerting.replaceGaps') }
export const COMPARISONS: LabelIds = {
  gt: msg('alerting.above'),
  lt: msg('alerting.below'),
  within_range: msg('alerting.inRange'),
  outside_range: msg('alerting.outOfRange'),
  gte: msg('alerting.atLeast'),
  lte: msg('alerting.atMost'),
  eq: msg('alerting.equals'),
  ne: msg('alerting.differs'),
  within_range_included: msg('alerting.inRangeOrOn'),
  outside_range_included: msg('alerting.outOfRangeOrOn'),
}
export const CLASSIC_COMPARISONS: LabelIds = { ...COMPARISONS, no_value: msg('alerting.noValue') }
export const JOINS: LabelIds = { and: msg('alerting.and'), or: msg('alerting.or'), 'logic-or': msg('alerting.logicOr') }

export const labelFor = (words: LabelIds, name = ''): string => (Object.hasOwn(words, name) && words[name] ? t(words[name]) : name)
const comparisonText = (what: string, evaluator: Evaluator): string =>
  `${what} ${labelFor(CLASSIC_COMPARISONS, evaluator.type)} ${thresholdsOf(evaluator).join(' … ')}`

/** A one-line summary of an expression. */
export function expressionText(step: Step): string {
  const model = expressionOf(step)
  const [input, conditions] = [inputOf(model), model?.conditions ?? []]
  switch (model?.type) {
    case 'math':
      return model.expression ?? ''
    case 'reduce':
      return t('alerting.reduced', labelFor(REDUCERS, model.reducer), input)
    case 'resample':
      return t('alerting.resampled', labelFor(REDUCERS, model.downsampler), input, model.window ?? '')
    case 'threshold':
      return conditions
        .map(({ evaluator, unloadEvaluator }) =>
          unloadEvaluator
            ? t('alerting.untilRecovered', comparisonText(input, evaluator), comparisonText(input, unloadEvaluator))
            : comparisonText(input, evaluator),
        )
        .join()
    case 'classic_conditions':
      return conditions
        .flatMap((one) => [
          labelFor(JOINS, one.operator?.type ?? 'and'),
          comparisonText(t('alerting.reduced', labelFor(CLASSIC_REDUCERS, one.reducer?.type), one.query?.params[0] ?? ''), one.evaluator),
        ])
        .slice(1)
        .join(' ')
    default:
      return JSON.stringify(step.model)
  }
}
