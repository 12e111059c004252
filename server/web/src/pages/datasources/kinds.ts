// Kinds of data sources that this release can ask, and what their form needs.
import { msg, t, type PlainId } from '../../ui/i18n'

/** A member of jsonData. An empty one is not stored, so that the node's default holds; `start` is that of a new data source. */
export type Setting = { key: string; label: PlainId; help?: PlainId; placeholder?: string; start?: string; required?: boolean; form?: 'count' | 'duration' | 'switch' | string[] }

export type Kind = { type: string; name: () => string; what: () => string; /** Needs an address. */ url: boolean; placeholder?: string; sql?: 'postgres' | 'mysql'; settings?: Setting[] }

const TIMEOUT: Setting = { key: 'timeout', label: msg('source.timeout'), form: 'count' }
const STEP: Setting = { key: 'timeInterval', label: msg('source.step'), help: msg('datasources.intervalHelp'), placeholder: '1m', form: 'duration' }
const SQL: Setting[] = [
  STEP, TIMEOUT,
  { key: 'rowLimit', label: msg('source.rowLimit'), form: 'count' },
  { key: 'maxOpenConns', label: msg('source.connections'), form: 'count' },
  { key: 'allowWrites', label: msg('source.allowWrites'), help: msg('source.allowWritesHelp'), form: 'switch' },
]
const POSTGRES: Setting[] = [
  { key: 'sslmode', label: msg('source.sslmode'), form: ['disable', 'prefer', 'require', 'verify-ca', 'verify-full'] },
  { key: 'timescaledb', label: msg('source.timescale'), form: 'switch' },
  ...SQL,
]
const MYSQL: Setting[] = [{ key: 'timezone', label: msg('source.timezone'), placeholder: '+00:00' }, ...SQL]
const SEARCH: Setting[] = [
  { key: 'index', label: msg('source.index'), help: msg('source.indexHelp') },
  { key: 'interval', label: msg('source.period'), form: ['Hourly', 'Daily', 'Weekly', 'Monthly', 'Yearly'] },
  { key: 'timeField', label: msg('source.timeField'), start: '@timestamp', required: true },
  { key: 'logMessageField', label: msg('source.messageField') },
  { key: 'logLevelField', label: msg('source.levelField') },
  STEP, TIMEOUT,
]
const PROMETHEUS: Setting[] = [
  { ...STEP, label: msg('datasources.interval'), placeholder: '15s' },
  { key: 'httpMethod', label: msg('datasources.method'), help: msg('datasources.methodHelp'), start: 'POST', form: ['POST', 'GET'] },
  TIMEOUT,
  { key: 'writeAlertsSeries', label: msg('source.writeAlerts'), help: msg('source.writeAlertsHelp'), form: 'switch' },
]
const OPENSEARCH: Setting[] = [...SEARCH, { key: 'serverless', label: msg('source.serverless'), form: 'switch' }]
const ALERTMANAGER: Setting[] = [
  { key: 'implementation', label: msg('source.implementation'), help: msg('source.implementationHelp'), start: 'prometheus',
    form: ['prometheus', 'mimir', 'cortex'] },
  { key: 'handleGrafanaManagedAlerts', label: msg('source.receivesAlerts'), form: 'switch' },
  TIMEOUT,
]

export const KINDS: Kind[] = [
  { type: 'prometheus', name: () => 'Prometheus', what: () => t('kind.prometheus'), url: true, placeholder: 'http://localhost:9090', settings: PROMETHEUS },
  { type: 'loki', name: () => 'Loki', what: () => t('kind.loki'), url: true, placeholder: 'http://localhost:3100', settings: [TIMEOUT] },
  { type: 'influxdb', name: () => 'InfluxDB', what: () => t('kind.influxdb'), url: true, placeholder: 'http://localhost:8086', settings: [STEP, TIMEOUT] },
  { type: 'grafana-postgresql-datasource', name: () => 'PostgreSQL', what: () => t('source.sql'), url: true, placeholder: 'localhost:5432', sql: 'postgres', settings: POSTGRES },
  { type: 'mysql', name: () => 'MySQL, MariaDB', what: () => t('source.sql'), url: true, placeholder: 'localhost:3306', sql: 'mysql', settings: MYSQL },
  { type: 'graphite', name: () => 'Graphite', what: () => t('source.graphite'), url: true, placeholder: 'http://localhost:8080', settings: [TIMEOUT] },
  { type: 'elasticsearch', name: () => 'Elasticsearch', what: () => t('source.search'), url: true, placeholder: 'http://localhost:9200', settings: SEARCH },
  { type: 'grafana-opensearch-datasource', name: () => 'OpenSearch', what: () => t('source.search'), url: true, placeholder: 'http://localhost:9200', settings: OPENSEARCH },
  { type: 'alertmanager', name: () => 'Alertmanager', what: () => t('source.alertmanager'), url: true,
    placeholder: 'http://localhost:9093', settings: ALERTMANAGER },
  { type: 'testdata', name: () => 'TestData', what: () => t('kind.testdata'), url: false },
]

/** Types under which a kind is known elsewhere. */
const ALIASES: Record<string, string> = { 'grafana-testdata-datasource': 'testdata', postgres: 'grafana-postgresql-datasource' }

export const kindOf = (type: string): Kind | undefined => KINDS.find((kind) => kind.type === (ALIASES[type] ?? type))
export const kindName = (type: string): string => kindOf(type)?.name() ?? type
export const settingsOf = (type: string): Setting[] => kindOf(type)?.settings ?? []
