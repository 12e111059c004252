// For each type of data source, ten queries that a newcomer types first, and their right results. The first is in the default run.
// A case is [what is entered, what Explore shows, the stand-in's response]. What is entered is the query's text, or the form's fields by
// their labels, where `press` names a button. The data of the real servers is in servers.mjs and servers.py.
import { traceOf } from '../traceserver.mjs'

/** Each series with its last value. */
const graph = (...lines) => ({ kind: 'graph', lines })
/** The header and each row. T stands for a time. */
const table = (...lines) => ({ kind: 'table', lines })
const logs = (...lines) => ({ kind: 'logs', lines })
const trace = (...lines) => ({ kind: 'trace', lines })
const nodes = (...lines) => ({ kind: 'nodes', lines })
const error = (pattern) => ({ kind: 'error', lines: [pattern] })
const NOTHING = { kind: 'nothing', lines: [] }

const NOW = Math.floor(Date.now() / 60_000) * 60_000
const TIMES = [9, 6, 3].map((minutes) => NOW - minutes * 60_000)
const iso = (time) => new Date(time).toISOString()
const refused = (status, body) => ({ status, body })

const PROMETHEUS = [
  ['up', graph(/^up\{instance=".*", job="itself"\} = 1$/)],
  ['up{job="itself"}', graph(/job="itself"\} = 1$/)],
  ['sum(up)', graph('sum(up) = 1')],
  ['count by (job) (up)', graph(/itself.* = 1$/)],
  ['rate(process_cpu_seconds_total[5m])', graph(/job="itself"\} = [\d.]+$/)],
  ['1 + 1', graph('1 + 1 = 2')],
  ['up == 0', NOTHING],
  ['cpu_usage', NOTHING],
  ['up[5m]', error(/range vector/)],
  ['rate(up)', error(/expected type range vector/)],
]

const ORDERS = ['id|region|amount|created_at', '1|north|1234.56|T', '2|south|987.65|T', '3|north|30.5|T', '4|north|30.5|T']
const SQL = [
  ['select * from orders', table(...ORDERS)],
  [{ Table: 'orders' }, table(...ORDERS)],
  ['select count(*) as n from orders;', table('n', '4')],
  ['select created_at, amount from orders limit 2', table('created_at|amount', 'T|1234.56', 'T|987.65')],
  ['select region, amount from orders where id > 2', table('region|amount', 'north|30.5', 'north|30.5')],
  ['select region, sum(amount) as total from orders group by 1 order by 1', table('region|total', 'north|1295.56', 'south|987.65')],
  ['select created_at as time, amount from orders where $__timeFilter(created_at) order by 1', graph('amount = 30.5')],
  ['select region from orders where id = 2', table('region', 'south')],
  ['select * from orders where id = 99', NOTHING],
  ['select * from customers', error(/customers.* exist/)],
]

const INFLUXDB = [
  ['SELECT mean("value") FROM "cpu" WHERE $timeFilter GROUP BY time($__interval)', graph('cpu.mean = 4')],
  [{ Measurement: 'cpu' }, graph('cpu.mean = 4')],
  ['SHOW MEASUREMENTS', table('name', 'cpu')],
  ['SHOW DATABASES', table('name', 'shop')],
  ['SHOW TAG VALUES WITH KEY = "host"', table('key|value', 'host|a', 'host|b')],
  ["SELECT * FROM cpu WHERE host = 'a'", graph('cpu.value = 3')],
  ['SELECT value FROM cpu GROUP BY host', graph(/host: a.* = 3$/, /host: b.* = 5$/)],
  ['SELECT count(value) FROM cpu', table(/^Time\|/, 'T|6')],
  ['SELECT * FROM memory', NOTHING],
  ['SELECT FROM cpu', error(/error parsing query/)],
]

