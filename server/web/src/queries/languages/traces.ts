import { textAt } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { choice, code, list, multiSelect, numeric, onlyWhen, text, verbatim, type Setting } from '../form/setting'
import { optionsOf } from '../lookup'
import type { Source } from '../sources'
import type { QueryLanguage } from './language'

const SEARCH = msg('query.search')
const GRAPH = msg('query.serviceGraph')
const TRACE_ID = msg('query.traceId')
const DURATIONS = [
  text('minDuration', msg('query.minDuration'), { example: '100ms' }),
  text('maxDuration', msg('query.maxDuration'), { example: '2s' }),
]

export const SPAN_SEARCH: QueryLanguage = {
  initial: () => ({ queryType: 'search', limit: 20 }),
  settings: [
    choice('queryType', msg('query.type'), [
      ['', TRACE_ID],
      ['search', SEARCH],
      ['dependencyGraph', GRAPH],
    ]),
    text('query', TRACE_ID, { topic: 'variables', when: ['queryType', '', undefined] }),
    ...onlyWhen(
      ['queryType', 'search'],
      [
        text('service', msg('query.service'), { topic: 'values' }),
        text('operation', msg('query.operation'), { topic: 'operations' }),
        text('tags', msg('edit.tags'), { example: 'error=true' }),
        ...DURATIONS,
        numeric('limit', msg('query.limit'), { defaultValue: 100, bounds: [1, 10_000] }),
      ],
    ),
  ],
  suggest: async (source, { service }, topic) =>
    topic !== 'operations' ? optionsOf(source, 'services()') : service ? optionsOf(source, `operations(${textAt(service)})`) : [],
  variable: 'services()',
  view: ({ queryType }) => (queryType === 'search' ? 'table' : queryType === 'dependencyGraph' ? 'nodes' : 'trace'),
}

const INTRINSICS = 'name status kind duration traceDuration rootName rootServiceName'.split(' ')
const STAGES = [
  'by',
  'select',
  'count',
  'rate',
  ...'count avg sum min max quantile histogram'.split(' ').map((name) => `${name}_over_time`),
]

async function traceQlWords(source: Source, before: string): Promise<string[]> {
  const label = /([\w.:]+)\s*[=!~]+\s*"[^"]*$/.exec(before)?.[1]
  if (label) return optionsOf(source, { type: 1, label })
  if (/status\s*!?=\s*\w*$/.test(before)) return ['error', 'ok', 'unset']
  if (!before.includes('{')) return []
  return /\}[^{]*\|\s*\w*$/.test(before) ? STAGES : [...INTRINSICS, ...(await optionsOf(source, { type: 0, scoped: true }))]
}

const AS_LIST: NonNullable<Setting['shape']> = { read: (stored) => stored && [stored].flat(), write: (shown) => shown }

export const TRACEQL: QueryLanguage = {
  initial: () => ({ queryType: 'traceql', query: '' }),
  settings: [
    code('query', msg('query.traceQlOrId'), {
      language: 'dotted',
      example: '{resource.service.name="shop" && duration>1s}',
      when: ['queryType', 'traceql', 'traceId', undefined],
    }),
    choice('queryType', msg('query.type'), { traceql: msg('explore.query'), traceqlSearch: SEARCH, serviceMap: GRAPH }),
    text('serviceMapQuery', msg('query.labelFilters'), { example: '{client="shop"}', when: ['queryType', 'serviceMap'] }),
    list(
      'filters',
      msg('query.filters'),
      [
        choice('scope', msg('query.scope'), verbatim('unscoped span resource event link')),
        text('tag', msg('query.tag'), { topic: 'tags' }),
        choice('operator', msg('query.operator'), verbatim('= != > >= < <= =~ !~')),
        multiSelect('value', msg('query.values'), { topic: 'values', shape: AS_LIST }),
        text('valueType', msg('query.type'), { example: 'string' }),
      ],
      { when: ['queryType', 'traceqlSearch'], add: [msg('query.addFilter'), (filters) => ({ id: String(filters.length), operator: '=' })] },
    ),
    ...onlyWhen(
      ['queryType', 'nativeSearch'],
      [text('serviceName', msg('query.service')), text('spanName', msg('query.operation')), text('search', msg('edit.tags')), ...DURATIONS],
    ),
    ...onlyWhen(
      ['queryType', 'traceql', 'traceqlSearch', 'nativeSearch'],
      [
        choice('tableType', msg('query.table'), verbatim('traces spans')),
        numeric('limit', msg('query.limit'), { defaultValue: 20, bounds: [1, 10_000] }),
      ],
    ),
    ...onlyWhen(
      ['queryType', 'traceql'],
      [
        choice('metricsQueryType', msg('query.metrics'), { range: msg('query.range'), instant: msg('query.instant') }),
        text('step', msg('query.step'), { example: '1m' }),
      ],
    ),
  ],
  words: traceQlWords,
  async suggest(source, _query, topic, filter) {
    if (topic === 'tags') return [...INTRINSICS, ...(await optionsOf(source, { type: 0 }))]
    return textAt(filter, 'tag') ? optionsOf(source, { type: 1, label: textAt(filter, 'tag') }) : []
  },
  variable: [
    choice('type', msg('query.type'), [
      [1, msg('query.values')],
      [0, msg('edit.tags')],
    ]),
    text('label', msg('query.tag'), { topic: 'tags', when: ['type', 1] }),
  ],
  view({ queryType, query }) {
    if (queryType === 'serviceMap') return 'nodes'
    return textAt(queryType).endsWith('Search') ? 'table' : /^\s*[\da-f]+\s*$/i.test(textAt(query)) ? 'trace' : undefined
  },
}
