import { textAt, type JsonObject } from '../editor/json'
import { msg } from '../ui/i18n'
import { choice, flag } from './form/setting'
import { LUCENE } from './languages/elasticsearch'
import { EXPRESSIONS } from './languages/expression'
import { GRAPHITE } from './languages/graphite'
import { FLUX, INFLUXQL } from './languages/influx'
import type { QueryLanguage } from './languages/language'
import { LOGQL } from './languages/loki'
import { PROMQL } from './languages/prometheus'
import { SQL } from './languages/sql'
import { TEST_DATA } from './languages/testdata'
import { NO_SCOPE } from './scope'
import { OTHER_PANEL, refOf, sourceBehind, type Source, type SourceRef } from './sources'
import { languageName, type LanguageName } from './sourcetypes'

const BY_NAME: Record<LanguageName, QueryLanguage> = {
  promql: PROMQL,
  logql: LOGQL,
  influx: INFLUXQL,
  sql: SQL,
  graphite: GRAPHITE,
  lucene: LUCENE,
  test: TEST_DATA,
  expression: EXPRESSIONS,
}

const OF_OTHER_PANEL: QueryLanguage = { fresh: () => ({}), settings: [flag('withTransforms', msg('query.withItsTransformations'))] }
const BUILT_IN: QueryLanguage = {
  fresh: () => ({ queryType: 'randomWalk' }),
  settings: [choice('queryType', msg('query.scenario'), { randomWalk: msg('alerting.randomWalk') })],
}

/** Undefined for a source whose queries can be edited as JSON only. */
export function languageOf(source: Source): QueryLanguage | undefined {
  if (source.uid === OTHER_PANEL.uid) return OF_OTHER_PANEL
  if (source.uid === 'grafana') return BUILT_IN
  const name = languageName(source.type)
  return source.jsonData['version'] === 'Flux' ? FLUX : name && BY_NAME[name]
}

export function newQuery(datasource: SourceRef, refId: string, scope = NO_SCOPE): JsonObject {
  const source = sourceBehind(datasource, scope)
  return { refId, datasource, ...languageOf(source)?.fresh() }
}

export const languageOfQuery = (query: JsonObject): QueryLanguage | undefined =>
  languageOf(sourceBehind(refOf(query['datasource']), NO_SCOPE))

/** Undefined where the language has no text. */
export function writtenText(query: JsonObject): string | undefined {
  const path = languageOfQuery(query)?.text?.path
  return path && textAt(query, path)
}

/** Nothing is written yet that a source could answer. */
export const isBlank = (query: JsonObject): boolean =>
  writtenText(query)?.trim() === '' && !query['measurement'] && languageOfQuery(query) !== LUCENE
