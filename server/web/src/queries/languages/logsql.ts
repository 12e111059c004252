import { msg } from '../../ui/i18n'
import { choice, code, multiSelect, numeric, text } from '../form/setting'
import { optionsOf } from '../lookup'
import type { Source } from '../sources'
import type { QueryLanguage } from './language'

const PIPES = 'stats sort limit fields filter top uniq rename delete extract extract_regexp format math replace unpack_json unpack_logfmt'
const FUNCTIONS = 'by as count count_uniq sum avg min max median quantile rate rate_sum'

const fieldNames = (source: Source): Promise<string[]> => optionsOf(source, { type: 'fieldName' })

async function logsQlWords(source: Source, before: string): Promise<string[]> {
  const field = /([\w.]+)\s*[:=!~]+\s*"[^"]*$/.exec(before)?.[1]
  if (field) return optionsOf(source, { type: 'fieldValue', field, limit: 1000 })
  const bare = before.replaceAll(/"(?:[^"\\]|\\.)*"/g, '')
  if (bare.includes('"')) return []
  if (/\|\s*\w*$/.test(bare)) return PIPES.split(' ')
  return [...(await fieldNames(source)), ...(/\|\s*stats\b[^|]*$/.test(bare) ? FUNCTIONS.split(' ') : [])]
}

export const LOGSQL: QueryLanguage = {
  initial: () => ({ expr: '', queryType: 'instant' }),
  text: code('expr', msg('explore.query'), { language: 'dotted', example: 'level:error | stats by (app) count()' }),
  settings: [
    choice('queryType', msg('query.type'), {
      instant: msg('query.logLines'),
      statsRange: msg('query.range'),
      stats: msg('query.instant'),
      hits: msg('query.count'),
    }),
    numeric('maxLines', msg('query.lineLimit'), { defaultValue: 1000, bounds: [1, 100_000], when: ['queryType', 'instant', undefined] }),
    choice(
      'direction',
      msg('query.order'),
      { desc: msg('query.newestFirst'), asc: msg('query.oldestFirst') },
      { when: ['queryType', 'instant'] },
    ),
    text('legendFormat', msg('query.legend'), { example: '{{app}}', when: ['queryType', 'stats', 'statsRange'] }),
    text('step', msg('query.step'), { example: '1m', when: ['queryType', 'statsRange', 'hits'] }),
    multiSelect('fields', msg('query.groupBy'), { topic: 'fields', when: ['queryType', 'hits'] }),
  ],
  macros: '$__range',
  words: logsQlWords,
  suggest: fieldNames,
  variable: [
    choice('type', msg('query.type'), { fieldValue: msg('query.values'), fieldName: msg('query.fields') }),
    text('field', msg('query.field'), { topic: 'fields', when: ['type', 'fieldValue'] }),
    numeric('limit', msg('query.limit'), { when: ['type', 'fieldValue'] }),
    code('query', msg('query.filters'), { language: 'dotted', example: 'app:$app' }),
  ],
  view: ({ queryType = 'instant' }) => (queryType === 'instant' ? 'logs' : queryType === 'stats' ? 'table' : undefined),
}
