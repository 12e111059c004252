// What both the keys and the menu of a panel offer.
import type { DashboardModel } from './model'

export function togglePanelView(model: DashboardModel, key: string): void {
  model.change({ viewPanel: model.url.peek().viewPanel === key ? null : key })
}

export const isAnnotatable = (model: DashboardModel): boolean => Boolean(model.session.dashboard.value?.canEdit)
