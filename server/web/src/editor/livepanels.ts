// Data for a draft's panels. Reuses the dashboard page's model, backed by preview requests.
import { computed } from '@preact/signals'
import { send } from '../api/client'
import type { DashboardModel } from '../dashboards/dashboardmodel'
import { openDashboard } from '../dashboards/model'
import { readView, type Ask } from '../live/viewstream'
import {
  contentOf,
  metadataOf,
  metadataSteps,
  idOf,
  toDashboardJson,
  nextId,
  withPanel,
  type DashboardDraft,
} from './document/dashboarddraft'
import { childrenOf, isGrid, mapLayouts, newLayout, newSection, withChildren } from './document/layout'
import type { Editing, WorkingCopy } from './editing'
import { objectAt, textAt, withValue, type JsonObject } from './json'

/** The id used to request each panel. In v2, panel ids can be missing or duplicated. */
export function previewIds(draft: DashboardDraft): Map<string, number> {
  const taken = new Set([0])
  let spare = nextId(draft)
  return new Map(
    Object.keys(draft.elements).map((name) => {
      const id = taken.has(idOf(draft, name)) ? spare++ : idOf(draft, name)
      taken.add(id)
      return [name, id]
    }),
  )
}

function expandAll(layout: JsonObject): JsonObject {
  const children = childrenOf(layout).map((child) => withValue(child, 'spec.conditionalRendering', undefined))
  return isGrid(layout)
    ? withChildren(layout, children)
    : newLayout(
        'RowsLayout',
        children.map((section) => newSection('RowsLayout', { ...objectAt(section, 'spec'), collapse: false })),
      )
}

/** The draft with all sections expanded and visible, and with the unsaved edits of library panels applied. */
function toPreviewDashboard(draft: DashboardDraft, { json, library }: WorkingCopy): JsonObject {
  let shown = { ...draft, layout: mapLayouts(draft.layout, expandAll) }
  for (const [name, id] of previewIds(draft)) {
    const model = library[textAt(metadataOf(draft, name), 'libraryPanel.uid')]?.model
    if (model) shown = withPanel(shown, name, { ...model, libraryPanel: undefined, gridPos: contentOf(draft, name)['gridPos'] })
    shown = withValue(shown, [...metadataSteps(draft, name), 'id'], id)
  }
  return toDashboardJson(shown, json)
}

export const createPreviewRequest =
  (dashboard: () => JsonObject): Ask =>
  (request, onLine, signal) =>
    readView(send('api/panels/preview', { method: 'POST', body: { ...request, dashboard: dashboard() }, signal }), onLine, signal)

export function openLivePanels(editing: Editing): DashboardModel {
  const dashboard = computed(() => ({ ...toPreviewDashboard(editing.draft.value, editing.work.value), uid: editing.uid }))
  return openDashboard(
    editing.uid,
    createPreviewRequest(() => dashboard.peek()),
  )
}
