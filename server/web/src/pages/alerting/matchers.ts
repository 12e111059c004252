// Which alerts a silence is about: `team="core"`, `instance=~"web-.*"`.
import type { Matcher } from '../../api/alerting'

export const OPERATORS = ['=', '!=', '=~', '!~'] as const
export type Operator = (typeof OPERATORS)[number]

export const operatorOf = (matcher: Matcher): Operator => (matcher.isRegex ? (matcher.isEqual ? '=~' : '!~') : matcher.isEqual ? '=' : '!=')
export const withOperator = (matcher: Matcher, operator: string): Matcher => ({
  ...matcher,
  isRegex: operator.endsWith('~'),
  isEqual: !operator.startsWith('!'),
})
export const matcherText = (matcher: Matcher): string => `${matcher.name}${operatorOf(matcher)}${JSON.stringify(matcher.value)}`

/** What a link in a message says: `name=value`, the value as it is. */
export function parseMatcher(text: string): Matcher | undefined {
  const [, name, operator, value] = /^\s*([^=!~\s]+)\s*(=~|!~|!=|=)(.*)$/s.exec(text) ?? []
  return name && operator ? withOperator({ name, value: value ?? '', isRegex: false, isEqual: true }, operator) : undefined
}

/** Whether labels fit all matchers; undefined if an expression cannot be read here. */
export function fits(matchers: Matcher[], labels: Record<string, string>): boolean | undefined {
  try {
    return matchers.every(
      ({ name, value, isRegex, isEqual }) =>
        (isRegex ? new RegExp(`^(?:${value})$`, 's').test(labels[name] ?? '') : (labels[name] ?? '') === value) === isEqual,
    )
  } catch {
    return undefined
  }
}

/** Whether a silence would hold all alerts: none of its matchers refuses one without labels. */
export const isTooWide = (matchers: Matcher[]): boolean => fits(matchers, {}) === true

export const matcherOf = ([name = '', operator = '=', value = '']: string[]): Matcher =>
  withOperator({ name, value, isRegex: false, isEqual: true }, operator)
export const tripleOf = (matcher: Matcher): string[] => [matcher.name, operatorOf(matcher), matcher.value]
/** Without the rows of a form that were left empty. */
export const namedMatchers = (matchers: Matcher[]): Matcher[] =>
  matchers.map((one) => ({ ...one, name: one.name.trim() })).filter((one) => one.name !== '')

const unquoted = (text: string): string =>
  /^".*"$/s.test(text) ? text.slice(1, -1).replace(/\\(["\\n])/g, (_, sign: string) => (sign === 'n' ? '\n' : sign)) : text

/** `{team="core", job=~db.*}`, with or without braces and quotes; undefined if a part is no matcher. */
export function parseMatchers(text: string): Matcher[] | undefined {
  const parts =
    text
      .trim()
      .replace(/^\{(.*)\}$/s, '$1')
      .match(/(?:"(?:\\.|[^"\\])*"|\{[^{}]*\}|[^,])+/gs) ?? []
  const matchers = parts.filter((part) => part.trim()).map(parseMatcher)
  return matchers.every((one) => one !== undefined)
    ? matchers.map((one) => ({ ...one, name: unquoted(one.name), value: unquoted(one.value.trim()) }))
    : undefined
}
