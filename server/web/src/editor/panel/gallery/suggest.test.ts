import { expect, it } from 'vitest'
import type { Frame } from '../../../api/queries'
import { KINDS } from '../options/kinds'
import { DESCRIPTIONS } from './gallery'
import { suggestedTypes } from './suggest'

const frame = (columns: Record<string, unknown[]>, labels = {}): Frame =>
  ({
    schema: { fields: Object.entries(columns).map(([name, [first]]) => ({ name, labels, type: name === 'time' ? 'time' : typeof first })) },
    data: { values: Object.values(columns) },
  }) as unknown as Frame

it('the gallery lists every visualization', () => expect(Object.keys(DESCRIPTIONS).toSorted()).toEqual([...KINDS.keys()].toSorted()))

it.each([
  [undefined, [frame({ time: [], value: [] })]],
  ['timeseries', [frame({ time: [1, 2], value: [3, 4] })]],
  ['heatmap', [frame({ time: [1, 2], value: [3, 4] }, { le: '0.5' })]],
  ['stat', [frame({ time: [1], value: [3] })]],
  ['bargauge', [frame({ time: [1], value: [3] }), frame({ time: [1], value: [4] })]],
  ['table', [frame({ time: [1, 1], host: ['a', 'b'], value: [3, 4] })]],
  ['state-timeline', [frame({ time: [1, 2], state: ['up', 'down'] })]],
  ['geomap', [frame({ lat: [1], lon: [2] })]],
])('suggests %s first', (type, frames) => expect(suggestedTypes(frames)[0]).toBe(type))
