// The PromQL builder's model: a selector, and operations that are applied to it in order.
export type LabelFilter = { label?: string; operator?: string; value?: string }

/** All fields except `labels` are PromQL text, so they can contain variables. */
export type Operation = {
  id?: string
  /** `5m`, or `1h:5m` for a subquery. */
  range?: string
  grouping?: string
  labels?: string[]
  /** The argument before the series. */
  parameter?: string
  /** The arguments after the series. */
  arguments?: string
  operand?: string
  /** `bool`, `on (job)` and the like. */
  modifiers?: string
  operandFirst?: boolean
}

export type Parts = { metric?: string; offset?: string; filters?: LabelFilter[]; operations?: Operation[] }

const words = (text: string): string[] => text.split(' ')

export const RANGE_FUNCTIONS = [
  ...words('rate irate increase delta idelta deriv changes resets predict_linear'),
  ...words('avg min max sum count last quantile stddev present absent').map((name) => `${name}_over_time`),
]
export const AGGREGATIONS = words('sum avg min max count topk bottomk quantile stddev stdvar group count_values')
export const FUNCTIONS = words(
  'histogram_quantile histogram_avg histogram_count histogram_sum abs absent ceil floor round clamp clamp_min clamp_max ' +
    'exp ln log2 log10 sqrt sgn sort sort_desc label_replace label_join timestamp scalar',
)
/** By precedence, lowest first. */
export const OPERATOR_LEVELS = ['or', 'and unless', '== != > < >= <=', '+ -', '* / %', '^'].map(words)
export const OPERATORS = OPERATOR_LEVELS.toReversed().flat()

/** The operations that take a parameter or arguments, with their initial values. */
export const PARAMETERS: Record<string, string> = {
  histogram_quantile: '0.95',
  quantile_over_time: '0.95',
  quantile: '0.95',
  topk: '5',
  bottomk: '5',
  count_values: '"value"',
}
export const ARGUMENTS: Record<string, string> = {
  predict_linear: '3600',
  reloadKey: '',
  clamp: '0, 1',
  clamp_min: '0',
  clamp_max: '1',
  label_replace: '"host", "$1", "instance", "(.*):.*"',
  label_join: '"name", "-", "job", "instance"',
}
export const DEFAULT_RANGE = '$__rate_interval'

/** Changes the type of an operation and keeps the settings that both types have. */
export function withId(before: Operation, id: string): Operation {
  const { range = DEFAULT_RANGE, grouping = 'by', labels = [], operand = '' } = before
  return {
    id,
    ...(RANGE_FUNCTIONS.includes(id) && { range }),
    ...(AGGREGATIONS.includes(id) && { grouping, labels }),
    ...(OPERATORS.includes(id) && { operand }),
    ...(id in PARAMETERS && { parameter: PARAMETERS[id] ?? '' }),
    ...(id in ARGUMENTS && { arguments: ARGUMENTS[id] ?? '' }),
  }
}
