import { textAt } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { choice, code, numeric, text } from '../form/setting'
import { labelValues } from '../labels'
import type { Source } from '../sources'
import type { QueryLanguage } from './language'

export const LOG_STAGES = 'json logfmt pattern regexp unpack line_format label_format unwrap drop keep decolorize'
const FUNCTIONS = [
  ...'rate rate_counter bytes_rate sum avg min max count stddev stdvar topk bottomk'.split(' '),
  ...'sort sort_desc label_replace vector by without offset'.split(' '),
  ...'count bytes absent sum avg min max first last stddev stdvar quantile'.split(' ').map((name) => `${name}_over_time`),
]

async function logWords(source: Source, before: string): Promise<string[]> {
  const bare = before.replace(/"(?:[^"\\]|\\.)*"|`[^`]*`/g, '_')
  const compared = /(\w+)\s*(?:=|!=|=~|!~)\s*"[^"]*$/.exec(bare)?.[1]
  if (compared) return labelValues(source, compared)
  if (/["`]/.test(bare)) return []
  if (/\{[^}]*$|\b(?:by|without)\s*\([^)]*$/.test(bare)) return labelValues(source, undefined)
  if (/\[\w*$/.test(bare)) return ['$__auto', '1m', '5m', '1h']
  return /\|\s*\w*$/.test(bare) ? [...LOG_STAGES.split(' '), ...(await labelValues(source, undefined))] : FUNCTIONS
}

export const LOGQL: QueryLanguage = {
  initial: () => ({ expr: '' }),
  text: code('expr', msg('explore.query'), { language: 'logql', example: '{job="api"} |= "error"' }),
  settings: [
    text('legendFormat', msg('query.legend'), { example: '{{job}}' }),
    choice('queryType', msg('query.type'), { range: msg('query.range'), instant: msg('query.instant') }),
    text('step', msg('query.step'), { example: '1m' }),
    numeric('maxLines', msg('query.lineLimit'), { defaultValue: 1000, bounds: [1, 100_000] }),
    choice('direction', msg('query.order'), { backward: msg('query.newestFirst'), forward: msg('query.oldestFirst') }),
  ],
  macros: '$__auto $__range',
  words: logWords,
  browser: msg('query.labelBrowser'),
  view: ({ expr }) => (textAt(expr).trimStart().startsWith('{') ? 'logs' : undefined),
}
