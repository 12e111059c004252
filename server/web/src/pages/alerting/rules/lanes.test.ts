import { expect, it } from 'vitest'
import { bandsOf } from '../../../dashboards/alertstates'
import { lanesOf, steadyLanes } from './lanes'

const change = (fingerprint: string, at: number, from: string, to: string) => ({
  ruleUid: 'r',
  fingerprint,
  labels: { fingerprint },
  at,
  from,
  to,
  reason: '',
  value: '',
  panelId: 0,
})
const range = { from: 0, to: 100 }
const lanes = lanesOf(
  [
    change('a', 90, 'Normal', 'Alerting'),
    change('b', 60, 'Alerting', 'Normal'),
    change('a', 40, 'Alerting', 'Normal'),
    change('b', 20, 'Normal', 'Alerting'),
  ],
  range,
)

it('a lane starts with the state before its first transition', () => {
  expect(lanes[1]?.segments.map(Object.values)).toEqual([
    ['Alerting', 0, 40],
    ['Normal', 40, 90],
    ['Alerting', 90, 100],
  ])
})

it('alerts that fire at the same time share a band', () => {
  expect(bandsOf({ title: 't', panelId: 1 }, lanes).map((one) => [one.time, one.timeEnd])).toEqual([
    [0, 60],
    [90, 100],
  ])
})

it('an alert without transitions fills the range', () => {
  const alerts = ['a', 'c'].map((fingerprint) => ({
    labels: { fingerprint },
    annotations: {},
    state: 'Alerting',
    activeAt: '1969-01-01T00:00:00Z',
    value: '',
    measured: {},
  }))
  expect(steadyLanes('r', alerts, lanes, range).map((lane) => lane.segments)).toEqual([[{ state: 'Alerting', ...range }]])
})
