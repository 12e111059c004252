import { afterAll, expect, it } from 'vitest'
import { locale } from './i18n'
import { parseNumber } from './typednumber'

afterAll(() => void (locale.value = 'en'))

it.each([
  ['en', '0,95', 0.95],
  ['en', '0,125', 0.125],
  ['en', '-2.5e3', -2500],
  ['en', '1.000', 1],
  ['en', '1,000', undefined],
  ['en', '1,000.5', undefined],
  ['de', '2,5', 2.5],
  ['de', '2.5', 2.5],
  ['de', '1,125', 1.125],
  ['de', '1.000', undefined],
  ['en', '5x', undefined],
  ['en', '1e999', undefined],
  ['en', '', undefined],
])('in %s, parses "%s" as %s', (language, text, value) => {
  locale.value = language
  expect(parseNumber(text)).toBe(value)
})
