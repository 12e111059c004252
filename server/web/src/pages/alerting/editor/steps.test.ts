import { describe, expect, it } from 'vitest'
import { conditionsOn, fitsShortForm, newExpression, newQuery, ruleOn, withRecording, withResampledRanges } from './steps'
import { draftOfYaml, yamlOf } from './yamlview'

const rule = ruleOn([newQuery('A', 'prom', 'prometheus')], 5)
const draft = { rule: { ...rule, uid: 'u', title: 'no', labels: { port: '80' }, metadata: 'kept' }, intervalSeconds: 90, version: 3 }

describe('a rule', () => {
  it('fits the short form only if that hides no step', () => {
    const others = [
      { ...rule, condition: 'B' },
      { ...rule, data: [...rule.data, newExpression('D', 'math', 'B')] },
    ]
    expect([rule, withRecording(rule, true), ...others].map(fitsShortForm)).toEqual([true, true, false, false])
  })

  it('records the value that it compared, and compares it again', () => {
    expect(withRecording(rule, true).record?.from).toBe('B')
    expect(withRecording(withRecording(rule, true), false).condition).toBe('C')
  })

  it('resamples over the range of its query', () => {
    expect(withResampledRanges([...rule.data, newExpression('D', 'resample', 'A')])[3]?.relativeTimeRange).toEqual({ from: 600, to: 0 })
  })

  it('has its threshold drawn only over values of the same scale', () => {
    const counted = { ...rule, data: rule.data.map((step) => ({ ...step, model: { ...step.model, reducer: 'count' } })) }
    expect([rule, counted].map((one) => conditionsOn(one, 'A').length)).toEqual([1, 0])
  })
})

describe('the YAML of a rule', () => {
  it('is read back whole, with what the form does not know', () => {
    expect(draftOfYaml(yamlOf(draft), draft)).toEqual({ ok: true, value: draft })
  })

  it.each([
    ['a: [', /line 1/],
    ['', /data/],
    ['data: []\nlabels: {a: [1]}', /labels\.a/],
    ['data: []\ninterval: often', /interval/],
    ['data: &a [*a]', /circular/],
  ])('says what is wrong with %j', (text, said) => {
    expect(draftOfYaml(text, draft)).toEqual({ ok: false, error: expect.stringMatching(said) })
  })
})
