// Turns a question such as "CPU by host" into PromQL over a data source's metrics. It only matches keywords.
import { msg, t, type PlainId } from '../../ui/i18n'

export type Question = { words: string[]; by: string[]; matchers: string[]; top: number; quantile: number; aggregation: string }
/** `expr` returns the unaggregated series. The question's matchers are inserted into each pair of braces. */
export type Candidate = { metric: string; title: string; expr: string; unit: string; aggregation: string }

const MAX_SUGGESTIONS = 6
const rate = (metric: string, matcher = ''): string => `rate(${metric}{${matcher}}[$__rate_interval])`
const DISKS = '{fstype!~"tmpfs|overlay|squashfs"}'

/** Queries for common terms with the usual exporters, where a metric name alone is not enough. */
const RECIPES: [words: string, title: PlainId, metric: string, expr: string, unit: string, aggregation: string][] = [
  [
    'cpu processor busy',
    msg('edit.cpuBusy'),
    'node_cpu_seconds_total',
    `1 - ${rate('node_cpu_seconds_total', 'mode="idle"')}`,
    'percentunit',
    'avg',
  ],
  [
    'cpu processor busy',
    msg('edit.cpuBusy'),
    'windows_cpu_time_total',
    `1 - ${rate('windows_cpu_time_total', 'mode="idle"')}`,
    'percentunit',
    'avg',
  ],
  [
    'cpu processor container',
    msg('edit.cpuCores'),
    'container_cpu_usage_seconds_total',
    rate('container_cpu_usage_seconds_total', 'image!=""'),
    'short',
    'sum',
  ],
  [
    'memory ram mem',
    msg('edit.memoryUsed'),
    'node_memory_MemAvailable_bytes',
    '1 - node_memory_MemAvailable_bytes{} / node_memory_MemTotal_bytes{}',
    'percentunit',
    'avg',
  ],
  [
    'memory ram mem container',
    msg('edit.memoryUsed'),
    'container_memory_working_set_bytes',
    'container_memory_working_set_bytes{image!=""}',
    'bytes',
    'sum',
  ],
  [
    'disk space filesystem storage full',
    msg('edit.diskUsed'),
    'node_filesystem_avail_bytes',
    `1 - node_filesystem_avail_bytes${DISKS} / node_filesystem_size_bytes${DISKS}`,
    'percentunit',
    'max',
  ],
  [
    'disk space filesystem storage free',
    msg('edit.diskFree'),
    'node_filesystem_avail_bytes',
    `node_filesystem_avail_bytes${DISKS}`,
    'bytes',
    'min',
  ],
  ['memory ram mem free', msg('edit.memoryFree'), 'node_memory_MemAvailable_bytes', 'node_memory_MemAvailable_bytes{}', 'bytes', 'min'],
  [
    'network traffic bandwidth received',
    msg('edit.received'),
    'node_network_receive_bytes_total',
    rate('node_network_receive_bytes_total', 'device!="lo"'),
    'Bps',
    'sum',
  ],
  [
    'network traffic bandwidth sent',
    msg('edit.sent'),
    'node_network_transmit_bytes_total',
    rate('node_network_transmit_bytes_total', 'device!="lo"'),
    'Bps',
    'sum',
  ],
  ['up down availability target', msg('edit.targetsUp'), 'up', 'up{}', 'percentunit', 'avg'],
]
const SYNONYMS = [
  'host instance node hostname nodename server machine',
  'service job app application',
  'route path handler endpoint uri',
  'status code status_code',
  'disk device mountpoint',
  'interface device',
  'core cpu',
  'memory ram mem',
  'cpu processor',
  'latency duration slow',
  'error failed failure',
  'traffic request',
  'free avail available remaining unused left',
].map((line) => line.split(' '))
const STOP_WORDS = new Set(
  (
    'a all an and are do does for have how i in is many me much my number of on our over rate show still the there time to usage use ' +
    'used utilisation utilization we what where which with'
  ).split(' '),
)
const AGGREGATIONS = new Map(
  Object.entries({
    average: 'avg',
    avg: 'avg',
    mean: 'avg',
    max: 'max',
    maximum: 'max',
    highest: 'max',
    min: 'min',
    minimum: 'min',
    lowest: 'min',
    sum: 'sum',
  }),
)

const singular = (word: string): string => word.replace(/(?<=..[^su])s$/, '')
const synonymsOf = (word: string): string[] => [word, ...SYNONYMS.filter((group) => group.includes(word)).flat()]
const wordsOf = (text: string): string[] =>
  (text.match(/[\p{L}\d_:]+/gu) ?? []).filter((word) => !STOP_WORDS.has(word) && !AGGREGATIONS.has(word)).map(singular)

/** `99.9` and `999` are both 0.999. */
const quantileOf = (percent: string): number => Number(Number(percent) > 100 ? `0.${percent.replace('.', '')}` : `${percent}e-2`)

