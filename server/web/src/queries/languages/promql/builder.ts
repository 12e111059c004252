import { objectAt, textAt, valueAt, type Json, type JsonObject } from '../../../editor/json'
import { msg } from '../../../ui/i18n'
import { choice, flag, list, onlyWhen, multiSelect, text, verbatim } from '../../form/setting'
import { labelValues, METRIC } from '../../labels'
import type { Source } from '../../sources'
import type { Builder } from '../language'
import { AGGREGATIONS, ARGUMENTS, FUNCTIONS, OPERATORS, PARAMETERS, RANGE_FUNCTIONS, DEFAULT_RANGE, withId, type Parts } from './parts'
import { promqlParts } from './read'
import { promqlText, selectorText } from './write'

const RANGES = [DEFAULT_RANGE, '$__interval', '$__range', '1m', '5m', '15m', '1h', '1d']

const FILTER = [
  text('label', msg('option.label'), { topic: 'labels' }),
  choice('operator', msg('query.operator'), verbatim('= != =~ !~')),
  text('value', msg('query.value'), { topic: 'values' }),
]

const OPERATION = [
  choice('', msg('query.operation'), [], {
    groups: [
      [msg('query.rangeFunctions'), RANGE_FUNCTIONS],
      [msg('query.aggregation'), AGGREGATIONS],
      [msg('query.function'), FUNCTIONS],
      [msg('query.binaryOperations'), OPERATORS],
    ],
    shape: { read: (operation) => valueAt(operation, 'id'), write: (id, operation) => withId(objectAt(operation), textAt(id)) },
  }),
  text('parameter', msg('query.parameter'), { when: ['id', ...Object.keys(PARAMETERS)] }),
  text('range', msg('query.range'), { when: ['id', ...RANGE_FUNCTIONS], topic: 'ranges', defaultValue: DEFAULT_RANGE }),
  text('arguments', msg('query.arguments'), { when: ['id', ...Object.keys(ARGUMENTS)] }),
  ...onlyWhen(
    ['id', ...AGGREGATIONS],
    [choice('grouping', msg('query.grouping'), verbatim('by without')), multiSelect('labels', msg('query.labels'), { topic: 'labels' })],
  ),
  ...onlyWhen(
    ['id', ...OPERATORS],
    [
      text('operand', msg('query.operand'), { hint: msg('query.numberOrQuery') }),
      text('modifiers', msg('query.modifiers'), { example: 'on (job)' }),
      flag('operandFirst', msg('query.operandFirst')),
    ],
  ),
]

/** As in Grafana, a query stores only its text and `editorMode`. */
export const PROMQL_BUILDER: Builder = {
  isOn: (query) => query['editorMode'] === 'builder',
  switched: (query, isOn) => ({ ...query, editorMode: isOn ? 'builder' : 'code' }),
  textOf: (parts) => promqlText(parts),
  read: promqlParts,
  settings: [
    text('metric', msg('query.metric'), { topic: 'metrics', hint: msg('query.selectMetric') }),
    text('offset', msg('query.offset'), { example: '1h' }),
    list('filters', msg('query.labelFilters'), FILTER, { add: [msg('query.addFilter'), () => ({})] }),
    list('operations', msg('query.operations'), OPERATION, { add: [msg('query.addOperation'), () => ({})], order: 'manual' }),
  ],
}

/** Suggests names from the series that match the metric and the other filters. Filters with variables are ignored. */
export async function suggestForPromql(source: Source, query: JsonObject, topic: string, owner: Json): Promise<string[]> {
  if (topic === 'ranges') return RANGES
  if (topic === 'metrics') return labelValues(source, METRIC)
  const { metric = '', filters = [] }: Parts = promqlParts(textAt(query, 'expr')) ?? {}
  const label = textAt(owner, 'label')
  const within = selectorText({
    metric: metric.includes('$') ? '' : metric,
    filters: filters.filter((one) => one.label !== label && one.operator === '=' && one.value && !(one.label + one.value).includes('$')),
  })
  if (topic === 'labels') return labelValues(source, undefined, within)
  return label ? labelValues(source, label, within) : []
}
