import { expect, it } from 'vitest'
import { completeVariable } from './variablecompletion'

it.each([
  ['/d/$|&x=1', '/d/${env}&x=1'],
  ['/d/${HO|', '/d/${host}'],
  ['/d/${ho|me}/x', '/d/${host}/x'],
  ['${env}|', undefined],
  ['$env/|', undefined],
])('completes %s', (marked, expected) => {
  const text = marked.replace('|', '')
  const { from, to, options } = completeVariable(text, marked.indexOf('|'), ['${env}', '${host}'], false)
  expect(options[0] && text.slice(0, from) + options[0] + text.slice(to)).toBe(expected)
})
