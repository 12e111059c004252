// The queries of a panel, and the data source that the panel names for them.
import type { JsonObject } from '../editor/json'
import { EXPRESSION, MIXED, refOf, usualSource, type SourceRef } from './sources'

export function sourceOfTarget(panel: JsonObject, target: JsonObject): SourceRef {
  const source = refOf(target['datasource'] ?? panel['datasource'])
  return source.uid === MIXED.uid ? usualSource() : source
}

/** The source that all queries share, or the mixed one. */
export function commonSource(sources: SourceRef[]): SourceRef | undefined {
  const asked = sources.filter((source) => source.uid !== EXPRESSION.uid)
  return asked.some((source) => source.uid !== asked[0]?.uid) ? MIXED : asked[0]
}

/** Where the panel's source changes with the queries, each of them names its own. */
export function withTargets(panel: JsonObject, targets: JsonObject[]): JsonObject {
  const sources = targets.map((target) => sourceOfTarget(panel, target))
  const datasource = commonSource(sources)
  if (!datasource || (panel['datasource'] && datasource.uid === refOf(panel['datasource']).uid)) return { ...panel, targets }
  return { ...panel, datasource, targets: targets.map((target, at) => ({ ...target, datasource: sources[at] })) }
}
