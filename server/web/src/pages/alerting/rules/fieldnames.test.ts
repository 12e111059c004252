import { expect, it } from 'vitest'
import { fieldName } from './fieldnames'

it.each([
  ['data[2].model.conditions[0].evaluator.params[0]', 'C: Threshold'],
  ['data[2].model.conditions[0].unloadEvaluator.params[0]', 'C: Recovery threshold'],
  ['data[0].model.expr', 'A: Query'],
  ['data[0].model.legendFormat', 'A: legendFormat'],
  ['data[3]', 'Query 4'],
  ['for', 'Pending period'],
  ['labels.title', 'Label title'],
  ['annotations.summary', 'Summary'],
  ['notification_settings.group_by[1]', 'Group by'],
  ['notification_settings.policy', 'Policy tree'],
  ['metadata.owner', 'metadata.owner'],
])('labels %s as "%s"', (path, name) => expect(fieldName(path, ['A', 'B', 'C'])).toBe(name))
