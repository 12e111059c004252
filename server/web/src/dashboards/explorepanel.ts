import { getDashboard } from '../api/dashboards'
import { navigate } from '../app/router'
import { objectsAt, type JsonObject } from '../editor/json'
import { addressOf } from '../pages/explore/place'
import { t } from '../ui/i18n'
import { toast } from '../ui/toast'
import { interpolateVariables } from './alertfrompanel'
import type { PanelCell } from './cell'
import { executedQuery, fetchFullView } from './fullview'
import type { DashboardModel } from './dashboardmodel'
import { loadPanelModel } from './panelmodel'

/** Opens the panel's queries in Explore, with variables replaced and the legend format kept. */
export async function explorePanel(model: DashboardModel, cell: PanelCell): Promise<void> {
  const { href } = location
  const { signal } = new AbortController()
  const [view, stored] = await Promise.all([fetchFullView(model, cell, signal), getDashboard(model.uid)])
  const panel = stored.ok ? await loadPanelModel(stored.value.dashboard, cell.placed.peek().id, signal) : undefined
  if (location.href !== href) return
  const targets = objectsAt(panel as JsonObject | undefined, 'targets')
  const queries = (view?.queries ?? []).flatMap((query, index) => {
    const { legendFormat, alias, editorMode, exemplar } = targets.find((one) => one['refId'] === query.refId) ?? targets[index] ?? {}
    const kept = interpolateVariables({ legendFormat, alias, editorMode, exemplar }, model.session.variables.peek()) as JsonObject
    return query.expression ? { ...kept, refId: query.refId, datasource: query.sourceUid, ...executedQuery(query) } : []
  })
  if (queries.length > 0) navigate(addressOf([{ queries, range: model.range.peek() }]))
  else toast(t('menu.nothingToExplore'), { state: 'info' })
}
