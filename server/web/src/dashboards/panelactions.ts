// Panel actions shared by the keyboard shortcuts and the panel menu.
import type { DashboardModel } from './dashboardmodel'

export function togglePanelView(model: DashboardModel, key: string): void {
  model.change({ viewPanel: model.url.peek().viewPanel === key ? null : key })
}

export const isAnnotatable = (model: DashboardModel): boolean => Boolean(model.session.dashboard.value?.canEdit)
