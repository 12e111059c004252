// Lines of a node's response, for the tests of a session.
import type { DashboardLine, Line, PanelView } from '../api/panelview'
import type { StreamEnd } from '../live/viewstream'

export const dashboard = (ids: number[], more: Partial<DashboardLine> = {}): DashboardLine => ({
  kind: 'dashboard',
  orgId: 1,
  uid: 'u',
  version: 1,
  title: 'T',
  tags: [],
  range: { from: 0, to: 1000, raw: { from: 'now-1h', to: 'now' } },
  timezone: 'utc',
  refresh: '',
  refreshChoices: [],
  graphTooltip: 0,
  links: [],
  variables: [],
  canEdit: false,
  starred: false,
  layout: ids.map((id, i) => ({ id, type: 'stat', title: `P${id}`, x: 0, y: i * 30, w: 12, h: 30 })),
  ...more,
})
export const view = (state: PanelView['state'] = 'done'): PanelView => ({
  type: 'stat',
  state,
  title: 'P',
  ...(state === 'error' ? { error: { messageId: 'x', message: 'no' } } : {}),
})
export const panel = (id: number, etag = 'e1'): Line => ({ kind: 'panel', id, etag, view: view() })
export const row = (id: number) => ({ id, type: 'row', title: '', x: 0, y: 0, w: 24, h: 1 })
export const choice = { range: { from: 'now-1h', to: 'now' }, timezone: null, variables: {} }
export const end: StreamEnd = { kind: 'end', ms: 1 }
export const hostLine = (value: string): Line => ({
  kind: 'variable',
  name: 'host',
  label: '',
  type: 'query',
  hide: 0,
  state: 'ready',
  current: { text: [value], value: [value] },
  options: [{ text: value, value }],
})

/** One panel above the rows 10 and 20, each of which holds one panel. */
export function layoutWith(openRows: number[], title = 'saved'): DashboardLine {
  const layout = [{ ...row(1), type: 'stat', title, h: 8 }] as DashboardLine['layout']
  for (const id of [10, 20]) {
    const y = layout.at(-1)!.y + layout.at(-1)!.h
    layout.push({ ...row(id), title: `row ${id}`, y, collapsed: !openRows.includes(id) })
    if (openRows.includes(id)) layout.push({ ...row(id + 1), type: 'stat', title: `in ${id}`, y: y + 1, h: 8, row: { id } })
  }
  return dashboard([], { layout, variables: ['job'], orgId: 1 })
}