const GRAPHITE = [
  ['servers.*.load', graph('servers.a.load = 3', 'servers.b.load = 5')],
  [{ Series: 'servers.a.load' }, graph('servers.a.load = 3')],
  ['servers.{a,b}.load', graph('servers.a.load = 3', 'servers.b.load = 5')],
  ['sumSeries(servers.*.load)', graph('sumSeries(servers.*.load) = 8')],
  ['aliasByNode(servers.*.load, 1)', graph('a = 3', 'b = 5')],
  ['alias(scale(servers.a.load, 10), "tenfold")', graph('tenfold = 30')],
  ['highestMax(servers.*.load, 1)', graph('servers.b.load = 5')],
  ['*', NOTHING],
  ['servers.c.load', NOTHING],
  ['average(servers.*.load)', error(/average/)],
]

const ofLoki = (resultType, result) => ({ status: 'success', data: { resultType, result } })
const streams = (...lines) => ofLoki('streams', [{ stream: { app: 'shop' }, values: lines.map((line, at) => [`${NOW - at}000000`, line]) }])
const matrix = (...metrics) =>
  ofLoki(
    'matrix',
    metrics.map((metric) => ({ metric, values: TIMES.map((time) => [time / 1000, '2']) })),
  )
const LOKI = [
  ['{app="shop"}', logs('paid', 'paid', 'declined'), streams('paid', 'paid', 'declined')],
  ['{app="shop"} |= "declined"', logs('declined'), streams('declined')],
  ['{app=~".+"} | json', logs('{"total":1234.56}'), streams('{"total":1234.56}')],
  ['({app="shop"})', logs('paid'), streams('paid')],
  ['count_over_time({app="shop"}[5m])', graph('{app="shop"} = 2'), matrix({ app: 'shop' })],
  ['sum by (app) (rate({app=~".+"}[1m]))', graph('{app="mail"} = 2', '{app="shop"} = 2'), matrix({ app: 'mail' }, { app: 'shop' })],
  [
    { Query: 'sum by (app) (count_over_time({app="shop"}[1h]))', Type: 'Instant' },
    table(/^Time\|app\|Value/, 'T|shop|12345'),
    ofLoki('vector', [{ metric: { app: 'shop' }, value: [NOW / 1000, '12345'] }]),
  ],
  ['{app="none"}', NOTHING, ofLoki('streams', [])],
  ['{}', error(/at least one regexp or equality matcher/), refused(400, 'queries require at least one regexp or equality matcher')],
  ['error', error(/syntax error/), refused(400, 'parse error at line 1, col 1: syntax error: unexpected IDENTIFIER')],
]

const jsonLines = (...entries) => entries.map((entry) => JSON.stringify(entry)).join('\n')
const entries = (...messages) => jsonLines(...messages.map((_msg, at) => ({ _time: iso(NOW - at), _msg, app: 'shop' })))
const COUNT_BY_APP = { __name__: 'n', app: 'shop' }
const VICTORIA_LOGS = [
  ['*', logs('paid', 'paid', 'declined'), entries('paid', 'paid', 'declined')],
  ['declined', logs('declined'), entries('declined')],
  ['app:shop', logs('paid'), entries('paid')],
  ['_time:5m | limit 1', logs('paid'), entries('paid')],
  ['* | stats count() n', table('Time|Line|n', '||12345'), jsonLines({ n: '12345' })],
  ['* | stats by (app) count() n', table('Time|Line|app|n', '||shop|2'), jsonLines({ app: 'shop', n: '2' })],
  [{ Query: '* | stats by (app) count() n', Type: 'Range' }, graph('n{app="shop"} = 2'), matrix(COUNT_BY_APP)],
  [
    { Query: '* | stats by (app) count() n', Type: 'Instant' },
    table(/^Time\|.*app$/, /^T\|12345\|.*shop$/),
    ofLoki('vector', [{ metric: COUNT_BY_APP, value: [NOW / 1000, '12345'] }]),
  ],
  ['nothing', NOTHING, ''],
  ['* | stats by (', error(/cannot parse/), refused(400, 'cannot parse `query` arg [* | stats by (]')],
]

