// Parses PromQL into the builder's model. If the model cannot represent part of a query, parsing fails, so nothing is dropped.
import { isDeepEqual, parseJson } from '../../../editor/json'
import {
  AGGREGATIONS,
  ARGUMENTS,
  FUNCTIONS,
  OPERATORS,
  PARAMETERS,
  RANGE_FUNCTIONS,
  type LabelFilter,
  type Operation,
  type Parts,
} from './parts'
import { syntaxOf, type Syntax } from './syntax'
import { promqlText } from './write'

const childNamed = (node: Syntax | undefined, name: string): Syntax | undefined => node?.children.find((child) => child.name === name)
const followedBy = (parts: Parts | undefined, operation: Operation): Parts | undefined =>
  parts && { ...parts, operations: [...(parts.operations ?? []), operation] }

/** Variables are escaped inside quotes but not inside backticks, so backticks around a variable cannot be converted to quotes. */
function stringOf(literal: string): string | undefined {
  if (literal.startsWith('`')) return /\$[\w{]/.test(literal) ? undefined : literal.slice(1, -1)
  const value = parseJson(literal.startsWith("'") ? `"${literal.slice(1, -1)}"` : literal)
  return typeof value === 'string' ? value : undefined
}

const labelOf = ({ name, text }: Syntax): string | undefined => (name === 'QuotedLabelName' ? stringOf(text) : text)

function selectorOf(node: Syntax): Parts | undefined {
  let metric = childNamed(node, 'Identifier')?.text
  const filters: LabelFilter[] = []
  for (const matcher of childNamed(node, 'LabelMatchers')?.children ?? []) {
    const [name, operator, literal] = matcher.children
    if (matcher.name === 'QuotedLabelName' && !metric) {
      metric = stringOf(matcher.text)
      if (!metric) return undefined
      continue
    }
    const [label, value] = [name && labelOf(name), literal && stringOf(literal.text)]
    if (!label || !operator || value === undefined) return undefined
    filters.push({ label, operator: operator.text, value })
  }
  return metric || filters.length > 0 ? { metric: metric ?? '', filters } : undefined
}

/** The argument of a range function, and its range. */
function rangeOf(node: Syntax): [Parts | undefined, string] {
  const [inner, , offset] = node.children
  if (node.name === 'OffsetExpr' && inner?.name === 'MatrixSelector' && offset) {
    const [parts, range] = rangeOf(inner)
    return [parts && { ...parts, offset: offset.text }, range]
  }
  const isRange = node.name === 'SubqueryExpr' || (node.name === 'MatrixSelector' && inner?.name === 'VectorSelector')
  return inner && isRange ? [partsOf(inner), node.text.slice(inner.text.length).trim().slice(1, -1).trim()] : [undefined, '']
}

function groupingOf(node: Syntax): Operation | undefined {
  const modifier = childNamed(node, 'AggregateModifier')
  const labels = (childNamed(modifier, 'GroupingLabels')?.children ?? []).map(labelOf)
  if (!labels.every((label) => label !== undefined)) return undefined
  return { grouping: childNamed(modifier, 'Without') ? 'without' : 'by', labels }
}

function callOf(node: Syntax): Parts | undefined {
  const id = node.children[0]?.text.toLowerCase() ?? ''
  const given = [...(childNamed(node, 'FunctionCallBody')?.children ?? [])]
  const parameter = id in PARAMETERS ? given.shift()?.text : undefined
  const [series, ...more] = given
  const grouping = AGGREGATIONS.includes(id) ? groupingOf(node) : {}
  const isKnown = [RANGE_FUNCTIONS, AGGREGATIONS, FUNCTIONS].some((ids) => ids.includes(id))
  if (!isKnown || !series || !grouping || (more.length > 0 && !(id in ARGUMENTS))) return undefined
  const [parts, range] = RANGE_FUNCTIONS.includes(id) ? rangeOf(series) : [partsOf(series)]
  return followedBy(parts, {
    id,
    ...grouping,
    ...(range && { range }),
    ...(parameter && { parameter }),
    ...(more.length > 0 && { arguments: more.map(({ text }) => text).join(', ') }),
  })
}

function binaryOf({ children: [left, operator, ...rest] }: Syntax): Parts | undefined {
  const [right, id] = [rest.pop(), operator?.text.toLowerCase() ?? '']
  if (!left || !right || !OPERATORS.includes(id)) return undefined
  const operandFirst = left.name === 'NumberDurationLiteral' || left.text === 'time()'
  const [series, other] = operandFirst ? [right, left] : [left, right]
  const operand = ((other.name === 'ParenExpr' && childNamed(other, 'BinaryExpr')) || other).text
  return followedBy(partsOf(series), { id, operand, operandFirst, modifiers: rest.map(({ text }) => text).join(' ') })
}

function partsOf(node: Syntax): Parts | undefined {
  const [inner, , offset] = node.children
  if (node.name === 'VectorSelector') return selectorOf(node)
  if (node.name === 'FunctionCall' || node.name === 'AggregateExpr') return callOf(node)
  if (node.name === 'BinaryExpr') return binaryOf(node)
  // A variable in parentheses may expand to a whole expression, which needs the parentheses.
  if (node.name === 'ParenExpr') return inner && !inner.text.startsWith('$') ? partsOf(inner) : undefined
  const selector = node.name === 'OffsetExpr' && inner?.name === 'VectorSelector' ? selectorOf(inner) : undefined
  return selector && offset && { ...selector, offset: offset.text }
}

function parseQuery(text: string): Parts | undefined {
  const syntax = syntaxOf(text)
  return syntax && partsOf(syntax)
}

/** Returns undefined unless the builder would generate an equivalent query. */
export function promqlParts(text: string): Parts | undefined {
  if (!text.trim()) return {}
  const parts = parseQuery(text)
  return parts && isDeepEqual(parts, parseQuery(promqlText(parts))) ? parts : undefined
}
