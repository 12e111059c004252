import { describe, expect, it } from 'vitest'
import { bundledTypes } from '../../api/bundledtypes'
import { sourceTypes } from '../../api/sourcetypes'
import { selectorOf } from '../labels'
import { graphiteParts, graphiteText } from './graphite'
import { influxText } from './influx'
import { sqlText } from './sql'

sourceTypes.value = bundledTypes()

describe('the SQL builder', () => {
  it('queries a sample of a newly selected table', () => {
    expect(sqlText({ table: 'cpu' }, { type: 'postgres', uid: '' })).toBe('SELECT *\nFROM "cpu"\nLIMIT 100')
  })
  it('aggregates over time', () => {
    const sql = { timeColumn: 'at', columns: [{ name: 'AVG', parameters: [{ name: 'load' }] }], groupBy: [{ property: { name: 'host' } }] }
    expect(sqlText({ table: 'ops.cpu', sql }, { type: 'postgres', uid: '' }).split('\n')).toEqual([
      'SELECT $__timeGroupAlias("at", $__interval), "host", AVG("load")',
      'FROM "ops"."cpu"',
      'WHERE $__timeFilter("at")',
      'GROUP BY 1, "host"',
      'ORDER BY 1',
    ])
  })
  const column = (name: string, aggregation = '') => ({ name: aggregation, parameters: [{ name }] })
  it.each([
    [
      { timeColumn: 'at', columns: [column('load')] },
      'SELECT "at" AS time, "host", "load" FROM "cpu" WHERE $__timeFilter("at") ORDER BY 1',
    ],
    [{ columns: [column('load')] }, 'SELECT "host", "load" FROM "cpu" GROUP BY "host", "load"'],
    [{ columns: [column('')] }, 'SELECT * FROM "cpu"'],
    [{ columns: [column('', 'AVG')] }, 'SELECT "host" FROM "cpu" GROUP BY "host"'],
    [{ columns: [column('dc'), column(''), column('', 'COUNT')] }, 'SELECT "host", "dc", COUNT(*) FROM "cpu" GROUP BY "host", "dc"'],
    [
      { columns: [column('load', 'AVG')], orderBy: { property: { name: 'load' } } },
      'SELECT "host", AVG("load") FROM "cpu" GROUP BY "host" ORDER BY AVG("load")',
    ],
  ])('groups by all non-aggregated columns, or not at all: %j', (sql, expected) => {
    const query = { table: 'cpu', sql: { ...sql, groupBy: [{ property: { name: 'host' } }] } }
    expect(sqlText(query, { type: 'postgres', uid: '' }).replaceAll('\n', ' ')).toBe(expected)
  })
  it.each([
    ['postgres', 'SELECT *\nFROM "a""`b"\nWHERE "c" = \'it\'\'s\\\''],
    ['mysql', "SELECT *\nFROM `a\"``b`\nWHERE `c` = 'it''s\\\\'"],
  ])('quotes names and values for %s', (type, expected) => {
    expect(sqlText({ table: 'a"`b', sql: { filters: [{ column: 'c', value: "it's\\" }] } }, { type, uid: '' })).toBe(expected)
  })
})

describe('the Graphite builder', () => {
  it.each(['a.{b,c}.*', "alias(scale(a.{b,c}, 2), 'x, (y')", 'divideSeries(a.b, sumSeries(c.*))', "sumSeries(seriesByTag('a=b', 'c=d'))"])(
    'round-trips %s',
    (target) => {
      expect(graphiteText(graphiteParts(target) ?? {})).toBe(target)
    },
  )
  it.each(['scale(a.b', 'a.b | scale(2)', 'f(a) | g(b)'])('leaves %s to the text editor', (target) => {
    expect(graphiteParts(target)).toBeUndefined()
  })
})

describe('the InfluxQL builder', () => {
  it('generates the query text for the text editor', () => {
    const select = [
      [
        { type: 'field', params: ['idle'] },
        { type: 'percentile', params: [95] },
      ],
    ]
    const groupBy = [
      { type: 'fill', params: ['none'] },
      { type: 'tag', params: ['host::tag'] },
    ]
    expect(influxText({ measurement: 'cpu', select, groupBy, tags: [{ key: 'dc', value: "o'x" }] })).toBe(
      `SELECT percentile("idle", 95) FROM "cpu" WHERE ("dc" = 'o\\'x') AND $timeFilter GROUP BY "host"::tag fill(none)`,
    )
  })

  it('writes Is and Is Not as comparisons', () => {
    const tags = [
      { key: 'up', operator: 'Is', value: 'true' },
      { key: 'code::tag', operator: 'Is Not', value: '201' },
      { key: 'host', operator: '=', value: '/^$host$/' },
    ]
    expect(influxText({ measurement: 'cpu', tags })).toContain(`("up" = true AND "code"::tag != '201' AND "host" = '$host')`)
  })
})

describe('the metrics browser', () => {
  it('escapes the selected values', () => {
    expect(selectorOf({ __name__: ['a.b'], job: ['x"'], host: ['1.2', '3'] })).toBe('{__name__="a.b", job="x\\"", host=~"1\\\\.2|3"}')
  })
})
