import { expect, it } from 'vitest'
import { objectsAt, type JsonObject } from '../../editor/json'
import { panelsOf, suggestedView } from './panelof'

const shown = (panel: JsonObject | undefined): unknown[] =>
  objectsAt(panel, 'targets').flatMap((query) => (query['hide'] ? [] : query['refId']))

it('divides range and instant queries between the graph and the table', () => {
  const queries = [{ refId: 'A' }, { refId: 'B', instant: true }, { refId: 'C', hide: true }]
  const { main, table } = panelsOf(queries, suggestedView(queries), {})
  expect([shown(main), shown(table)]).toEqual([['A'], ['B']])
})

it.each([true, false])('shows a single query in both when asked to (instant: %s)', (instant) => {
  const { main, table } = panelsOf([{ refId: 'A', instant }], 'both', {})
  expect([shown(main), shown(table)]).toEqual([['A'], ['A']])
})
