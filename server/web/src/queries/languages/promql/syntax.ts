import { parser } from '@prometheus-io/lezer-promql'

/** A syntax node of the Prometheus grammar, with its source text. */
export type Syntax = { name: string; text: string; children: Syntax[] }
type ParsedNode = ReturnType<typeof parser.parse>['topNode']

const MAX_LENGTH = 10_000
export const VARIABLE = /\$\w+|\$\{[^}]*\}/g
const STRING_OR_DURATION = /("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`)|(\[[^\]]*\]|\boffset\s+[^\s,)]+)|\$\w+|\$\{[^}]*\}/g

/** Replaces variables with digits in durations and with letters elsewhere. The length is unchanged, so positions stay valid. */
const withoutVariables = (text: string): string =>
  text.replace(
    STRING_OR_DURATION,
    (found, quoted?: string, duration?: string) =>
      quoted ?? found.replace(VARIABLE, (variable) => (duration ? '1' : 'x').repeat(variable.length)),
  )

/** Returns undefined if the text has a syntax error or a comment. */
export function syntaxOf(text: string): Syntax | undefined {
  if (text.length > MAX_LENGTH) return undefined
  let isClean = true
  const copy = (node: ParsedNode): Syntax => {
    isClean &&= !node.type.isError && node.name !== 'LineComment'
    const children: Syntax[] = []
    for (let child = node.firstChild; child; child = child.nextSibling) children.push(copy(child))
    return { name: node.name, text: text.slice(node.from, node.to), children }
  }
  const [expression] = copy(parser.parse(withoutVariables(text)).topNode).children
  return isClean ? expression : undefined
}
