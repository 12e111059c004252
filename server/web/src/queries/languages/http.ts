import { objectAt, type Json } from '../../editor/json'
import { ENCODINGS } from '../../pages/import/filetext'
import { msg } from '../../ui/i18n'
import { choice, code, labelledOptions, list, onlyWhen, text, under, verbatim, type Setting, type SettingOption } from '../form/setting'
import { fieldNamesOf } from '../lookup'
import type { QueryLanguage } from './language'

const URL_LABEL = msg('datasources.url')
const ENCODING = choice('encoding', msg('query.encoding'), [['', msg('query.declaredEncoding')], ...verbatim(ENCODINGS)])
const AUTOMATIC: SettingOption = ['', msg('query.automatic')]
const DATE_ORDERS = { dmy: msg('query.dayFirst'), mdy: msg('query.monthFirst'), ymd: msg('query.yearFirst') }
const LOCAL_FORMATS = [
  choice('decimalMark', msg('query.decimalMark'), [AUTOMATIC, ['.', undefined, '1,234.5'], [',', undefined, '1.234,5']]),
  choice('dateOrder', msg('query.dateOrder'), [AUTOMATIC, ...labelledOptions(DATE_ORDERS)]),
  choice('timeZone', msg('time.zone'), [AUTOMATIC, ...verbatim(`UTC ${Intl.supportedValuesOf('timeZone').join(' ')}`)]),
]
const method = (path: string): Setting => choice(path, msg('query.method'), verbatim('GET POST'))
const body = (path: string, methodPath: string): Setting => code(path, msg('query.body'), { language: 'json', when: [methodPath, 'POST'] })

function pairLists(name: string, value: string, fresh: () => Json): Setting[] {
  const items = [text(name, msg('query.name')), text(value, msg('query.value'), { topic: 'variables' })]
  return [
    list('params', msg('query.parameters'), items, { add: [msg('query.addParameter'), fresh] }),
    list('headers', msg('query.headers'), items, { add: [msg('query.addHeader'), fresh] }),
  ]
}

const ROWS = [
  choice('type', msg('query.type'), verbatim('json csv tsv')),
  choice('source', msg('query.origin'), { url: URL_LABEL, inline: msg('query.text') }),
  choice('format', msg('query.format'), { table: msg('panelType.table'), timeseries: msg('panelType.timeseries') }),
  choice('parser', msg('query.parser'), verbatim('simple backend')),
  code('data', msg('query.text'), { language: 'json', when: ['source', 'inline'] }),
  ...onlyWhen(
    ['source', 'url', undefined],
    [
      text('url', URL_LABEL, { example: '/orders?since=${__timeFrom}', wide: true }),
      ENCODING,
      ...under('url_options', [
        method('method'),
        text('body_content_type', msg('query.contentType'), { defaultValue: 'text/plain', when: ['method', 'POST'] }),
        body('data', 'method'),
        ...pairLists('key', 'value', () => ({ key: '', value: '' })),
      ]),
    ],
  ),
  text('root_selector', msg('query.rowsPath'), { example: 'data.items', when: ['type', 'json', undefined] }),
  text('csv_options.delimiter', msg('query.delimiter'), { defaultValue: ',', when: ['type', 'csv'] }),
  list(
    'columns',
    msg('query.columns'),
    [
      text('selector', msg('query.field'), { topic: 'columns' }),
      text('text', msg('query.alias')),
      choice('type', msg('query.type'), verbatim('string number boolean timestamp timestamp_epoch timestamp_epoch_s')),
      text('timestampFormat', msg('query.format'), { example: '02.01.2006 15:04', when: ['type', 'timestamp'] }),
    ],
    { add: [msg('query.addColumn'), () => ({ selector: '', text: '', type: 'string' })] },
  ),
  ...LOCAL_FORMATS,
]

export const HTTP_ROWS: QueryLanguage = {
  initial: () => ({
    type: 'json',
    source: 'url',
    parser: 'backend',
    format: 'table',
    url: '',
    url_options: { method: 'GET' },
    columns: [],
  }),
  settings: ROWS,
  macros: '${__timeFrom} ${__timeTo}',
  // A POST may change something, so it is sent only when the user runs it.
  suggest: async (source, query) =>
    JSON.stringify(query).includes('"POST"')
      ? []
      : fieldNamesOf(source, { ...objectAt(query['infinityQuery'] ?? query), columns: [], format: 'table' }),
  variable: under('infinityQuery', ROWS),
}

const COLUMNS = [
  method('method'),
  text('urlPath', URL_LABEL, { example: '/orders' }),
  body('body', 'method'),
  ENCODING,
  list(
    'fields',
    msg('query.fields'),
    [
      text('jsonPath', msg('query.field'), { example: '$.items[*].name' }),
      text('name', msg('query.alias')),
      choice('type', msg('query.type'), [AUTOMATIC, ...verbatim('string number boolean time')]),
    ],
    { add: [msg('query.addField'), () => ({ jsonPath: '' })] },
  ),
  ...LOCAL_FORMATS,
  ...pairLists('0', '1', () => ['', '']),
]

export const HTTP_COLUMNS: QueryLanguage = {
  initial: () => ({ method: 'GET', urlPath: '', fields: [{ jsonPath: '' }] }),
  settings: COLUMNS,
  macros: '$__unixEpochFrom() $__unixEpochTo() $__isoFrom() $__isoTo()',
  variable: COLUMNS,
}
