import type { Json } from '../../editor/json'
import { msg } from '../../ui/i18n'
import { choice, code, list, text, verbatim, type Setting } from '../form/setting'
import type { QueryLanguage } from './language'

function valueOfLine(line: string): Json {
  if (line === 'true' || line === 'false') return line === 'true'
  return Number.isFinite(Number(line)) && String(Number(line)) === line ? Number(line) : line
}

const ONE_PER_LINE: NonNullable<Setting['shape']> = {
  read: (stored) => (Array.isArray(stored) ? stored.join('\n') : ''),
  write: (shown) => (typeof shown === 'string' && shown ? shown.split('\n').map(valueOfLine) : []),
}

const FIELDS = list(
  'frame.fields',
  msg('query.fields'),
  [
    text('name', msg('query.name')),
    choice('type', msg('query.type'), verbatim('string number boolean time')),
    code('values', msg('query.valuesByLine'), { language: 'text', shape: ONE_PER_LINE }),
  ],
  { add: [msg('query.addField'), () => ({ name: '', type: 'string', values: [] })] },
)

export const STATIC_FRAME: QueryLanguage = {
  initial: () => ({ frame: { fields: [{ name: 'Value', type: 'number', values: [1] }] } }),
  settings: [FIELDS],
  variable: [FIELDS],
  view: () => 'table',
}
