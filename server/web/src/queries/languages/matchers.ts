import { msg } from '../../ui/i18n'
import { choice, code, flag, onlyWhen, text, verbatim } from '../form/setting'
import { optionsOf } from '../lookup'
import type { QueryLanguage } from './language'

const FILTERS = code('filters', msg('query.filters'), { language: 'logql', example: 'severity="critical", team=~"$team"' })
const STATE = choice('silenceState', msg('query.state'), verbatim('all active pending expired'))

export const ALERT_MATCHERS: QueryLanguage = {
  initial: () => ({ queryType: 'alerts', active: true }),
  settings: [
    FILTERS,
    choice('queryType', msg('query.type'), { alerts: msg('query.alerts'), silences: msg('query.silences') }),
    { ...STATE, when: ['queryType', 'silences'] },
    ...onlyWhen(
      ['queryType', 'alerts', undefined],
      [
        text('receiver', msg('query.receiver'), { topic: 'values' }),
        flag('active', msg('query.active'), { defaultValue: true }),
        flag('silenced', msg('query.silenced')),
        flag('inhibited', msg('query.inhibited')),
      ],
    ),
  ],
  words(source, before) {
    const label = /(\w+)\s*[=!~]+\s*"[^"]*$/.exec(before)?.[1]
    return optionsOf(source, label ? `label_values(${label})` : 'label_names()')
  },
  suggest: (source) => optionsOf(source, 'receivers()'),
  variable: 'label_values(team)',
  annotation: [FILTERS, STATE],
  view: () => 'table',
}
