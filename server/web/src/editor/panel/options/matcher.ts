import { choice, numeric, onlyWhen, multiSelect, text } from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import { objectAt, textAt, valueAt, type JsonObject } from '../../json'
import { CALCULATIONS, SUGGEST_FIELDS } from './standard'

const FIRST_OPTIONS: JsonObject = {
  byType: 'number',
  byNames: { mode: 'include', names: [] },
  byValue: { reducer: 'lastNotNull', op: 'gte', value: 0 },
}

export const FIELD_TYPES = {
  number: msg('option.number'),
  string: msg('query.text'),
  time: msg('option.time'),
  boolean: msg('option.boolean'),
}

/** Selects the fields that an override or a transformation applies to. */
export const MATCHER = [
  choice(
    '',
    msg('option.fieldsBy'),
    {
      byName: msg('query.name'),
      byRegexp: msg('option.regularExpression'),
      byType: msg('query.type'),
      byFrameRefID: msg('explore.query'),
      byNames: msg('option.listOfNames'),
      byValue: msg('query.value'),
    },
    {
      shape: {
        read: (matcher) => valueAt(matcher, 'id'),
        write: (id, matcher) => ({ ...objectAt(matcher), id, options: FIRST_OPTIONS[textAt(id)] ?? '' }),
      },
    },
  ),
  text('options', msg('query.field'), { ...SUGGEST_FIELDS, when: ['id', 'byName'] }),
  text('options', msg('option.pattern'), { example: '/errors/', when: ['id', 'byRegexp'] }),
  choice('options', msg('query.type'), FIELD_TYPES, { when: ['id', 'byType'] }),
  choice('options', msg('explore.query'), [], { topic: 'queries', when: ['id', 'byFrameRefID'] }),
  ...onlyWhen(
    ['id', 'byNames'],
    [
      choice('options.mode', msg('option.mode'), { include: msg('option.include'), exclude: msg('option.exclude') }),
      multiSelect('options.names', msg('query.fields'), SUGGEST_FIELDS),
    ],
  ),
  ...onlyWhen(
    ['id', 'byValue'],
    [
      choice('options.reducer', msg('option.calculation'), CALCULATIONS),
      choice('options.op', msg('query.condition'), {
        gte: msg('alerting.atLeast'),
        gt: msg('alerting.above'),
        lte: msg('alerting.atMost'),
        lt: msg('alerting.below'),
        eq: msg('alerting.equals'),
        neq: msg('alerting.differs'),
      }),
      numeric('options.value', msg('query.value')),
    ],
  ),
]
