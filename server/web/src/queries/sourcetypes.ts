// What a data source type can do. A separate module, so that alert rules can use it without loading the editors.
import { sourceTypes, type TypeSummary } from '../api/sourcetypes'

export const typeAmong = <T extends TypeSummary>(types: T[], type: string): T | undefined =>
  types.find(({ id, aliases }) => id === type || aliases.includes(type))

export const typeOf = (type: string): TypeSummary | undefined => typeAmong(sourceTypes.value, type)
export const typeName = (type: string): string => typeOf(type)?.title ?? typeOf(type)?.name ?? type

type Capability = 'queries' | 'exemplars' | 'metricMetadata' | 'remoteWrite' | 'rules' | 'alerts'
export const can = (type: string, capability: Capability): boolean => typeOf(type)?.capabilities.includes(capability) ?? false

const LANGUAGES = [
  'promql',
  'logql',
  'influx',
  'sql',
  'graphite',
  'lucene',
  'chsql',
  'matchers',
  'logsql',
  'httprows',
  'httpcolumns',
  'spansearch',
  'traceql',
  'awsmetrics',
  'staticframe',
  'test',
  'expression',
] as const
export type LanguageName = (typeof LANGUAGES)[number]

export const isMysqlDialect = (type: string): boolean => typeOf(type)?.language === 'mysql'

/** Undefined for a type that has no query editor. */
export function languageName(type: string): LanguageName | undefined {
  if (type === '__expr__') return 'expression'
  if (!can(type, 'queries')) return undefined
  return isMysqlDialect(type) ? 'sql' : LANGUAGES.find((name) => name === typeOf(type)?.language)
}

/** An Elasticsearch query that counts all documents by the data source's time field. */
export const COUNT_OVER_TIME = {
  query: '',
  metrics: [{ id: '1', type: 'count' }],
  bucketAggs: [{ id: '2', type: 'date_histogram', settings: { interval: 'auto' } }],
}
