import { expect, test } from 'vitest'
import { dayAfterKey, weeksAround } from './month'

test('a month view starts with the week of the first day', () => {
  // 1 March 2026 is a Sunday.
  expect([0, 1, 6].map((weekStart) => weeksAround('2026-03-15', weekStart)[0]![0])).toEqual(['2026-03-01', '2026-02-23', '2026-02-28'])
  expect(weeksAround('2026-03-15', 1).at(-1)!.at(-1)).toBe('2026-04-05')
})

test.each([
  ['ArrowRight', false, '2024-04-01'],
  ['ArrowUp', false, '2024-03-24'],
  ['Home', false, '2024-03-25'],
  ['End', false, '2024-03-31'],
  ['PageUp', false, '2024-02-29'],
  ['PageDown', true, '2025-03-31'],
  ['a', false, undefined],
])('%s (shift: %s) moves from Sunday, 31 March 2024 to %s', (key, shiftKey, day) => {
  expect(dayAfterKey('2024-03-31', { key, shiftKey }, 1)).toBe(day)
})
