import { describe, expect, it } from 'vitest'
import { fits, isTooWide, matcherText, operatorOf, parseMatcher, parseMatchers, tripleOf, withOperator } from './matchers'

const matcher = (text: string) => parseMatcher(text) ?? expect.fail(text)

describe('parseMatcher', () => {
  it.each([
    ['team=core', 'team="core"'],
    ['team = core', 'team=" core"'],
    ['a=~x|y', 'a=~"x|y"'],
    ['a!=b=c', 'a!="b=c"'],
    ['a!~', 'a!~""'],
    ['a="b"', 'a="\\"b\\""'],
  ])('reads %s', (text, written) => {
    expect(matcherText(matcher(text))).toBe(written)
  })
  it.each(['', 'team', '=core', '!=x'])('refuses %j', (text) => expect(parseMatcher(text)).toBeUndefined())
  it('keeps each operator', () => {
    for (const operator of ['=', '!=', '=~', '!~']) expect(operatorOf(withOperator(matcher('a=b'), operator))).toBe(operator)
  })
})

describe('fits', () => {
  it.each([
    [['team=core'], true],
    [['team=cor'], false],
    [['team=~c.*'], true],
    [['team=~or'], false],
    [['team!=core'], false],
    [['team!~x.*'], true],
    [['team=core', 'zone=eu'], false],
    [['zone='], true],
  ])('%j', (texts, expected) => expect(fits(texts.map(matcher), { team: 'core' })).toBe(expected))
  it('says that it cannot read an expression', () => expect(fits([matcher('team=~(')], { team: 'core' })).toBeUndefined())
})

describe('isTooWide', () => {
  it.each([
    [['team=core'], false],
    [['team=~.*'], true],
    [['team!=core'], true],
    [[], true],
    [['team=~.*', 'zone=eu'], false],
  ])('%j', (texts, expected) => expect(isTooWide(texts.map(matcher))).toBe(expected))
})

it.each([
  [
    '{a="x, y", b=~"\\\\d+",}',
    [
      ['a', '=', 'x, y'],
      ['b', '=~', '\\d+'],
    ],
  ],
  [
    'a != x y , b=~c{1,2}',
    [
      ['a', '!=', 'x y'],
      ['b', '=~', 'c{1,2}'],
    ],
  ],
  ['', []],
  ['a', undefined],
])('several matchers are read of %j', (text, triples) => expect(parseMatchers(text)?.map(tripleOf)).toEqual(triples))
