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