export function parseQuestion(text: string): Question {
  const MATCHER = /\b([a-z_]\w*)\s*(=~|!~|!=|=)\s*(?:"([^"]*)"|([^\s,]+))/gi
  const [TOP, QUANTILE] = [/\btop (\d{1,3})\b/, /\bp(\d+(?:\.\d+)?)\b|\b(\d+(?:\.\d+)?)(?:st|nd|rd|th) percentile/]
  const rest = text
    .replace(MATCHER, ' ')
    .toLowerCase()
    .replace(/\bper sec(ond)?\b/, ' ')
    .replace('response time', 'latency')
    .replace('median', 'p50')
    .replace(/\b(left|remaining|available|unused)\b/g, 'free')
  const [subject = '', ...groups] = rest
    .replace(TOP, ' ')
    .replace(QUANTILE, ' ')
    .split(/\b(?:by|per|each)\b/)
  const [, short, long] = QUANTILE.exec(rest) ?? []
  return {
    words: wordsOf(subject),
    by: wordsOf(groups.join(' ')),
    matchers: [...text.matchAll(MATCHER)].map(
      ([, label, operator, quoted, bare]) => `${label}${operator}${JSON.stringify(quoted ?? bare)}`,
    ),
    top: Number(TOP.exec(rest)?.[1] ?? 0),
    quantile: quantileOf(short ?? long ?? '95'),
    aggregation:
      rest
        .split(/\W+/)
        .map((word) => AGGREGATIONS.get(word))
        .find(Boolean) ?? '',
  }
}

/** Uses the Prometheus naming conventions: the suffix gives the type, and the word before it gives the unit. */
function plainCandidate(metric: string, quantile: number): Candidate {
  const [, stem = metric, ending] = /^(.*)_(total|count|sum|bucket)$/.exec(metric) ?? []
  const unit =
    [
      ['_bytes', 'bytes'],
      ['_seconds', 's'],
      ['_ratio', 'percentunit'],
      ['_percent', 'percent'],
      ['_celsius', 'celsius'],
    ].find(([word = '']) => stem.endsWith(word))?.[1] ?? 'short'
  const title = (ending === 'count' || ending === 'sum' ? metric : stem)
    .replace(/[_:]+/g, ' ')
    .replace(/^./, (first) => first.toUpperCase())
  if (ending === 'bucket')
    return { metric, title: `${title}, p${Math.round(quantile * 1e6) / 1e4}`, expr: rate(metric), unit, aggregation: 'sum' }
  if (!ending) return { metric, title, expr: `${metric}{}`, unit, aggregation: unit === 'bytes' || unit === 'short' ? 'sum' : 'avg' }
  const perSecond = ending === 'count' ? undefined : { bytes: 'Bps', s: 'percentunit' }[unit]
  return { metric, title, expr: rate(metric), unit: perSecond ?? 'ops', aggregation: 'sum' }
}

/** Returns 0 unless the name contains every word or a synonym. Whole words and short names score higher. */
function matchScore(metric: string, words: string[]): number {
  const name = metric.toLowerCase()
  const parts = name.split(/[_:]/).map(singular)
  const points = words.map((word) => {
    if (parts.includes(word) || singular(name) === word) return 3
    if (synonymsOf(word).some((other) => parts.includes(other))) return 2
    return Number(synonymsOf(word).some((other) => other.length > 2 && name.includes(other)))
  })
  return points.includes(0)
    ? 0
    : points.reduce((sum, one) => sum + one, 0) + 1 / (parts.length + (/_(sum|count|created|info)$/.test(name) ? 9 : 1))
}

export function candidatesFor({ words, quantile }: Question, metrics: string[]): Candidate[] {
  if (words.length === 0) return []
  const known = RECIPES.filter(
    ([about, , metric]) => words.every((word) => about.split(' ').includes(word)) && metrics.includes(metric),
  ).map(([, title, metric, expr, unit, aggregation]) => ({ metric, title: t(title), expr, unit, aggregation }))
  const named = metrics
    .filter((metric) => /^[\w:]+$/.test(metric))
    .map((metric) => ({ metric, points: matchScore(metric, words) }))
    .filter(({ points }) => points > 0)
    .toSorted((a, b) => b.points - a.points)
  return [...known, ...named.slice(0, MAX_SUGGESTIONS).map(({ metric }) => plainCandidate(metric, quantile))].slice(0, MAX_SUGGESTIONS)
}

export type Suggestion = {
  title: string
  expr: string
  legend: string
  unit: string
  /** The words after "by" that match no label of the metric. */ unknown: string[]
}

export function suggestionOf(question: Question, candidate: Candidate, labels: string[]): Suggestion {
  // Grouping by a label that the expression already fixes would have no effect.
  const free = labels.filter((label) => /^\w+$/.test(label) && !candidate.expr.includes(`{${label}="`))
  const labelFor = (word: string): string | undefined =>
    synonymsOf(word)
      .map((other) => free.find((label) => singular(label.toLowerCase()) === other))
      .find(Boolean) ?? free.find((label) => label.split('_').includes(word) && label !== '__name__')
  const by = [...new Set(question.by.flatMap((word) => labelFor(word) ?? []))]
  const series = candidate.expr.replace(/\{(.*?)\}/g, (_, own: string) =>
    own || question.matchers.length > 0 ? `{${[own, ...question.matchers].filter(Boolean).join(', ')}}` : '',
  )
  const isHistogram = candidate.metric.endsWith('_bucket')
  const grouped = `${question.aggregation || candidate.aggregation}${by.length > 0 ? ` by (${by.join(', ')}) ` : ''}(${series})`
  const all = isHistogram
    ? `histogram_quantile(${question.quantile}, sum by (${['le', ...by].join(', ')}) (${series}))`
    : question.top && by.length === 0
      ? series
      : grouped
  return {
    title: by.length > 0 ? t('edit.titleBy', candidate.title, question.by.filter(labelFor).join(', ')) : candidate.title,
    expr: question.top ? `topk(${question.top}, ${all})` : all,
    legend: by.map((label) => `{{${label}}}`).join(' ') || (question.top ? '__auto' : candidate.title),
    unit: candidate.unit,
    unknown: question.by.filter((word) => !labelFor(word)),
  }
}
