// Label matchers such as `team="core"` and `instance=~"web-.*"`.
import type { Matcher } from '../../api/alerting'
import { RULE_UID_LABEL } from './labelsets'

export const OPERATORS = ['=', '!=', '=~', '!~'] as const
export type Operator = (typeof OPERATORS)[number]

export const operatorOf = (matcher: Matcher): Operator => (matcher.isRegex ? (matcher.isEqual ? '=~' : '!~') : matcher.isEqual ? '=' : '!=')
export const withOperator = (matcher: Matcher, operator: string): Matcher => ({
  ...matcher,
  isRegex: operator.endsWith('~'),
  isEqual: !operator.startsWith('!'),
})
const quote = (text: string): string => `"${text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`
/** Formats a matcher so that parseMatchers() and the server can parse it. */
export const matcherText = (matcher: Matcher): string =>
  `${/[=!~,\s{}"]/.test(matcher.name) ? quote(matcher.name) : matcher.name}${operatorOf(matcher)}${quote(matcher.value)}`

/** The `matcher` parameter of a silence link: `name=value`, or both in quotes if that would be read differently. */
export const linkMatcherText = (name: string, value: string): string =>
  /[=!~"]/.test(name) || value.startsWith('~') ? `${quote(name)}=${quote(value)}` : `${name}=${value}`

/** The matchers of a link in our form or in Alertmanager's. Do not use them if one is `unreadable`: the rest would match more. */
export function linkedMatchers(query: URLSearchParams): { matchers: Matcher[]; unreadable: string | undefined } {
  const parts = [
    ...query.getAll('matcher').map((text) => ({ text, read: parseMatcher(text) })),
    ...query.getAll('filter').map((text) => ({ text, read: parseMatchers(text) })),
  ]
  return { matchers: parts.flatMap(({ read }) => read ?? []), unreadable: parts.find(({ read }) => !read)?.text }
}

/** Parses a `matcher` parameter. Its value is taken literally unless the name is in quotes. */
export function parseMatcher(text: string): Matcher | undefined {
  if (text.startsWith('"')) return parseMatchers(text)?.find((_one, _index, all) => all.length === 1)
  const [, name, operator, value] = /^\s*([^=!~\s][^=!~]*?)\s*(=~|!~|!=|=)(.*)$/s.exec(text) ?? []
  return name && operator ? withOperator({ name, value: value ?? '', isRegex: false, isEqual: true }, operator) : undefined
}

/**
 * Whether a silence would match all alerts, because every matcher is positive and accepts an alert without labels. The server checks
 * other regular expressions.
 */
export const matchesEverything = (matchers: Matcher[]): boolean =>
  matchers.every(({ value, isRegex, isEqual }) => isEqual && value === (isRegex ? '.*' : ''))

export const matcherOf = ([name = '', operator = '=', value = '']: string[]): Matcher =>
  withOperator({ name, value, isRegex: false, isEqual: true }, operator)
export const isRuleMatcher = (matcher: Matcher): boolean => matcher.name === RULE_UID_LABEL && operatorOf(matcher) === '='
export const tripleOf = (matcher: Matcher): string[] => [matcher.name, operatorOf(matcher), matcher.value]
/** Drops the form rows that were left empty. */
export const namedMatchers = (matchers: Matcher[]): Matcher[] =>
  matchers.map((one) => ({ ...one, name: one.name.trim() })).filter((one) => one.name !== '')

const unescapeValue = (text: string): string => text.replace(/\\(["\\n])/g, (_, sign: string) => (sign === 'n' ? '\n' : sign))

const NAME_PATTERN = /"((?:\\.|[^"\\])+)"|([^=!~,\s{}"]+)/.source
/** The comma in `{1,3}` does not end a bare value. */
const VALUE_PATTERN = /"((?:\\.|[^"\\])*)"\s*|(?![\s"])((?:\{\d+,\d*\}|[^,])*)/.source
/** A quoted or bare name, the operator, and a quoted or bare value. */
const NEXT_MATCHER = new RegExp(String.raw`\s*(?:${NAME_PATTERN})\s*(=~|!~|!=|=(?!~))\s*(?:${VALUE_PATTERN})(?:,\s*|$)`, 'gsy')

/**
 * Parses `{team="core", job=~db.*}`; braces and quotes are optional. Returns undefined if any matcher is invalid. See
 * tests/vectors/matchers.json.
 */
export function parseMatchers(text: string): Matcher[] | undefined {
  const whole = text.trim()
  const dropsLastBrace = whole.startsWith('{') || whole.split('}').length > whole.split('{').length
  const inner = (dropsLastBrace ? whole.replace(/^\{|\}$/g, '') : whole).trim()
  const parts = [...inner.matchAll(NEXT_MATCHER)]
  if (parts.map(([part]) => part).join('') !== inner) return undefined
  return parts.map(([, quotedName = '', name, operator = '', quotedValue, value = '']) =>
    matcherOf([name ?? unescapeValue(quotedName), operator, unescapeValue(quotedValue ?? value.trim())]),
  )
}
