// Data for the panels of a draft: the dashboard page's own model, answered by previews.
import { computed } from '@preact/signals'
import { send } from '../api/client'
import { openDashboard, type DashboardModel } from '../dashboards/model'
import { readView, type Ask } from '../live/viewstream'
import { contentOf, headOf, headSteps, idOf, jsonOf, nextId, withPanel, type Board } from './document/board'
import { childrenOf, isGrid, mapLayouts, newLayout, newSection, withChildren } from './document/layout'
import type { Editing, Work } from './editing'
import { objectAt, textAt, withValue, type JsonObject } from './json'

/** The id under which each panel is asked for: in v2 they may have none, or the same. */
export function previewIds(board: Board): Map<string, number> {
  const taken = new Set([0])
  let spare = nextId(board)
  return new Map(
    Object.keys(board.elements).map((name) => {
      const id = taken.has(idOf(board, name)) ? spare++ : idOf(board, name)
      taken.add(id)
      return [name, id]
    }),
  )
}

function unfolded(layout: JsonObject): JsonObject {
  const children = childrenOf(layout).map((child) => withValue(child, 'spec.conditionalRendering', undefined))
  return isGrid(layout)
    ? withChildren(layout, children)
    : newLayout(
        'RowsLayout',
        children.map((section) => newSection('RowsLayout', { ...objectAt(section, 'spec'), collapse: false })),
      )
}

/** The draft with nothing closed or hidden, and with library panels as they have been edited. */
function previewed(board: Board, { json, library }: Work): JsonObject {
  let shown = { ...board, layout: mapLayouts(board.layout, unfolded) }
  for (const [name, id] of previewIds(board)) {
    const model = library[textAt(headOf(board, name), 'libraryPanel.uid')]?.model
    if (model) shown = withPanel(shown, name, { ...model, libraryPanel: undefined, gridPos: contentOf(board, name)['gridPos'] })
    shown = withValue(shown, [...headSteps(board, name), 'id'], id)
  }
  return jsonOf(shown, json)
}

export const askPreview =
  (dashboard: () => JsonObject): Ask =>
  (request, onLine, signal) =>
    readView(send('api/panels/preview', { method: 'POST', body: { ...request, dashboard: dashboard() }, signal }), onLine, signal)

export function openLivePanels(editing: Editing): DashboardModel {
  const dashboard = computed(() => ({ ...previewed(editing.board.value, editing.work.value), uid: editing.uid }))
  return openDashboard(
    editing.uid,
    askPreview(() => dashboard.peek()),
  )
}