const found = (response) => ({ responses: [response] })
const failed = (reason) => found({ status: 400, error: { root_cause: [{ reason }] } })
const buckets = (more) => ({ 2: { buckets: TIMES.map((key) => ({ key, doc_count: 7, ...more })) } })
const counts = found({ aggregations: buckets() })
const average = found({ aggregations: buckets({ 1: { value: 2.5 } }) })
const hitOf = (message, at) => ({ _id: `${at}`, _index: 'shop', _source: { '@timestamp': iso(NOW - at), message } })
const hits = (...messages) => found({ hits: { hits: messages.map(hitOf) } })
const ELASTICSEARCH = [
  ['status:500', graph('Count = 7'), counts],
  ['', graph('Count = 7'), counts],
  ['*', graph('Count = 7'), counts],
  [{ Aggregation: 'avg', Field: 'load' }, graph('Average load = 2.5'), average],
  [{ Aggregation: 'max', Field: 'load' }, graph('Max load = 2.5'), average],
  [{ Aggregation: 'logs' }, logs('paid', 'paid'), hits('paid', 'paid')],
  [{ Aggregation: 'raw_data' }, table(/message/, /\|paid/, /\|paid/), hits('paid', 'paid')],
  [{ 'Lucene query': 'nothing', Aggregation: 'logs' }, NOTHING, hits()],
  [{ Aggregation: 'avg' }, error(/Required one of fields/), failed('Required one of fields [field, script], but none were specified.')],
  ['status:(', error(/Failed to parse query/), failed('Failed to parse query [status:(]')],
]

const rowsOf = (types, ...data) => ({ meta: Object.entries(types).map(([name, type]) => ({ name, type })), data, rows: data.length })
const second = (time) => iso(time).replace('.000', '')
const CLICKHOUSE = [
  [
    'SELECT region, amount FROM orders',
    table('region|amount', 'north|1234.56', 'north|1234.56'),
    rowsOf({ region: 'String', amount: 'Float64' }, ['north', 1234.56], ['north', 1234.56]),
  ],
  [
    'SELECT * FROM orders',
    table('id|region|created_at', '1|north|T', '2|south|T'),
    rowsOf({ id: 'UInt32', region: 'String', created_at: 'DateTime' }, [1, 'north', second(TIMES[0])], [2, 'south', second(TIMES[1])]),
  ],
  ['SELECT 1', table('1', '1'), rowsOf({ 1: 'UInt8' }, [1])],
  ['SHOW TABLES', table('name', 'orders'), rowsOf({ name: 'String' }, ['orders'])],
  ['SELECT count() FROM orders;', table('count()', '12345'), rowsOf({ 'count()': 'UInt64' }, ['12345'])],
  ['SELECT now()', table('now()', 'T'), rowsOf({ 'now()': 'DateTime' }, [second(NOW)])],
  [
    'SELECT $__timeInterval(at) AS time, count() AS n FROM orders WHERE $__timeFilter(at) GROUP BY time ORDER BY time',
    graph('n = 2'),
    rowsOf({ time: 'DateTime', n: 'UInt64' }, ...TIMES.map((time) => [second(time), '2'])),
  ],
  [
    'SELECT at AS time, region, amount FROM orders',
    graph(/north.* = 2$/),
    rowsOf({ time: 'DateTime', region: 'String', amount: 'Float64' }, ...TIMES.map((time) => [second(time), 'north', 2])),
  ],
  ['SELECT id FROM orders WHERE id = 99', NOTHING, rowsOf({ id: 'UInt32' })],
  ['SELECT * FROM customers', error(/customers/), refused(404, "Code: 60. DB::Exception: Unknown table expression identifier 'customers'")],
]

