// One stored value mapping contains many values by key. The form shows one row per value.
import { choice, colour, list, numeric, onlyWhen, text, verbatim } from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import { objectAt, objectsAt, textAt, type JsonObject } from '../../json'

function rowsOf(mapping: JsonObject): JsonObject[] {
  if (mapping['type'] !== 'value') return [mapping]
  return Object.entries(objectAt(mapping, 'options')).map(([value, result]) => ({ ...mapping, value, options: { result } }))
}

function mappingOf({ value, ...row }: JsonObject, index: number): JsonObject {
  const result = { ...objectAt(row, 'options.result'), index }
  if (row['type'] === 'value') return { ...row, options: { [textAt(value)]: result } }
  return { ...row, options: { ...(row['type'] === 'special' && { match: 'null' }), ...objectAt(row, 'options'), result } }
}

export const MAPPINGS = list(
  'mappings',
  msg('option.mappings'),
  [
    choice('type', msg('query.type'), {
      value: msg('query.value'),
      range: msg('query.range'),
      regex: msg('option.regularExpression'),
      special: msg('option.special'),
    }),
    text('value', msg('query.value'), { when: ['type', 'value'] }),
    ...onlyWhen(['type', 'range'], [numeric('options.from', msg('option.from')), numeric('options.to', msg('option.to'))]),
    text('options.pattern', msg('option.pattern'), { when: ['type', 'regex'] }),
    choice('options.match', msg('query.value'), verbatim('null nan null+nan true false empty'), { when: ['type', 'special'] }),
    text('options.result.text', msg('option.displayText')),
    colour('options.result.color', msg('option.colour')),
  ],
  {
    add: [msg('option.addMapping'), () => ({ type: 'value' })],
    order: 'manual',
    shape: { read: (stored) => objectsAt(stored).flatMap(rowsOf), write: (rows) => objectsAt(rows).map(mappingOf) },
    help: msg('optionHelp.mappings'),
  },
)
