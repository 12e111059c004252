import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { bundledTypes } from '../../../api/bundledtypes'
import { sourceTypes } from '../../../api/sourcetypes'
import { conditionsOn, fitsSimpleForm, newExpression, newQuery, newThresholdRule, withRecording, withResampledRanges } from './steps'
import { draftOfYaml, yamlOf } from './yamlview'

sourceTypes.value = bundledTypes()

const rule = newThresholdRule([newQuery('A', 'prom', 'prometheus')])
const draft = { rule: { ...rule, uid: 'u', title: 'no', labels: { port: '80' }, metadata: 'kept' }, intervalSeconds: 90, version: 3 }

type Kind = { name: string; edits: Record<string, object>; isPrometheus: boolean }
const kinds = JSON.parse(readFileSync(join(import.meta.dirname, '../../../../../../tests/vectors/rulekinds.json'), 'utf8')) as Kind[]

describe('a rule', () => {
  it('from Prometheus fits the simple form until its expressions are edited', () => {
    const math = newExpression('prometheus_math', 'math', '')
    math.model['expression'] = 'is_number($query) || is_nan($query) || is_inf($query)'
    const steps = [newQuery('query', 'prom', 'prometheus'), math, newExpression('threshold', 'threshold', math.refId)]
    const imported = { ...rule, data: steps, condition: 'threshold' }
    for (const { name, edits, isPrometheus } of kinds) {
      const data = structuredClone(steps)
      for (const step of data) Object.assign(step.model, edits[step.refId])
      expect([name, fitsSimpleForm({ ...imported, data })]).toEqual([name, isPrometheus])
    }
    expect(withRecording(imported, true)).toMatchObject({ data: [{ refId: 'query' }], record: { from: 'query' } })
  })

  it('fits the simple form only if no step would be hidden', () => {
    const others = [
      { ...rule, condition: 'B' },
      { ...rule, data: [...rule.data, newExpression('D', 'math', 'B')] },
    ]
    expect([rule, withRecording(rule, true), ...others].map(fitsSimpleForm)).toEqual([true, true, false, false])
  })

  it('converts to a recording rule of the compared value, and back', () => {
    expect(withRecording(rule, true).record?.from).toBe('B')
    expect(withRecording(withRecording(rule, true), false).condition).toBe('C')
  })

  it('resamples over the time range of its query', () => {
    expect(withResampledRanges([...rule.data, newExpression('D', 'resample', 'A')])[3]?.relativeTimeRange).toEqual({ from: 600, to: 0 })
  })

  it('shows its threshold only on a chart with the same scale', () => {
    const counted = { ...rule, data: rule.data.map((step) => ({ ...step, model: { ...step.model, reducer: 'count' } })) }
    expect([rule, counted].map((one) => conditionsOn(one, 'A').length)).toEqual([1, 0])
  })
})

describe('the YAML of a rule', () => {
  it('round-trips, including fields that the form does not handle', () => {
    expect(draftOfYaml(yamlOf(draft), draft)).toEqual({ ok: true, value: draft })
  })

  it.each([
    ['a: [', /line 1/],
    ['', /data/],
    ['data: []\nlabels: {a: [1]}', /labels\.a/],
    ['data: []\ninterval: often', /interval/],
    ['data: &a [*a]', /circular/],
  ])('reports the error in %j', (text, expected) => {
    expect(draftOfYaml(text, draft)).toEqual({ ok: false, error: expect.stringMatching(expected) })
  })
})