const SHOPS = [
  { amount: 1234.56, shop: 'north' },
  { amount: 1234.56, shop: 'north' },
]
const SHOP_ROWS = table('amount|shop', '1234.56|north', '1234.56|north')
const SHOP_CSV = 'amount,shop\n1234.56,north\n1234.56,north'
const INFINITY = [
  [{ URL: '/orders' }, SHOP_ROWS, SHOPS],
  [{ URL: '/orders', 'Path of the rows': 'items' }, SHOP_ROWS, { items: SHOPS }],
  [{ URL: '/orders.csv', Type: 'csv' }, SHOP_ROWS, SHOP_CSV],
  [{ Source: 'Text', Text: JSON.stringify(SHOPS) }, SHOP_ROWS],
  [{ Type: 'csv', Source: 'Text', Text: SHOP_CSV }, SHOP_ROWS],
  [{ URL: '/status' }, table('users', '12345'), { users: 12345 }],
  [{ URL: '/orders', press: 'Add column', Field: 'shop' }, table('shop', 'north', 'north'), SHOPS],
  [{ URL: '/orders?shop=none' }, NOTHING, []],
  [{ URL: '/order' }, error(/404/), refused(404, 'Not Found')],
  [{ URL: '/orders.csv' }, error(/JSON/), SHOP_CSV],
]

