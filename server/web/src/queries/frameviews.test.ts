import { describe, expect, it } from 'vitest'
import type { Frame } from '../api/queries'
import { graphOf, seriesName, tableOf } from './frameviews'

const frame = (labels: Record<string, string>, times: number[], values: unknown[]): Frame => ({
  schema: {
    name: undefined,
    refId: 'A',
    meta: undefined,
    fields: [
      { name: 'Time', type: 'time', labels: undefined, config: undefined },
      { name: 'Value', type: 'number', labels, config: undefined },
    ],
  },
  data: { values: [times, values] },
})
const clock = (time: number): string => `t${time}`

describe('graphOf', () => {
  it('aligns series with different timestamps on one axis, with gaps for missing values', () => {
    const body = graphOf([frame({ a: '1' }, [10, 20], [1, 2]), frame({ a: '2' }, [20, 30], [5, null])], { from: 0, to: 40 })
    expect(body?.x).toEqual({ t: [10, 20, 30] })
    expect(body?.series.map((one) => [one.name, one.values])).toEqual([
      ['{a="1"}', [1, 2, null]],
      ['{a="2"}', [null, 5, null]],
    ])
  })
  it('returns nothing without a numeric field', () => {
    expect(graphOf([frame({}, [1], [null])], { from: 0, to: 1 })).toBeUndefined()
    expect(graphOf([], { from: 0, to: 1 })).toBeUndefined()
  })
})

describe('tableOf', () => {
  it('shows the rows of a frame without a time field', () => {
    const plain: Frame = {
      schema: {
        name: undefined,
        refId: undefined,
        meta: undefined,
        fields: [
          { name: 'n', type: 'number', labels: undefined, config: undefined },
          { name: 's', type: 'string', labels: undefined, config: undefined },
        ],
      },
      data: {
        values: [
          [1, 2],
          ['a', null],
        ],
      },
    }
    expect(tableOf(plain, clock).rows.map((row) => row.map((cell) => cell.t))).toEqual([
      ['1', 'a'],
      ['2', ''],
    ])
  })
})

describe('seriesName', () => {
  it('formats the metric and labels as in the query language', () => {
    const one = frame({ __name__: 'up', job: 'a"b' }, [], [])
    expect(seriesName(one, one.schema.fields[1]!)).toBe('up{job="a\\"b"}')
  })
})
