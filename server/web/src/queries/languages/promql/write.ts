import { AGGREGATIONS, OPERATOR_LEVELS, PARAMETERS, RANGE_FUNCTIONS, DEFAULT_RANGE, type Operation, type Parts } from './parts'
import { syntaxOf, VARIABLE } from './syntax'

/** `level` is the precedence of the outermost operator. A selector has none, and its `offset` is not yet part of the text. */
type Rendered = { text: string; level: number; offset?: string }

const ATOM = OPERATOR_LEVELS.length

const isPlain = (name: string, pattern: RegExp): boolean => pattern.test(name.replace(VARIABLE, 'x'))
const labelText = (name: string): string => (isPlain(name, /^[a-z_]\w*$/i) ? name : JSON.stringify(name))
const whole = ({ text, offset = '' }: Rendered): string => text + offset

export function selectorText({ metric = '', filters = [] }: Parts): string {
  const name = metric.trim()
  const inFront = isPlain(name, /^[a-z_:][\w:]*$/i) ? name : ''
  const matchers = [
    ...(name && !inFront ? [JSON.stringify(name)] : []),
    ...filters.flatMap(({ label, operator = '=', value = '' }) =>
      label?.trim() ? labelText(label.trim()) + operator + JSON.stringify(value) : [],
    ),
  ]
  return matchers.length > 0 ? `${inFront}{${matchers.join(', ')}}` : inFront
}

/** Anything other than a selector needs a subquery. */
function rangeText(inner: Rendered, range: string): string {
  if (inner.offset !== undefined && !range.replace(VARIABLE, '').includes(':')) return `${inner.text}[${range}]${inner.offset}`
  const series = inner.level < ATOM || inner.offset ? `(${whole(inner)})` : inner.text
  return `${series}[${range.replace(VARIABLE, '').includes(':') ? range : `${range}:`}]`
}

function withOperator(inner: Rendered, { id, operand = '', modifiers = '', operandFirst }: Operation, level: number): Rendered {
  if (!operand.trim()) return inner
  const other = syntaxOf(operand)?.name === 'BinaryExpr' ? `(${operand.trim()})` : operand.trim()
  const needsBrackets = inner.level < level || (inner.level === level && (operandFirst || id === '^'))
  const series = needsBrackets ? `(${whole(inner)})` : whole(inner)
  const [left, right] = operandFirst ? [other, series] : [series, other]
  return { text: [left, id, modifiers.trim(), right].filter(Boolean).join(' '), level }
}

function applyOperation(inner: Rendered, operation: Operation): Rendered {
  const { id, range, grouping = 'by', labels = [], parameter, arguments: more } = operation
  if (!id) return inner
  const level = OPERATOR_LEVELS.findIndex((operators) => operators.includes(id))
  if (level >= 0) return withOperator(inner, operation, level)
  const series = RANGE_FUNCTIONS.includes(id) ? rangeText(inner, range || DEFAULT_RANGE) : whole(inner)
  const isGrouped = AGGREGATIONS.includes(id) && (labels.length > 0 || grouping === 'without')
  const head = isGrouped ? `${id} ${grouping} (${labels.map(labelText).join(', ')}) ` : id
  return { text: `${head}(${[parameter || PARAMETERS[id], series, more].filter(Boolean).join(', ')})`, level: ATOM }
}

/** Omits filters without a label and operators without an operand. */
export function promqlText(parts: Parts): string {
  const selector: Rendered = { text: selectorText(parts), level: ATOM, offset: parts.offset ? ` offset ${parts.offset}` : '' }
  return selector.text && whole((parts.operations ?? []).reduce(applyOperation, selector))
}
