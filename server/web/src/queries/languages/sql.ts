// PostgreSQL, MySQL, MariaDB and ClickHouse. The builder stores its model in `sql`; the data source runs only `rawSql`.
import { listAt, objectAt, objectsAt, textAt, type Json, type JsonObject } from '../../editor/json'
import { msg, type PlainId } from '../../ui/i18n'
import { choice, code, list, numeric, text, under, verbatim, type Setting } from '../form/setting'
import { columnOf } from '../lookup'
import type { Source, SourceRef } from '../sources'
import { isMysqlDialect, languageName } from '../sourcetypes'
import { FORMATS, type QueryLanguage } from './language'

export const SQL_WORDS =
  'SELECT DISTINCT FROM WHERE AND OR NOT IN IS NULL LIKE BETWEEN AS JOIN LEFT ON GROUP ORDER BY HAVING DESC LIMIT WITH UNION CASE ' +
  'WHEN THEN ELSE END'
const AGGREGATES = 'AVG COUNT MAX MIN SUM'

/** ClickHouse quotes, and lists its tables, as MySQL does. */
const isMysql = ({ type }: SourceRef): boolean => isMysqlDialect(type) || languageName(type) === 'chsql'
const literal = (value: string, source: SourceRef): string => `'${value.replace(isMysql(source) ? /['\\]/g : /'/g, '$&$&')}'`

