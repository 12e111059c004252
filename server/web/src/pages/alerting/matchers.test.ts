import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { matchesEverything, matcherText, operatorOf, parseMatcher, parseMatchers, tripleOf, withOperator } from './matchers'

const matcher = (text: string) => parseMatcher(text) ?? expect.fail(text)

describe('parseMatcher', () => {
  it.each([
    ['team=core', 'team="core"'],
    ['team = core', 'team=" core"'],
    ['a=~x|y', 'a=~"x|y"'],
    ['a!=b=c', 'a!="b=c"'],
    ['a!~', 'a!~""'],
    ['a="b"', 'a="\\"b\\""'],
  ])('parses %s', (text, written) => {
    expect(matcherText(matcher(text))).toBe(written)
  })
  it.each(['', 'team', '=core', '!=x'])('rejects %j', (text) => expect(parseMatcher(text)).toBeUndefined())
  it('preserves every operator', () => {
    for (const operator of ['=', '!=', '=~', '!~']) expect(operatorOf(withOperator(matcher('a=b'), operator))).toBe(operator)
  })
})

describe('isTooWide', () => {
  it.each([
    [['team=core'], false],
    [['team=~.*'], true],
    [['team!=core'], false],
    [[], true],
    [['team=~.*', 'zone=eu'], false],
  ])('%j', (texts, expected) => expect(matchesEverything(texts.map(matcher))).toBe(expected))
})

type Vector = { text: string; matchers: string[][] | null }
const vectors = JSON.parse(readFileSync(join(import.meta.dirname, '../../../../../tests/vectors/matchers.json'), 'utf8')) as Vector[]

it.each(vectors)('parses $text as the server does, and round-trips it', ({ text, matchers }) => {
  const parsed = parseMatchers(text)
  expect(parsed?.map(tripleOf) ?? null).toEqual(matchers)
  expect(parseMatchers((parsed ?? []).map(matcherText).join(', '))).toEqual(parsed ?? [])
})
