import { expect, test } from 'vitest'
import { stepTowardsOrder } from './tileorder'

const nearer = (shown: string, wanted: string, max: number): string => stepTowardsOrder([...shown], [...wanted], max).join('')

test('at most the allowed number of tiles move, starting with the first', () => {
  expect([0, 1, 2, 9].map((max) => nearer('abcde', 'edcba', max))).toEqual(['abcde', 'eabcd', 'edabc', 'edcba'])
})

test('adding or removing tiles does not count as a move', () => {
  expect(nearer('abc', 'xayc', 0)).toBe('xayc')
  expect(nearer('abc', 'cxa', 0)).toBe('acx')
})

test('the target order itself is returned once it is reached', () => {
  const wanted = [...'bac']
  expect(stepTowardsOrder([...'abc'], wanted, 1)).toBe(wanted)
})
