// Elasticsearch and OpenSearch: a Lucene query as text, and aggregations from a builder.
import { listAt, moved, objectAt, objectsAt, textAt, withValue, type JsonObject } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { AS_TRUTHS, choice, code, flag, list, onlyWhen, several, text, verbatim, type Setting } from '../form/setting'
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

/** Metrics and groupings share their ids, and the grouping by time stays the innermost. */
const aggregations = (member: string): NonNullable<Setting['shape']> => ({
  read: (query) => listAt(query, member),
  write(shown, query) {
    const id = String(
      1 + Math.max(0, ...[...objectsAt(query, 'metrics'), ...objectsAt(query, 'bucketAggs')].map((one) => Number(one['id']) || 0)),
    )
    const all = objectsAt(shown)
    const isAddedBehindTime = !all.at(-1)?.['id'] && all.at(-2)?.['type'] === 'date_histogram'
    return withValue(
      objectAt(query),
      member,
      (isAddedBehindTime ? moved(all, all.length - 1, all.length - 2) : all).map((one) => ({ id, ...one })),
    )
  },
})

const OF_FIELD = ['avg', 'sum', 'min', 'max', 'cardinality', 'percentiles', 'extended_stats', 'rate']
const OF_METRIC = ['derivative', 'cumulative_sum', 'serial_diff', 'moving_fn']

const FIRST_MEMBERS: Record<string, JsonObject> = {
  extended_stats: { meta: { std_deviation: true } },
  moving_fn: { settings: { window: '5', script: 'MovingFunctions.unweightedAvg(values)' } },
  terms: { settings: { size: '10', orderBy: '_count', order: 'desc' } },
  filters: { settings: { filters: [{ query: '*' }] } },
}

/** The server refuses settings that are left from another type. */
const OF_TYPE: NonNullable<Setting['shape']> = {
  read: (stored) => textAt(stored, 'type'),
  write(shown, stored) {
    const [type, { id, hide, field }] = [textAt(shown), objectAt(stored)]
    const isAlike = [OF_FIELD, OF_METRIC].some((types) => types.includes(type) && types.includes(textAt(stored, 'type')))
    return { id, type, hide, ...(isAlike && { field }), ...FIRST_MEMBERS[type] }
  },
}

const inputAt = (path: string): Setting => choice(path, msg('query.idOfInput'), [], { topic: 'metrics' })

const METRIC_FORM = [
  choice(
    '',
    msg('query.aggregation'),
    verbatim(['count', ...OF_FIELD, 'top_metrics', ...OF_METRIC, 'bucket_script logs raw_data'].join(' ')),
    { shape: OF_TYPE },
  ),
  text('field', msg('query.field'), { topic: 'fields', when: ['type', ...OF_FIELD] }),
  ...onlyWhen(['type', ...OF_METRIC], [inputAt('field')]),
  several('meta', msg('query.values'), {
    alternatives: verbatim('avg min max sum count std_deviation std_deviation_bounds_upper std_deviation_bounds_lower'),
    shape: AS_TRUTHS,
    when: ['type', 'extended_stats'],
  }),
  several('settings.metrics', msg('query.fields'), { topic: 'fields', when: ['type', 'top_metrics'] }),
  text('settings.window', msg('query.window'), { when: ['type', 'moving_fn'] }),
  text('settings.script', msg('query.script'), { example: 'params.var1 * 100', when: ['type', 'moving_fn', 'bucket_script'] }),
  list('pipelineVariables', msg('query.variables'), [text('name', msg('query.name')), inputAt('pipelineAgg')], {
    add: [msg('query.addVariable'), ({ length }) => ({ name: `var${length + 1}` })],
    when: ['type', 'bucket_script'],
  }),
  several('settings.percents', msg('query.percentiles'), { example: '50, 95, 99', when: ['type', 'percentiles'] }),
  text('settings.limit', msg('query.lineLimit'), { usual: '500', when: ['type', 'logs'] }),
  text('settings.size', msg('query.limit'), { usual: '500', when: ['type', 'raw_data'] }),
  flag('hide', msg('query.hide')),
]
const GROUPING = [
  choice('', msg('query.type'), verbatim('date_histogram terms histogram filters geohash_grid nested'), { shape: OF_TYPE }),
  text('field', msg('query.field'), { topic: 'fields', when: ['type', 'date_histogram', 'terms', 'histogram', 'geohash_grid', 'nested'] }),
  text('settings.precision', msg('query.precision'), { usual: '3', when: ['type', 'geohash_grid'] }),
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
  fresh: () => COUNT_OVER_TIME,
  text: code('query', msg('query.luceneQuery'), { example: 'status:500 AND service:api' }),
  settings: [
    list('', msg('query.metrics'), METRIC_FORM, {
      add: [msg('query.addMetric'), () => ({ type: 'avg' })],
      shape: aggregations('metrics'),
      badge: 'id',
    }),
    list('', msg('query.groupBy'), GROUPING, {
      add: [msg('query.addGrouping'), () => ({ type: 'terms', ...FIRST_MEMBERS['terms'] })],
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