function quoteIdentifier(name: string, source: SourceRef): string {
  if (/^(\*|\$\w+|\$\{[\w:]+\}|"[^"]*"|`[^`]*`)$/.test(name)) return name
  const mark = isMysql(source) ? '`' : '"'
  return mark + name.replaceAll(mark, mark + mark) + mark
}

function conditionText(filter: JsonObject, source: SourceRef): string {
  const [column, operator, value] = [
    quoteIdentifier(textAt(filter, 'column'), source),
    textAt(filter, 'operator') || '=',
    textAt(filter, 'value'),
  ]
  if (operator.startsWith('IS')) return `${column} ${operator}`
  if (!operator.endsWith('IN')) return `${column} ${operator} ${literal(value, source)}`
  const values = value.split(',').map((one) => one.trim())
  const literals = values.map((one) => (/^\$\w+$/.test(one) ? `\${${one.slice(1)}:sqlstring}` : literal(one, source)))
  return `${column} ${operator} (${literals.join(', ')})`
}

/** A selected column. `name` is the column name, and `text` is its entry in the SELECT list. */
type SelectedColumn = { name: string; alias: string; aggregate: string; text: string }

function selectedOf(sql: JsonObject, source: SourceRef): SelectedColumn[] {
  const all = objectsAt(sql, 'columns').map((column) => {
    const [first, ...more] = listAt(column, 'parameters').map((one) => textAt(one, 'name'))
    const name = quoteIdentifier(first || '*', source)
    const aggregate = textAt(column, 'name') && `${textAt(column, 'name')}(${[name, ...more].join(', ')})`
    const alias = (aggregate || name !== '*') && column['alias'] ? quoteIdentifier(textAt(column, 'alias'), source) : ''
    return { name, alias, aggregate, text: (aggregate || name) + (alias && ` AS ${alias}`) }
  })
  // Only COUNT accepts `*`, and `*` cannot be selected together with an aggregation.
  const complete = all.filter(({ name, aggregate }) => name !== '*' || !aggregate || aggregate.startsWith('COUNT'))
  return complete.some(({ aggregate }) => aggregate) ? complete.filter(({ text: written }) => written !== '*') : complete
}

/** Grouped rows can be ordered only by a grouping column or an aggregation. */
function groupedOrder(order: string, columns: SelectedColumn[], groups: string[], isDescending: boolean): string {
  if (groups.includes(order) || columns.some(({ alias }) => alias === order)) return order
  return columns.find(({ name }) => name === order)?.aggregate || `${isDescending ? 'MAX' : 'MIN'}(${order})`
}

export function sqlText(query: JsonObject, source: SourceRef): string {
  if (!query['table']) return ''
  const sql = objectAt(query, 'sql')
  const nameAt = (root: Json, path: string): string => textAt(root, path) && quoteIdentifier(textAt(root, path), source)
  const [time, order, condition] = [nameAt(sql, 'timeColumn'), nameAt(sql, 'orderBy.property.name'), textAt(sql, 'whereString')]
  const columns = selectedOf(sql, source)
  const groups = listAt(sql, 'groupBy').flatMap((group) => nameAt(group, 'property.name') || [])
  const [isAggregated, hasStar] = [columns.some(({ aggregate }) => aggregate), columns.some((column) => column.text === '*')]
  const isOverTime = time !== '' && query['format'] !== 'table' && columns.length > 0 && !hasStar
  const timeColumn = isAggregated ? `$__timeGroupAlias(${time}, $__interval)` : `${time} AS time`
  // Without an aggregation, grouping a time series only selects the column that names the series.
  const isGrouped = isAggregated || (groups.length > 0 && !isOverTime && !hasStar)
  const grouped = [...new Set([...groups, ...columns.filter(({ aggregate }) => !aggregate).map(({ name }) => name)])]
  const isDescending = sql['orderByDirection'] === 'DESC'
  const orderedBy = !order || !isGrouped ? order : isOverTime && order === time ? '1' : groupedOrder(order, columns, grouped, isDescending)
  const filters = objectsAt(sql, 'filters').filter((filter) => filter['column'])
  // The panel editor runs a query as soon as its table is selected.
  const isWholeTable = !time && !condition && columns.length + groups.length + filters.length === 0
  const clause = (word: string, parts: (string | false)[], between = ', '): string[] =>
    parts.some(Boolean) ? [`${word} ${parts.filter(Boolean).join(between)}`] : []
  const table = textAt(query, 'table')
    .split('.')
    .map((part) => quoteIdentifier(part, source))
  // MySQL accepts `*` only in the first position.
  const selected = new Set([...(hasStar ? ['*'] : groups), ...columns.map((column) => column.text)])
  return [
    ...clause('SELECT', [isOverTime && timeColumn, ...selected, selected.size === 0 && '*']),
    ...clause('FROM', [isMysql(source) && table.length === 1 && nameAt(query, 'dataset'), ...table], '.'),
    ...clause(
      'WHERE',
      [time && `$__timeFilter(${time})`, ...filters.map((filter) => conditionText(filter, source)), condition && `(${condition})`],
      ' AND ',
    ),
    ...clause('GROUP BY', isGrouped ? [isOverTime && '1', ...grouped] : []),
    ...clause('ORDER BY', [orderedBy ? orderedBy + (isDescending ? ' DESC' : '') : isOverTime && '1']),
    ...clause('LIMIT', [textAt(sql, 'limit') || (isWholeTable && '100')]),
  ].join('\n')
}

const runQuery = (source: Source, rawSql: string): Promise<string[]> =>
  columnOf(source, { rawSql: `${rawSql} ORDER BY 1 LIMIT 10000`, format: 'table' })
const ownSchema = (source: Source): string => (isMysql(source) ? 'database()' : 'current_schema()')

const tablesOf = (source: Source): Promise<string[]> =>
  runQuery(
    source,
    `SELECT concat(CASE WHEN table_schema = ${ownSchema(source)} THEN '' ELSE concat(table_schema, '.') END, table_name) ` +
      `FROM information_schema.tables WHERE lower(table_schema) NOT IN ` +
      `('information_schema', 'pg_catalog', 'mysql', 'performance_schema', 'sys')`,
  )

function columnsOf(source: Source, table: string): Promise<string[]> {
  const [name = '', schema] = table.replace(/["`]/g, '').split('.').toReversed()
  return runQuery(
    source,
    `SELECT column_name FROM information_schema.columns WHERE table_name = ${literal(name, source)} ` +
      `AND table_schema = ${schema ? literal(schema, source) : ownSchema(source)}`,
  )
}

async function sqlWords(source: Source, before: string, whole: string): Promise<string[]> {
  if (/\b(?:from|join)\s+\S*$/i.test(before)) return tablesOf(source)
  const columns = await Promise.all([...whole.matchAll(/\b(?:from|join)\s+([\w."`]+)/gi)].map(([, table = '']) => columnsOf(source, table)))
  return [...columns.flat(), ...`${SQL_WORDS} ${AGGREGATES}`.split(' ')]
}

const columnName = (path: string, label: PlainId = msg('query.column')): Setting => text(path, label, { topic: 'columns' })

/** With `autoFormat`, a result without a column `time` and a number is a table. Grafana reads only `format`. */
const FORMAT = choice(
  '',
  msg('query.format'),
  { auto: msg('query.automatic'), ...FORMATS },
  {
    defaultValue: 'time_series',
    shape: {
      read: (query) => (textAt(query, 'format') !== 'table' && objectAt(query)['autoFormat'] ? 'auto' : objectAt(query)['format']),
      write: (shown, query) => ({
        ...objectAt(query),
        format: shown === 'auto' ? 'time_series' : shown,
        autoFormat: shown === 'auto' || undefined,
      }),
    },
  },
)

export const SQL: QueryLanguage = {
  initial: () => ({ editorMode: 'builder', format: 'time_series', autoFormat: true, rawSql: '' }),
  text: code('rawSql', msg('explore.query'), {
    language: 'sql',
    example: 'SELECT created AS time, amount FROM orders WHERE $__timeFilter(created) ORDER BY 1',
  }),
  settings: [FORMAT],
  builder: {
    isOn: (query) => query['editorMode'] === 'builder',
    switched: (query, isOn) => ({ ...query, editorMode: isOn ? 'builder' : 'code', rawQuery: !isOn }),
    textOf: sqlText,
    settings: [
      text('table', msg('query.table'), { topic: 'tables' }),
      ...under('sql', [
        columnName('timeColumn', msg('query.timeColumn')),
        list(
          'columns',
          msg('query.columns'),
          [
            columnName('parameters.0.name'),
            choice('name', msg('query.aggregation'), [['', msg('query.none')], ...verbatim(AGGREGATES)]),
            text('alias', msg('query.alias')),
          ],
          { add: [msg('query.addColumn'), () => ({ type: 'function', parameters: [{ type: 'functionParameter' }] })] },
        ),
        list(
          'filters',
          msg('query.filters'),
          [
            columnName('column'),
            choice('operator', msg('query.operator'), [...verbatim('= <> < <= > >= LIKE IN'), ['NOT IN'], ['IS NULL'], ['IS NOT NULL']]),
            text('value', msg('query.value'), { topic: 'variables' }),
          ],
          { add: [msg('query.addFilter'), () => ({})] },
        ),
        list('groupBy', msg('query.groupBy'), [columnName('property.name')], {
          add: [msg('query.addGrouping'), () => ({ type: 'groupBy', property: { type: 'string' } })],
        }),
        text('whereString', msg('query.furtherCondition')),
        columnName('orderBy.property.name', msg('query.orderBy')),
        choice('orderByDirection', msg('query.order'), { ASC: msg('query.ascending'), DESC: msg('query.descending') }),
        numeric('limit', msg('query.limit'), { bounds: [0, 1_000_000] }),
      ]),
    ],
  },
  macros: '$__time $__timeFilter $__timeFrom $__timeTo $__timeGroup $__timeGroupAlias $__unixEpochFilter $__unixEpochGroupAlias',
  words: sqlWords,
  suggest: (source, query, topic) => (topic === 'tables' ? tablesOf(source) : columnsOf(source, textAt(query, 'table'))),
}

export const CLICKHOUSE_SQL: QueryLanguage = {
  initial: () => ({ editorType: 'sql', format: 0, rawSql: '' }),
  text: code('rawSql', msg('explore.query'), {
    language: 'sql',
    example: 'SELECT $__timeInterval(at) AS time, count() FROM orders WHERE $__timeFilter(at) GROUP BY time ORDER BY time',
  }),
  settings: [
    choice(
      'format',
      msg('query.format'),
      [FORMATS.time_series, FORMATS.table, msg('panelType.logs'), msg('panelType.traces')].map((word, format) => [format, word]),
    ),
  ],
  macros: '$__timeFilter $__timeFilter_ms $__timeInterval $__dateFilter $__fromTime $__toTime $__interval_s $__conditionalAll',
  words: sqlWords,
  variable: 'SELECT DISTINCT host FROM requests',
  view: ({ format, rawSql }) => (!format && /^\s*select\s+\*/i.test(textAt(rawSql)) ? 'table' : undefined),
}
