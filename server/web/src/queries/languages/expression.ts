// Server-side expressions over other queries. They use the same labels as alert rules.
import { objectAt, textAt, type Json, type JsonObject } from '../../editor/json'
import { classicCondition, newExpression } from '../../pages/alerting/editor/steps'
import {
  CLASSIC_COMPARISONS,
  CLASSIC_REDUCERS,
  COMPARISONS,
  DOWNSAMPLERS,
  EXPRESSION_KINDS,
  GAP_MODES,
  JOINS,
  REDUCERS,
  UPSAMPLERS,
} from '../../pages/alerting/editor/steplabels'
import { msg, type PlainId } from '../../ui/i18n'
import { choice, code, list, numeric, onlyWhen, text, under, type Setting } from '../form/setting'
import type { QueryLanguage } from './language'

export const expressionOn = (input: string, type = 'math'): JsonObject => newExpression('', type, input).model as JsonObject

const inputAt = (path: string): Setting => choice(path, msg('alerting.input'), [], { topic: 'queries' })
const firstInput = (query: Json | undefined): string => /\w+/.exec(textAt(query, 'expression'))?.[0] ?? 'A'

const evaluator = (comparisons: Record<string, PlainId>): Setting[] =>
  under('evaluator', [
    choice('type', msg('query.condition'), comparisons),
    numeric('params.0', msg('alerting.threshold'), { shape: { read: (limit) => limit, write: (limit) => limit ?? null } }),
    numeric('params.1', msg('alerting.upperEnd'), { when: ['type', ...Object.keys(comparisons).filter((type) => type.includes('range'))] }),
  ])

export const EXPRESSIONS: QueryLanguage = {
  initial: () => expressionOn('A'),
  settings: [
    choice('', msg('query.operation'), EXPRESSION_KINDS, {
      shape: {
        read: (query) => textAt(query, 'type'),
        write: (type, query) => ({
          ...objectAt(query),
          conditions: undefined,
          settings: undefined,
          ...expressionOn(firstInput(query), textAt(type)),
        }),
      },
    }),
    code('expression', msg('alerting.formula'), { language: 'json', example: '$A / $B * 100', when: ['type', 'math'] }),
    ...onlyWhen(['type', 'reduce', 'resample', 'threshold'], [inputAt('expression')]),
    ...onlyWhen(
      ['type', 'reduce'],
      [
        choice('reducer', msg('alerting.take'), REDUCERS),
        choice('settings.mode', msg('alerting.gaps'), GAP_MODES),
        numeric('settings.replaceWithValue', msg('alerting.replaceWith'), { when: ['settings.mode', 'replaceNN'] }),
      ],
    ),
    ...onlyWhen(
      ['type', 'resample'],
      [
        text('window', msg('alerting.every')),
        choice('downsampler', msg('alerting.take'), DOWNSAMPLERS),
        choice('upsampler', msg('alerting.gaps'), UPSAMPLERS),
      ],
    ),
    ...onlyWhen(['type', 'threshold'], under('conditions.0', evaluator(COMPARISONS))),
    list(
      'conditions',
      msg('query.conditions'),
      [
        choice('operator.type', msg('query.joinedBy'), JOINS),
        inputAt('query.params.0'),
        choice('reducer.type', msg('alerting.take'), CLASSIC_REDUCERS),
        ...evaluator(CLASSIC_COMPARISONS),
      ],
      { add: [msg('alerting.addCondition'), () => classicCondition('A') as JsonObject], when: ['type', 'classic_conditions'] },
    ),
  ],
}
