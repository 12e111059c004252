import { listAt, objectsAt, textAt, type Json, type JsonObject } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { choice, code, list, multiSelect, text, verbatim } from '../form/setting'
import { columnOf } from '../lookup'
import type { Source } from '../sources'
import { FORMATS, type QueryLanguage } from './language'

const FUNCTIONS =
  'mean median min max sum count distinct first last mode spread stddev percentile top bottom integral derivative ' +
  'non_negative_derivative difference non_negative_difference moving_average cumulative_sum elapsed'
const FLUX_WORDS =
  'from bucket range start stop filter aggregateWindow every createEmpty group keep drop map pivot sort limit yield mean sum last ' +
  'derivative timeRangeStart timeRangeStop windowPeriod defaultBucket _measurement _field _value _time'

const isPattern = (name: string): boolean => /^\/.*\/$/.test(name)
const quote = (name: string): string => (name === '*' || isPattern(name) ? name : JSON.stringify(name).replace(/(::\w+)"$/, '"$1'))

function applyFunction(inner: string, part: Json): string {
  const [type, parameters] = [textAt(part, 'type'), listAt(part, 'params').map(String)]
  const [first = ''] = parameters
  if (type === 'field' || type === 'tag') return quote(first)
  if (type === 'math') return `${inner} ${first}`
  return type === 'alias' ? `${inner} AS ${quote(first)}` : `${type}(${[inner, ...parameters].filter(Boolean).join(', ')})`
}

function conditionText(tag: Json, at: number): string {
  const [key, given] = [textAt(tag, 'key'), textAt(tag, 'value')]
  const chosen = textAt(tag, 'operator') || (isPattern(given) ? '=~' : '=')
  const operator = chosen.replace('Is Not', '!=').replace('Is', '=')
  const value = chosen.includes('~') ? given : given.replace(/^\/\^(.*)\$\/$/, '$1')
  const isTyped = chosen !== operator && !key.endsWith('::tag') && /^(-?[\d.]+|true|false)$/i.test(value)
  const compared = isTyped || /~|^[<>]=?$/.test(operator) ? value : `'${value.replace(/['\\]/g, '\\$&')}'`
  return `${at > 0 ? ` ${textAt(tag, 'condition') || 'AND'} ` : ''}${quote(key)} ${operator} ${compared}`
}

/** The server runs builder queries directly. This text is only the starting point for manual editing. */
export function influxText(query: JsonObject): string {
  if (!query['measurement']) return ''
  const policy = textAt(query, 'policy').replace(/^default$/, '')
  const conditions = listAt(query, 'tags').map(conditionText).join('')
  const groups = (fills: boolean): string =>
    objectsAt(query, 'groupBy')
      .filter((part) => (part['type'] === 'fill') === fills)
      .map((part) => applyFunction('', part).replace('time(auto)', 'time($__interval)'))
      .join(', ')
  return [
    `SELECT ${listAt(query, 'select')
      .map((parts) => listAt(parts).reduce(applyFunction, ''))
      .join(', ')}`,
    `FROM ${policy && `${quote(policy)}.`}${quote(textAt(query, 'measurement'))}`,
    `WHERE ${conditions && `(${conditions}) AND `}$timeFilter`,
    groups(false) && `GROUP BY ${groups(false)}`,
    groups(true),
    query['orderByTime'] === 'DESC' && 'ORDER BY time DESC',
    query['limit'] && `LIMIT ${textAt(query, 'limit')}`,
    query['slimit'] && `SLIMIT ${textAt(query, 'slimit')}`,
    query['tz'] && `tz('${textAt(query, 'tz')}')`,
  ]
    .filter(Boolean)
    .join(' ')
}

/** `what` is the object of a SHOW statement. */
function runShow(source: Source, what: string, measurement = '', key = ''): Promise<string[]> {
  const from = measurement && /KEYS|VALUES/.test(what) ? ` FROM ${quote(measurement)}` : ''
  const withKey = what === 'TAG VALUES' ? ` WITH KEY = ${quote(key.replace(/::\w+$/, ''))} LIMIT 10000` : ''
  return columnOf(source, { query: `SHOW ${what}${from}${withKey}`, rawQuery: true, resultFormat: 'table' }, 'value')
}

async function influxWords(source: Source, before: string, whole: string): Promise<string[]> {
  if (/\bfrom\s+\S*$/i.test(before)) return runShow(source, 'MEASUREMENTS')
  const measurement = /\bfrom\s+(?:\S+\.)?"?([\w-]+)/i.exec(whole)?.[1]
  const names = await Promise.all(measurement ? ['FIELD KEYS', 'TAG KEYS'].map((what) => runShow(source, what, measurement)) : [])
  return [...names.flat(), ...`SELECT FROM WHERE AND OR GROUP ORDER BY LIMIT time fill ${FUNCTIONS}`.split(' ')]
}

const part = (type: string, ...params: string[]): JsonObject => ({ type, params })
const selection = (): Json => [part('field', 'value'), part('mean')]
const built = (): JsonObject => ({ select: [selection()], groupBy: [part('time', '$__interval'), part('fill', 'null')] })

const SELECTION = [
  text('0.params.0', msg('query.field'), { topic: 'FIELD KEYS' }),
  list(
    '',
    msg('query.functions'),
    [
      choice('type', msg('query.function'), verbatim(`${FUNCTIONS} math alias`)),
      multiSelect('params', msg('query.arguments'), { example: '' }),
    ],
    {
      add: [msg('query.addFunction'), () => part('derivative', '1s')],
      order: 'manual',
      shape: { read: (parts) => listAt(parts).slice(1), write: (functions, parts) => [...listAt(parts).slice(0, 1), ...listAt(functions)] },
    },
  ),
]
const CONDITION = [
  choice('condition', msg('query.joinedBy'), verbatim('AND OR')),
  text('key', msg('query.tag'), { topic: 'TAG KEYS' }),
  choice('operator', msg('query.operator'), verbatim('= != =~ !~ < <= > >=')),
  text('value', msg('query.value'), { topic: 'TAG VALUES' }),
]
const GROUPING = [
  choice('type', msg('query.type'), verbatim('tag time fill')),
  text('params.0', msg('query.tag'), { topic: 'TAG KEYS', when: ['type', 'tag'] }),
  text('params.0', msg('query.interval'), { example: '$__interval', when: ['type', 'time'] }),
  choice('params.0', msg('query.value'), verbatim('null none 0 previous linear'), { when: ['type', 'fill'] }),
]

export const INFLUXQL: QueryLanguage = {
  initial: built,
  text: code('query', msg('explore.query'), {
    language: 'sql',
    example: 'SELECT mean("value") FROM "cpu" WHERE $timeFilter GROUP BY time($__interval)',
  }),
  settings: [
    text('alias', msg('query.alias'), { example: '$tag_host' }),
    choice('resultFormat', msg('query.format'), { ...FORMATS, logs: msg('panelType.logs') }),
  ],
  builder: {
    isOn: (query) => !query['rawQuery'] && Boolean(query['measurement'] || !query['query']),
    switched: (query, isOn) => ({ ...(isOn && built()), ...query, rawQuery: !isOn }),
    textOf: influxText,
    settings: [
      text('measurement', msg('query.measurement'), { topic: 'MEASUREMENTS' }),
      text('policy', msg('query.retentionPolicy'), { topic: 'RETENTION POLICIES', defaultValue: 'default' }),
      list('select', msg('query.fields'), SELECTION, { add: [msg('query.addField'), selection] }),
      list('tags', msg('query.filters'), CONDITION, { add: [msg('query.addFilter'), () => ({ operator: '=' })] }),
      list('groupBy', msg('query.groupBy'), GROUPING, { add: [msg('query.addGrouping'), () => part('tag', '')] }),
      choice('orderByTime', msg('query.order'), { ASC: msg('query.oldestFirst'), DESC: msg('query.newestFirst') }),
      text('limit', msg('query.limit')),
    ],
  },
  macros: '$timeFilter',
  words: influxWords,
  suggest: (source, query, topic, owner) => runShow(source, topic, textAt(query, 'measurement'), textAt(owner, 'key')),
}

export const FLUX: QueryLanguage = {
  initial: () => ({ query: '' }),
  text: code('query', msg('explore.query'), {
    language: 'json',
    example: 'from(bucket: v.defaultBucket) |> range(start: v.timeRangeStart, stop: v.timeRangeStop)',
  }),
  settings: [],
  words: async (source, before) =>
    /bucket:\s*"[^"]*$/.test(before) ? columnOf(source, { query: 'buckets()' }, 'name') : FLUX_WORDS.split(' '),
}