const JSON_API = [
  [{ URL: '/orders', Field: '$[*].amount' }, table('amount', '1234.56', '1234.56'), SHOPS],
  [{ Field: '$[*].shop' }, table('shop', 'north', 'north'), SHOPS],
  [{ Field: '$.items[*].shop' }, table('shop', 'north', 'north'), { items: SHOPS }],
  [{ Field: '$..amount' }, error(/expected a path of names and indexes/), { items: SHOPS }],
  [{ Field: '$.users' }, table('users', '12345'), { users: 12345 }],
  [{ Field: 'users', Alias: 'Users' }, table('Users', '12345'), { users: 12345 }],
  [{ Field: '$[*].at', press: 'Add field', ' Field': '$[*].load' }, graph('load = 2'), TIMES.map((time) => ({ at: iso(time), load: 2 }))],
  [{ Field: '$[*].none' }, error(/matches nothing/), SHOPS],
  [{ URL: '/order', Field: '$[*].shop' }, error(/404/), refused(404, 'Not Found')],
  [{ Field: '$[*' }, error(/\$\[\*/), SHOPS],
]

const TRACE_ID = '4bf92f3577b34da6a3ce929d0e0e4736'
const ONE_TRACE = table('Trace ID|Trace name|Start time|Duration', `${TRACE_ID}|shop: step 0|T|8 s`)
const JAEGER = [
  [{ Service: 'shop' }, ONE_TRACE, traceOf(TRACE_ID, 2)],
  [{ Service: 'shop', Operation: 'step 0' }, ONE_TRACE, traceOf(TRACE_ID, 2)],
  [{ Service: 'shop', Tags: 'error=true' }, ONE_TRACE, traceOf(TRACE_ID, 2)],
  [{ Service: 'shop', 'Min duration': '1s' }, ONE_TRACE, traceOf(TRACE_ID, 2)],
  [{ Type: 'Trace ID', 'Trace ID': TRACE_ID }, trace('shop: step 0', 'cart: step 1'), traceOf(TRACE_ID, 2)],
  [{ Type: 'Service graph' }, nodes('cart', 'shop'), { data: [{ parent: 'shop', child: 'cart', callCount: 3 }] }],
  [{ Service: 'none' }, NOTHING, { data: [] }],
  [{}, error(/service/i), refused(400, { errors: [{ code: 400, msg: "parameter 'service' is required" }] })],
  [{ Type: 'Trace ID', 'Trace ID': 'abc' }, error(/not found/), refused(404, { errors: [{ code: 404, msg: 'trace not found' }] })],
  [{ Type: 'Trace ID', 'Trace ID': 'shop' }, error(/shop/), refused(400, { errors: [{ code: 400, msg: 'invalid trace ID "shop"' }] })],
]

const traceQl = (query) => ({ 'TraceQL or trace ID': query })
const START = `${NOW}000000`
const SEARCHED = {
  traces: [{ traceID: TRACE_ID, rootServiceName: 'shop', rootTraceName: 'pay', startTimeUnixNano: START, durationMs: 557 }],
}
const FOUND_TRACE = table(/^Trace ID\|/, new RegExp(`^${TRACE_ID}\\|T\\|shop\\|pay\\|557 ms`))
const SERVICE = { key: 'service.name', value: { stringValue: 'shop' } }
const SPAN = { traceId: TRACE_ID, spanId: '00f067aa0ba902b7', name: 'pay', startTimeUnixNano: START, endTimeUnixNano: `${NOW + 5}000000` }
const RATES = { series: [{ labels: [SERVICE], samples: TIMES.map((time) => ({ timestampMs: String(time), value: 2 })) }] }
const TEMPO = [
  [traceQl('{}'), FOUND_TRACE, SEARCHED],
  [traceQl('{resource.service.name="shop"}'), FOUND_TRACE, SEARCHED],
  [traceQl('{duration > 100ms}'), FOUND_TRACE, SEARCHED],
  [{ Type: 'Search' }, FOUND_TRACE, SEARCHED],
  [
    traceQl(TRACE_ID),
    trace('shop: pay'),
    { trace: { resourceSpans: [{ resource: { attributes: [SERVICE] }, scopeSpans: [{ spans: [SPAN] }] }] } },
  ],
  [traceQl('{} | rate() by (resource.service.name)'), graph(/shop.* = 2$/), RATES],
  [traceQl('{status=error}'), NOTHING, { traces: [] }],
  [traceQl('abc'), error(/not found/), refused(404, 'trace not found')],
  [traceQl('shop'), error(/parse error/), refused(400, 'invalid TraceQL query: parse error at line 1, col 1')],
  [{ Type: 'Service graph' }, error(/Prometheus/)],
]

const members = (values) => values.map((value) => `<member>${value}</member>`).join('')
const metricData = (label, times = TIMES) =>
  `<GetMetricDataResponse><GetMetricDataResult><MetricDataResults><member><Id>queryA</Id><Label>${label}</Label>
   <Timestamps>${members(times.map(second))}</Timestamps><Values>${members(times.map(() => 2.5))}</Values>
   <StatusCode>Complete</StatusCode></member></MetricDataResults></GetMetricDataResult></GetMetricDataResponse>`
const awsError = (status, code, message) =>
  refused(status, `<ErrorResponse><Error><Code>${code}</Code><Message>${message}</Message></Error></ErrorResponse>`)
const CPU = { Namespace: 'AWS/EC2', Metric: 'CPUUtilization' }
const CPU_RESULT = [graph('CPUUtilization = 2.5'), metricData('CPUUtilization')]
const insights = (query) => ({ Type: 'Metrics Insights', 'Metrics Insights': query })
const CLOUDWATCH = [
  [CPU, ...CPU_RESULT],
  [{ ...CPU, Statistic: 'Maximum' }, ...CPU_RESULT],
  [{ ...CPU, Period: '60' }, ...CPU_RESULT],
  [{ ...CPU, 'AWS region': 'us-east-1' }, ...CPU_RESULT],
  [insights('SELECT AVG(CPUUtilization) FROM "AWS/EC2"'), ...CPU_RESULT],
  [{ 'Editor mode': 'Expression', Expression: `SEARCH('CPUUtilization', 'Average')` }, ...CPU_RESULT],
  [{ ...CPU, Metric: 'CPU' }, NOTHING, metricData('CPU', [])],
  [{ Namespace: 'AWS/EC2' }, NOTHING],
  [insights('SELECT *'), error(/Invalid syntax/), awsError(400, 'ValidationError', 'Invalid syntax')],
  [{ ...CPU, Namespace: 'AWS/RDS' }, error(/not authorized/), awsError(403, 'AccessDenied', 'User is not authorized')],
]

const alertOf = (alertname, state = 'active') => ({ labels: { alertname }, startsAt: iso(NOW), status: { state } })
const alerts = (...names) => table(/^Time\|.*alertname/, ...names.map((name) => new RegExp(`^T\\|.*\\|${name}\\|`)))
const SILENCE = { id: 's1', comment: 'Upgrade', startsAt: iso(NOW), endsAt: iso(NOW + 1e7), status: { state: 'active' }, matchers: [] }
const ALERTMANAGER = [
  [{}, alerts('Disk', 'Load'), [alertOf('Disk'), alertOf('Load')]],
  [{ Filters: 'alertname="Disk"' }, alerts('Disk'), [alertOf('Disk')]],
  [{ Filters: 'alertname=Disk' }, alerts('Disk'), [alertOf('Disk')]],
  [{ Filters: '{alertname="Disk"}' }, alerts('Disk'), [alertOf('Disk')]],
  [{ Filters: 'alertname=~"D.*", team!="web"' }, alerts('Disk'), [alertOf('Disk')]],
  [{ Receiver: 'mail' }, alerts('Disk'), [alertOf('Disk')]],
  [{ Silenced: true }, alerts('Load'), [alertOf('Load', 'suppressed')]],
  [{ Type: 'Silences' }, table(/comment/i, /Upgrade/), [SILENCE]],
  [{ Filters: 'team="none"' }, NOTHING, []],
  [{ Filters: 'Disk' }, error(/Disk/), refused(400, '"bad matcher format: Disk"')],
]

const values = (...lines) => ({ 'Values, one on each line': lines.join('\n') })
const STATIC = [
  [values('1234.56', '1234.56'), table('Value', '1234.56', '1234.56')],
  [{}, table('Value', '1')],
  [{ Name: 'Goal', ...values('0.000125') }, table('Goal', '0.000125')],
  [values('-5', '1000000'), table('Value', '-5', '1000000')],
  [{ Type: 'string', ...values('north', '007') }, table('Value', 'north', '007')],
  [{ Type: 'boolean', ...values('true', 'false') }, table('Value', 'true', 'false')],
  [{ Type: 'time', ...values(iso(NOW)) }, table('Value', 'T')],
  [{ press: 'Add field', Name: 'Shop', ...values('north') }, table('Value|Shop', '1|north')],
  [values(), NOTHING],
  [values('north'), error(/expected a number/)],
]

const csv = (text) => ({ Scenario: 'CSV content or file', CSV: text })
const TEST_DATA = [
  [{}, graph(/^A-series = /)],
  [{ Alias: 'load' }, graph(/^load = /)],
  [{ Series: '2' }, graph(/^A-series/, /^A-series/)],
  [{ Scenario: 'CSV metric values', Values: '1,20,5' }, graph('A-series = 5')],
  [{ Scenario: 'Predictable pulse' }, graph(/^A-series = /)],
  [csv(SHOP_CSV), SHOP_ROWS],
  [csv(`time,load\n${TIMES.map((time) => `${iso(time)},2`).join('\n')}`), graph('load = 2')],
  [{ Scenario: 'Logs', Lines: '2' }, logs(/./, /./)],
  [{ Scenario: 'No data points' }, NOTHING],
  [{ Scenario: 'Server error (500)' }, error(/./)],
]

export const FIRST_QUERIES = {
  prometheus: PROMETHEUS,
  'grafana-postgresql-datasource': SQL,
  mysql: SQL,
  influxdb: INFLUXDB,
  graphite: GRAPHITE,
  loki: LOKI,
  'victoriametrics-logs-datasource': VICTORIA_LOGS,
  elasticsearch: ELASTICSEARCH,
  'grafana-opensearch-datasource': ELASTICSEARCH,
  'grafana-clickhouse-datasource': CLICKHOUSE,
  'yesoreyeram-infinity-datasource': INFINITY,
  'marcusolsson-json-datasource': JSON_API,
  jaeger: JAEGER,
  tempo: TEMPO,
  cloudwatch: CLOUDWATCH,
  'camptocamp-prometheus-alertmanager-datasource': ALERTMANAGER,
  'marcusolsson-static-datasource': STATIC,
  testdata: TEST_DATA,
}
