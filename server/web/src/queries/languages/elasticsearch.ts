// Elasticsearch and OpenSearch: a Lucene query as text, and aggregations from a builder.
import { listAt, moveItem, objectAt, objectsAt, textAt, withValue, type JsonObject } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { AS_BOOLEAN_MAP, choice, code, flag, list, onlyWhen, multiSelect, text, verbatim, type Setting } from '../form/setting'
import { resource } from '../lookup'
import type { Source } from '../sources'
import { COUNT_OVER_TIME } from '../sourcetypes'
import type { QueryLanguage } from './language'

const namesIn = (properties: JsonObject, parent = ''): string[] =>
  Object.entries(properties).flatMap(([name, about]) => [
    ...(textAt(about, 'type') ? [parent + name] : []),
    ...namesIn({ ...objectAt(about, 'properties'), ...objectAt(about, 'fields') }, `${parent}${name}.`),
  ])

async function fieldsOf(source: Source): Promise<string[]> {
  const indices = Object.values(objectAt(await resource(source, '_mapping')))
  return [...new Set(indices.flatMap((index) => namesIn(objectAt(index, 'mappings.properties'))))]
}

/** Metrics and bucket aggregations share one id space, and the date histogram stays innermost. */
const aggregations = (field: string): NonNullable<Setting['shape']> => ({
  read: (query) => listAt(query, field),
  write(shown, query) {
    const id = String(
      1 + Math.max(0, ...[...objectsAt(query, 'metrics'), ...objectsAt(query, 'bucketAggs')].map((one) => Number(one['id']) || 0)),
    )
    const all = objectsAt(shown)
    const isAddedBehindTime = !all.at(-1)?.['id'] && all.at(-2)?.['type'] === 'date_histogram'
    return withValue(
      objectAt(query),
      field,
      (isAddedBehindTime ? moveItem(all, all.length - 1, all.length - 2) : all).map((one) => ({ id, ...one })),
    )
  },
})

const FIELD_METRICS = ['avg', 'sum', 'min', 'max', 'cardinality', 'percentiles', 'extended_stats', 'rate']
const PIPELINE_METRICS = ['derivative', 'cumulative_sum', 'serial_diff', 'moving_fn']

const INITIAL_FIELDS: Record<string, JsonObject> = {
  extended_stats: { meta: { std_deviation: true } },
  moving_fn: { settings: { window: '5', script: 'MovingFunctions.unweightedAvg(values)' } },
  terms: { settings: { size: '10', orderBy: '_count', order: 'desc' } },
  filters: { settings: { filters: [{ query: '*' }] } },
}

/** The server rejects settings left over from another type. */
const TYPE_SHAPE: NonNullable<Setting['shape']> = {
  read: (stored) => textAt(stored, 'type'),
  write(shown, stored) {
    const [type, { id, hide, field }] = [textAt(shown), objectAt(stored)]
    const isAlike = [FIELD_METRICS, PIPELINE_METRICS].some((types) => types.includes(type) && types.includes(textAt(stored, 'type')))
    return { id, type, hide, ...(isAlike && { field }), ...INITIAL_FIELDS[type] }
  },
}

const inputAt = (path: string): Setting => choice(path, msg('query.idOfInput'), [], { topic: 'metrics' })

const METRIC_FORM = [
  choice(
    '',
    msg('query.aggregation'),
    verbatim(['count', ...FIELD_METRICS, 'top_metrics', ...PIPELINE_METRICS, 'bucket_script logs raw_data'].join(' ')),
    { shape: TYPE_SHAPE },
  ),
  text('field', msg('query.field'), { topic: 'fields', when: ['type', ...FIELD_METRICS] }),
  ...onlyWhen(['type', ...PIPELINE_METRICS], [inputAt('field')]),
  multiSelect('meta', msg('query.values'), {
    options: verbatim('avg min max sum count std_deviation std_deviation_bounds_upper std_deviation_bounds_lower'),
    shape: AS_BOOLEAN_MAP,
    when: ['type', 'extended_stats'],
  }),
  multiSelect('settings.metrics', msg('query.fields'), { topic: 'fields', when: ['type', 'top_metrics'] }),
  text('settings.window', msg('query.window'), { when: ['type', 'moving_fn'] }),
  text('settings.script', msg('query.script'), { example: 'params.var1 * 100', when: ['type', 'moving_fn', 'bucket_script'] }),
  list('pipelineVariables', msg('query.variables'), [text('name', msg('query.name')), inputAt('pipelineAgg')], {
    add: [msg('query.addVariable'), ({ length }) => ({ name: `var${length + 1}` })],
    when: ['type', 'bucket_script'],
  }),
  multiSelect('settings.percents', msg('query.percentiles'), { example: '50, 95, 99', when: ['type', 'percentiles'] }),
  text('settings.limit', msg('query.lineLimit'), { defaultValue: '500', when: ['type', 'logs'] }),
  text('settings.size', msg('query.limit'), { defaultValue: '500', when: ['type', 'raw_data'] }),
  flag('hide', msg('query.hide')),
]
const GROUPING = [
  choice('', msg('query.type'), verbatim('date_histogram terms histogram filters geohash_grid nested'), { shape: TYPE_SHAPE }),
  text('field', msg('query.field'), { topic: 'fields', when: ['type', 'date_histogram', 'terms', 'histogram', 'geohash_grid', 'nested'] }),
  text('settings.precision', msg('query.precision'), { defaultValue: '3', when: ['type', 'geohash_grid'] }),
  text('settings.interval', msg('query.interval'), { when: ['type', 'date_histogram', 'histogram'] }),
  ...onlyWhen(
    ['type', 'terms'],
    [
      text('settings.size', msg('query.limit')),
      choice('settings.orderBy', msg('query.orderBy'), { _term: msg('query.value'), _count: msg('query.count') }, { topic: 'metrics' }),
      choice('settings.order', msg('query.order'), { desc: msg('query.descending'), asc: msg('query.ascending') }),
    ],
  ),
  list('settings.filters', msg('query.filters'), [text('query', msg('query.luceneQuery')), text('label', msg('query.alias'))], {
    add: [msg('query.addFilter'), () => ({ query: '*' })],
    when: ['type', 'filters'],
  }),
]

export const LUCENE: QueryLanguage = {
  initial: () => COUNT_OVER_TIME,
  text: code('query', msg('query.luceneQuery'), { example: 'status:500 AND service:api' }),
  settings: [
    list('', msg('query.metrics'), METRIC_FORM, {
      add: [msg('query.addMetric'), () => ({ type: 'avg' })],
      shape: aggregations('metrics'),
      badge: 'id',
    }),
    list('', msg('query.groupBy'), GROUPING, {
      add: [msg('query.addGrouping'), () => ({ type: 'terms', ...INITIAL_FIELDS['terms'] })],
      order: 'manual',
      shape: aggregations('bucketAggs'),
    }),
    text('alias', msg('query.alias'), { example: '{{term host}}' }),
  ],
  async words(source, before) {
    const parent = /([\w@.-]+\.)[\w-]*$/.exec(before)?.[1] ?? ''
    return [...(await fieldsOf(source)), 'AND', 'OR', 'NOT']
      .filter((name) => name.startsWith(parent))
      .map((name) => name.slice(parent.length))
  },
  suggest: async (source, query, topic) =>
    topic === 'metrics' ? listAt(query, 'metrics').map((one) => textAt(one, 'id')) : fieldsOf(source),
}
