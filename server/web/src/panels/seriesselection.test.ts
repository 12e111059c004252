import { expect, test } from 'vitest'
import { namesOff, revealed, selectionFor, toggled, type SeriesSelection } from './seriesselection'

const series = [{ name: 'a' }, { name: 'b', hidden: { viz: true } }, { name: 'c' }, { name: 'c', hidden: { viz: true, legend: true } }]
const off = (chosen: SeriesSelection | null): string[] => [...namesOff(series, selectionFor(series, chosen))]

test('a hidden series is off until it is selected, and does not hide another of its name', () => {
  expect(off(null)).toEqual(['b'])
  expect(off(toggled(selectionFor(series, null), 'b'))).toEqual([])
  expect(series.map((one) => revealed(one).hidden?.viz ?? false)).toEqual([false, false, false, true])
})

test('a selection of series that have gone does not leave the chart empty', () => {
  expect(off({ shows: true, names: ['gone'] })).toEqual(['b'])
  expect(off({ shows: true, names: ['gone', 'b'] })).toEqual(['a', 'c'])
})
