import { expect, test } from 'vitest'
import { isLabel, readFilter, writeFilter } from './labelfilter'

test('readFilter takes what shared links have', () => {
  expect(readFilter('job|=|api')).toEqual({ label: 'job', operation: '=', value: 'api' })
  expect(readFilter('path|=~|a__gfp__b')).toEqual({ label: 'path', operation: '=~', value: 'a|b' })
  expect(readFilter('job|=~|a|b')?.value).toBe('a|b')
  expect(readFilter('job,Job name|=|api')?.label).toBe('job')
  expect(readFilter('job|=|')).toEqual({ label: 'job', operation: '=', value: '' })
  expect(['', 'job', 'job|=', '|=|a'].map(readFilter)).toEqual([null, null, null, null])
})

test('one of several values is a regular expression', () => {
  expect(readFilter('host|=__gfp__|a.b|c')).toEqual({ label: 'host', operation: '=~', value: String.raw`a\.b|c` })
  expect(readFilter('host|!=__gfp__|a')?.operation).toBe('!~')
})

test('what was written is read back', () => {
  const filter = { label: 'path', operation: '!~', value: 'a|b, c' }
  expect(readFilter(writeFilter(filter))).toEqual(filter)
})

test('isLabel refuses what no query takes', () => {
  expect(['job', 'service.name', 'a"', 'a\\', 'a,b', ''].map(isLabel)).toEqual([true, true, false, false, false, false])
})
