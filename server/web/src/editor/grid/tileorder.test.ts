import { expect, test } from 'vitest'
import { nearerOrder } from './tileorder'

const nearer = (shown: string, wanted: string, most: number): string => nearerOrder([...shown], [...wanted], most).join('')

test('no more tiles move than are allowed, the first ones first', () => {
  expect([0, 1, 2, 9].map((most) => nearer('abcde', 'edcba', most))).toEqual(['abcde', 'eabcd', 'edabc', 'edcba'])
})

test('tiles come and go without a move', () => {
  expect(nearer('abc', 'xayc', 0)).toBe('xayc')
  expect(nearer('abc', 'cxa', 0)).toBe('acx')
})

test('the wanted order itself is the end', () => {
  const wanted = [...'bac']
  expect(nearerOrder([...'abc'], wanted, 1)).toBe(wanted)
})
