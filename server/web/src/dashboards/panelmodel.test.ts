import { afterEach, expect, test, vi } from 'vitest'
import { loadPanelModel } from './panelmodel'

const model = { type: 'timeseries', targets: [{ refId: 'A', expr: 'up', legendFormat: '{{job}}' }] }
const ownPanel = { id: 1, ...model }
const dashboard = { panels: [ownPanel, { type: 'row', panels: [{ id: 2, libraryPanel: { uid: 'shared', name: 'Up' } }] }] }
const { signal } = new AbortController()

afterEach(() => void vi.unstubAllGlobals())

test('an ordinary panel is read from the dashboard', async () => {
  expect(await loadPanelModel(dashboard, 1, signal)).toBe(ownPanel)
})

test('a library panel is fetched with its queries and their legend format', async () => {
  const meta = { folderName: '', connectedDashboards: 1 }
  const result = { uid: 'shared', name: 'Up', type: 'timeseries', folderUid: '', version: 1, model, meta }
  const fetchMock = vi.fn<(url: string) => Promise<Response>>(async () => Response.json({ result }))
  vi.stubGlobal('fetch', fetchMock)
  expect(await loadPanelModel(dashboard, 2, signal)).toEqual(model)
  expect(fetchMock.mock.calls[0]?.[0]).toContain('api/library-elements/shared')
})
