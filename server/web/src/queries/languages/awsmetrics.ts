import { listAt, objectAt, objectsAt, textAt } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { choice, code, flag, list, multiSelect, onlyWhen, text, verbatim, type Setting } from '../form/setting'
import { optionsOf } from '../lookup'
import type { QueryLanguage } from './language'

// Each topic is a type of variable query.
const REGION = text('region', msg('sigv4.region'), { topic: 'regions', defaultValue: 'default' })
const NAMESPACE = text('namespace', msg('query.namespace'), { topic: 'namespaces', example: 'AWS/EC2', help: msg('query.namespaceHelp') })
const METRIC = text('metricName', msg('query.metric'), { topic: 'metrics' })
const STATISTIC = text('statistic', msg('query.statistic'), { topic: 'statistics', defaultValue: 'Average' })
const PERIOD = text('period', msg('query.period'), { example: '300' })
const DIMENSION = msg('query.dimension')

const AS_PAIRS: NonNullable<Setting['shape']> = {
  read: (stored) => Object.entries(objectAt(stored)).map(([key, values]) => ({ key, values: [values ?? []].flat() })),
  // Grafana expands a variable only in a single value.
  write: (shown) =>
    Object.fromEntries(
      objectsAt(shown).map(({ key, values }) => [textAt(key), listAt(values).length > 1 ? values : (listAt(values)[0] ?? '*')]),
    ),
}
const dimensions = (path: string): Setting =>
  list(
    path,
    msg('query.filters'),
    [text('key', DIMENSION, { topic: 'dimensionKeys' }), multiSelect('values', msg('query.values'), { topic: 'values' })],
    { shape: AS_PAIRS, add: [msg('query.addFilter'), () => ({ key: '' })] },
  )

export const AWS_METRICS: QueryLanguage = {
  initial: () => ({
    queryMode: 'Metrics',
    metricQueryType: 0,
    metricEditorMode: 0,
    region: 'default',
    statistic: 'Average',
    matchExact: true,
  }),
  upgraded: (query) => ({
    metricEditorMode: textAt(query, 'expression') ? 1 : 0,
    ...(listAt(query, 'statistics').length === 1 && { statistic: textAt(listAt(query, 'statistics')[0]) }),
    ...query,
  }),
  settings: [
    REGION,
    choice('metricQueryType', msg('query.type'), [
      [0, msg('query.metric')],
      [1, msg('query.metricsInsights')],
    ]),
    choice('metricEditorMode', msg('query.editWith'), [
      [0, msg('query.builder')],
      [1, msg('query.expression')],
    ]),
    ...onlyWhen(
      ['metricEditorMode', 0, undefined],
      [NAMESPACE, METRIC, STATISTIC, dimensions('dimensions'), flag('matchExact', msg('query.matchExact'), { defaultValue: true })],
    ),
    code('expression', msg('query.expression'), { language: 'json', example: 'errors / requests * 100', when: ['metricEditorMode', 1] }),
    code('sqlExpression', msg('query.metricsInsights'), {
      language: 'sql',
      example: 'SELECT AVG(CPUUtilization) FROM "AWS/EC2"',
      when: ['metricQueryType', 1],
    }),
    PERIOD,
    text('id', msg('query.idInExpressions'), { example: 'errors' }),
    text('label', msg('query.legend'), { example: "${PROP('Dim.InstanceId')}" }),
  ],
  macros: '$__period_auto',
  async suggest(source, { region, namespace, metricName }, topic, owner) {
    const dimensionKey = textAt(owner, 'key')
    if (topic === 'values')
      return dimensionKey
        ? ['*', ...(await optionsOf(source, { queryType: 'dimensionValues', region, namespace, metricName, dimensionKey }))]
        : []
    if (topic === 'metrics' || topic === 'dimensionKeys') return namespace ? optionsOf(source, { queryType: topic, region, namespace }) : []
    return optionsOf(source, { queryType: topic, region })
  },
  variable: [
    choice('queryType', msg('query.type'), verbatim('dimensionValues dimensionKeys metrics namespaces regions statistics')),
    REGION,
    NAMESPACE,
    ...onlyWhen(
      ['queryType', 'dimensionValues'],
      [METRIC, text('dimensionKey', DIMENSION, { topic: 'dimensionKeys' }), dimensions('dimensionFilters')],
    ),
  ],
  annotation: [REGION, NAMESPACE, METRIC, STATISTIC, PERIOD, dimensions('dimensions')],
}
