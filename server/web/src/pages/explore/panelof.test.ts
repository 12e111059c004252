import { expect, it } from 'vitest'
import type { Frame } from '../../api/queries'
import { objectsAt, type JsonObject } from '../../editor/json'
import { layoutOf, panelsOf, viewOfQueries } from './panelof'

const shown = (panel: JsonObject | undefined): unknown[] =>
  objectsAt(panel, 'targets').flatMap((query) => (query['hide'] ? [] : query['refId']))

it('divides range and instant queries between the graph and the table', () => {
  const queries = [{ refId: 'A' }, { refId: 'B', instant: true }, { refId: 'C', hide: true }]
  const { main, table } = panelsOf(queries, viewOfQueries(queries), {})
  expect([shown(main), shown(table)]).toEqual([['A'], ['B']])
})

it.each([true, false])('shows a single query in both when asked to (instant: %s)', (instant) => {
  const { main, table } = panelsOf([{ refId: 'A', instant }], 'both', {})
  expect([shown(main), shown(table)]).toEqual([['A'], ['A']])
})

const frameOf = (refId: string, types: string[], preferredVisualisationType?: string): Frame =>
  ({
    schema: { refId, fields: types.map((type) => ({ name: type, type })), meta: { preferredVisualisationType } },
    data: { values: types.map(() => [1]) },
  }) as Frame
const SERIES = frameOf('A', ['time', 'number'])

it.each([
  [[SERIES], 'graph', []],
  [[frameOf('A', ['time', 'number'], 'table')], 'table', []],
  [[{ ...SERIES, data: { values: [[-100], [1]] } }], 'table', []],
  [[SERIES, frameOf('B', ['number'])], 'graph', ['B']],
  [[SERIES, frameOf('B', ['time', 'string'], 'logs')], 'logs', ['A']],
])('lays out a response without changing its queries (%#)', (frames, view, others) => {
  const queries = [{ refId: 'A' }, { refId: 'B' }]
  const layout = layoutOf('graph', frames, { from: 0, to: 10 })
  const { main, table = main } = panelsOf(queries, 'graph', {}, layout)
  const { targets } = panelsOf(queries, 'graph', {}).main
  expect([layout, main['targets'], table['targets']]).toEqual([{ view, others }, targets, targets])
})
