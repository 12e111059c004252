// What expressions and their settings are called.
import type { Evaluator, Step } from '../../../api/alertrules'
import { msg, t, type PlainId } from '../../../ui/i18n'
import { expressionOf, inputOf, limitsOf } from './steps'

type Words = Record<string, PlainId>

export const EXPRESSION_KINDS: Words = {
  reduce: msg('alerting.reduce'),
  math: msg('alerting.math'),
  threshold: msg('alerting.threshold'),
  resample: msg('alerting.resample'),
  classic_conditions: msg('alerting.classic'),
}
const USUAL: Words = { last: msg('alerting.last'), min: msg('alerting.min'), max: msg('alerting.max'), sum: msg('alerting.sum') }
export const DOWNSAMPLERS: Words = { ...USUAL, mean: msg('alerting.mean') }
export const REDUCERS: Words = { ...DOWNSAMPLERS, median: msg('alerting.median'), count: msg('alerting.count') }
export const CLASSIC_REDUCERS: Words = {
  ...USUAL,
  avg: msg('alerting.mean'),
  median: msg('alerting.median'),
  count: msg('alerting.count'),
  count_non_null: msg('alerting.countValues'),
  diff: msg('alerting.diff'),
  diff_abs: msg('alerting.diffAbs'),
  percent_diff: msg('alerting.percentDiff'),
  percent_diff_abs: msg('alerting.percentDiffAbs'),
}
export const UPSAMPLERS: Words = { fillna: msg('alerting.leaveEmpty'), pad: msg('alerting.pad'), backfilling: msg('alerting.backfill') }
export const GAP_MODES: Words = { '': msg('alerting.strict'), dropNN: msg('alerting.dropGaps'), replaceNN: msg('alerting.replaceGaps') }
export const COMPARISONS: Words = {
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
export const CLASSIC_COMPARISONS: Words = { ...COMPARISONS, no_value: msg('alerting.noValue') }
export const JOINS: Words = { and: msg('alerting.and'), or: msg('alerting.or'), 'logic-or': msg('alerting.logicOr') }

export const wordFor = (words: Words, name = ''): string => (Object.hasOwn(words, name) && words[name] ? t(words[name]) : name)
const compared = (what: string, evaluator: Evaluator): string =>
  `${what} ${wordFor(CLASSIC_COMPARISONS, evaluator.type)} ${limitsOf(evaluator).join(' … ')}`

/** An expression in one line. */
export function expressionText(step: Step): string {
  const model = expressionOf(step)
  const [input, conditions] = [inputOf(model), model?.conditions ?? []]
  switch (model?.type) {
    case 'math':
      return model.expression ?? ''
    case 'reduce':
      return t('alerting.reduced', wordFor(REDUCERS, model.reducer), input)
    case 'resample':
      return t('alerting.resampled', wordFor(REDUCERS, model.downsampler), input, model.window ?? '')
    case 'threshold':
      return conditions
        .map(({ evaluator, unloadEvaluator }) =>
          unloadEvaluator
            ? t('alerting.untilRecovered', compared(input, evaluator), compared(input, unloadEvaluator))
            : compared(input, evaluator),
        )
        .join()
    case 'classic_conditions':
      return conditions
        .flatMap((one) => [
          wordFor(JOINS, one.operator?.type ?? 'and'),
          compared(t('alerting.reduced', wordFor(CLASSIC_REDUCERS, one.reducer?.type), one.query?.params[0] ?? ''), one.evaluator),
        ])
        .slice(1)
        .join(' ')
    default:
      return JSON.stringify(step.model)
  }
}
