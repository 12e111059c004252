// Only the text of a target is stored. The builder parses it as a path wrapped in functions.
import { listAt, objectsAt, textAt, type JsonObject } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { code, list, text } from '../form/setting'
import { resource } from '../lookup'
import type { Source } from '../sources'
import type { QueryLanguage } from './language'

const FUNCTIONS = (
  'absolute alias aliasByMetric aliasByNode aliasByTags aliasSub asPercent averageSeries consolidateBy countSeries derivative ' +
  'diffSeries divideSeries exclude grep groupByNode groupByTags highestAverage highestCurrent highestMax integral keepLastValue limit ' +
  'maxSeries minSeries movingAverage movingMedian nonNegativeDerivative offset perSecond percentileOfSeries removeAboveValue ' +
  'removeBelowValue scale scaleToSeconds seriesByTag sortByMaxima sortByName summarize sumSeries timeShift transformNull'
).split(' ')
const MAX_NESTED = 50

/** The end of the first argument, or undefined if the brackets do not match. */
function endOfFirst(inner: string): number | undefined {
  let depth = 0
  let end = inner.length
  for (const { 0: sign, index } of inner.matchAll(/"[^"]*"|'[^']*'|[(){},]/g)) {
    depth += Number('({'.includes(sign)) - Number(')}'.includes(sign))
    if (depth < 0) return undefined
    if (sign === ',' && depth === 0) end = Math.min(end, index)
  }
  return depth === 0 ? end : undefined
}

export function graphiteParts(target: string): JsonObject | undefined {
  const functions: JsonObject[] = []
  let path = target.trim()
  while (functions.length < MAX_NESTED) {
    const [, name, inner = ''] = /^(\w+)\((.*)\)$/s.exec(path) ?? []
    if (!name) return /[()|]/.test(path) ? undefined : { path, functions }
    if (name === 'seriesByTag') return { path, functions }
    const end = endOfFirst(inner)
    if (end === undefined) break
    functions.unshift({ name, arguments: inner.slice(end + 1).trim() })
    path = inner.slice(0, end).trim()
  }
  return undefined
}

export const graphiteText = (parts: JsonObject): string =>
  objectsAt(parts, 'functions')
    .filter((one) => one['name'])
    .reduce(
      (inner, one) => `${textAt(one, 'name')}(${inner}${one['arguments'] ? `, ${textAt(one, 'arguments')}` : ''})`,
      textAt(parts, 'path'),
    )

/** `parent` is empty or ends with a dot. */
const childrenOf = async (source: Source, parent: string): Promise<string[]> =>
  listAt(await resource(source, 'metrics/find', { query: `${parent.replace(/\$\w+|\$\{[^}]*\}/g, '*')}*` })).map((node) =>
    textAt(node, 'text'),
  )
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('.') + 1)

export const GRAPHITE: QueryLanguage = {
  initial: () => ({ target: '' }),
  text: code('target', msg('explore.query'), { language: 'json', example: 'aliasByNode(servers.*.cpu, 1)' }),
  settings: [],
  builder: {
    isOn: (query) => !query['textEditor'],
    switched: (query, isOn) => ({ ...query, textEditor: !isOn }),
    textOf: graphiteText,
    read: graphiteParts,
    settings: [
      text('path', msg('query.series'), { topic: 'paths', example: 'servers.*.cpu', wide: true }),
      list(
        'functions',
        msg('query.functions'),
        [text('name', msg('query.function'), { topic: 'functions' }), text('arguments', msg('query.arguments'))],
        { add: [msg('query.addFunction'), () => ({})], order: 'manual' },
      ),
    ],
  },
  async words(source, before) {
    const parent = parentOf(before.split(/[\s(]/).at(-1) ?? '')
    return [...(await childrenOf(source, parent)), ...(parent ? [] : FUNCTIONS)]
  },
  async suggest(source, _query, topic, owner) {
    const parent = parentOf(textAt(owner, 'path'))
    return topic === 'functions' ? FUNCTIONS : ['*', ...(await childrenOf(source, parent))].map((name) => parent + name)
  },
}
