import { objectAt, valueAt } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { choice, code, flag, text } from '../form/setting'
import { FORMATS, type QueryLanguage } from './language'
import { PROMQL_BUILDER, suggestForPromql } from './promql/builder'
import { promqlHint } from './promql/hints'

const legend = text('legendFormat', msg('query.legend'), { example: '{{instance}}' })

export const PROMQL: QueryLanguage = {
  initial: () => ({ expr: '' }),
  text: code('expr', msg('explore.query'), { language: 'promql', example: 'rate(http_requests_total[$__rate_interval])' }),
  settings: [
    legend,
    text('interval', msg('query.minStep'), { example: '15s' }),
    choice(
      '',
      msg('query.type'),
      { range: msg('query.range'), instant: msg('query.instant'), both: msg('query.both') },
      {
        shape: {
          read: (query) => (valueAt(query, 'instant') ? (valueAt(query, 'range') ? 'both' : 'instant') : 'range'),
          write: (type, query) => ({ ...objectAt(query), instant: type !== 'range', range: type !== 'instant' }),
        },
      },
    ),
    choice('format', msg('query.format'), { ...FORMATS, heatmap: msg('panelType.heatmap') }),
    flag('exemplar', msg('query.exemplars')),
  ],
  builder: PROMQL_BUILDER,
  suggest: suggestForPromql,
  hint: promqlHint,
  macros: '$__rate_interval $__range $__range_s',
  browser: msg('query.metricsBrowser'),
}
