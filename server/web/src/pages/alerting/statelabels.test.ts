import { expect, test } from 'vitest'
import { listedRuleState, ruleState } from './statelabels'

test.each([
  ['normal', false, { state: 'ok', word: 'Normal' }],
  ['normal', true, { state: 'unknown', word: 'Not evaluated yet' }],
  ['recording', true, { state: 'unknown', word: 'Not evaluated yet' }],
  ['paused', true, { state: 'unknown', shape: 'paused', word: 'Paused' }],
])('the rule list shows the state %s with notEvaluated=%s as %j', (state, notEvaluated, expected) => {
  expect(ruleState(listedRuleState({ state, notEvaluated }))).toEqual(expected)
})
