import { describe, expect, it } from 'vitest'
import { objectsAt, valueAt, type JsonObject } from '../json'
import { newItem, newLayout, newSection } from './layout'
import type { ConflictResolver } from './merge'
import { rebaseDashboard } from './rebase'

const variable = (name: string): JsonObject => ({ name, type: 'custom', query: name === 'env' ? 'prod' : 'web-1' })
const board = (names: string[], ...titles: string[]): JsonObject => ({
  templating: { list: names.map(variable) },
  panels: titles.map((title, at) => ({ id: at + 1, title, gridPos: { x: 0, y: at * 4, w: 12, h: 4 } })),
})
const summary = (json: JsonObject): unknown => [
  objectsAt(json, 'templating.list').map((one) => one['name']),
  objectsAt(json, 'panels').map((one) => one['title']),
]
const noConflict: ConflictResolver = ({ path }) => expect.unreachable(path.join('.'))

describe('a merge', () => {
  const [base, added] = [board(['host'], '$host'), board(['host'], 'Load of $host', 'Disk of ${host:csv}')]

  it.each([[['server']], [['env', 'server']]])("carries a rename into the other side's changes, with the variables %j", (names) => {
    const expected = [names, ['Load of $server', 'Disk of ${server:csv}']]
    expect(summary(rebaseDashboard(base, added, board(names, '$server'), noConflict))).toEqual(expected)
    expect(summary(rebaseDashboard(base, board(names, '$server'), added, noConflict))).toEqual(expected)
  })

  it('asks before it deletes a variable that the other side has begun to use', () => {
    const merged = (side: 'mine' | 'theirs') => rebaseDashboard(board(['host']), board(['host'], '$host'), board([]), (one) => one[side])
    expect(summary(merged('mine'))).toEqual([['host'], ['$host']])
    expect(summary(merged('theirs'))).toEqual([[], ['$host']])
  })

  it('deletes a variable that the other side does not need', () => {
    expect(summary(rebaseDashboard(board(['host']), board(['host'], 'New'), board([]), noConflict))).toEqual([[], ['New']])
  })

  it("carries the rename of a tab's variable", () => {
    const tabbed = (name: string, title: string): JsonObject => ({
      elements: { 'panel-1': { kind: 'Panel', spec: { id: 1, title } } },
      layout: newLayout('TabsLayout', [
        newSection('TabsLayout', {
          title: 'Hosts',
          variables: [{ kind: 'TextVariable', spec: { name } }],
          layout: newLayout('AutoGridLayout', [newItem('panel-1')]),
        }),
      ]),
    })
    const merged = rebaseDashboard(tabbed('host', 'Load'), tabbed('host', 'Load of $host'), tabbed('server', 'Load'), noConflict)
    expect(valueAt(merged, 'elements.panel-1.spec.title')).toBe('Load of $server')
  })
})
