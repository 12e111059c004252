import { expect, it } from 'vitest'
import { ancestorsOf, findSpans, millisText, nextAmong, visibleRows } from './spans'

const details = '{"kind":"server","tags":[{"key":"http.method","type":"string","value":"GET"},{"key":"code","value":500}]}'
const spans = [0, 1, 2, 1, 0].map((depth, at) => ({
  id: `a${at}`,
  name: `step ${at}`,
  service: at % 2,
  depth,
  start: 0,
  duration: 1,
  isError: at === 2,
  details: at === 3 ? details : '{}',
}))
const trace = { id: '', start: 0, duration: 1, spans, services: ['shop', 'bank'].map((name) => ({ name, colour: 'red', tags: '[]' })) }

it('hides the descendants of a collapsed span, but not that one of them failed', () => {
  expect(visibleRows(spans, new Set([0, 1])).map(({ index, hidesError }) => [index, hidesError])).toEqual([
    [0, true],
    [4, false],
  ])
  expect([2, 3, 4].map((index) => ancestorsOf(spans, index))).toEqual([[1, 0], [0], []])
})

it.each([
  ['BANK', [1, 3]],
  ['bank a1', [1]],
  ['http.method=get code=500 kind=server', [3]],
  ['code=404', []],
  ['value', []],
  ['(', []],
  [' ', []],
])('finds %s', (text, found) => expect(findSpans(trace, text)).toEqual(found))

it('goes round the matches', () => expect([nextAmong([1, 3], 1), nextAmong([1, 3], 3), nextAmong([1, 3], 1, true)]).toEqual([3, 1, 3]))

it('writes durations', () =>
  expect([0, 0.25, 12.345, 250.4, 1500].map(millisText)).toEqual(['0 ms', '250 µs', '12.35 ms', '250 ms', '1.5 s']))
