// A panel's queries and its panel-level data source.
import type { JsonObject } from '../editor/json'
import { EXPRESSION, MIXED, refOf, defaultSource, type SourceRef } from './sources'

export function sourceOfTarget(panel: JsonObject, target: JsonObject): SourceRef {
  const source = refOf(target['datasource'] ?? panel['datasource'])
  return source.uid === MIXED.uid ? defaultSource() : source
}

/** The data source that all queries share, or else the mixed data source. */
export function commonSource(sources: SourceRef[]): SourceRef | undefined {
  const requested = sources.filter((source) => source.uid !== EXPRESSION.uid)
  return requested.some((source) => source.uid !== requested[0]?.uid) ? MIXED : requested[0]
}

/** If the panel's data source changes with the queries, each query gets an explicit data source. */
export function withTargets(panel: JsonObject, targets: JsonObject[]): JsonObject {
  const sources = targets.map((target) => sourceOfTarget(panel, target))
  const datasource = commonSource(sources)
  if (!datasource || (panel['datasource'] && datasource.uid === refOf(panel['datasource']).uid)) return { ...panel, targets }
  return { ...panel, datasource, targets: targets.map((target, at) => ({ ...target, datasource: sources[at] })) }
}
