// Maps data source types to query languages. A separate module, so that alert rules can use it without loading the editors.
const TYPES = [
  ['promql', /prometheus|victoriametrics-metrics|^metrics-dashboard-self$/],
  ['logql', /^loki$/],
  ['influx', /^influxdb$/],
  ['sql', /postgres|^mysql$|^mariadb$/],
  ['graphite', /^graphite$/],
  ['lucene', /elasticsearch|opensearch/],
  ['test', /testdata/],
  ['expression', /^__expr__$/],
] as const

export type LanguageName = (typeof TYPES)[number][0]

export const languageName = (type: string): LanguageName | undefined => TYPES.find(([, types]) => types.test(type))?.[0]

/** An Elasticsearch query that counts all documents by the data source's time field. */
export const COUNT_OVER_TIME = {
  query: '',
  metrics: [{ id: '1', type: 'count' }],
  bucketAggs: [{ id: '2', type: 'date_histogram', settings: { interval: 'auto' } }],
}
