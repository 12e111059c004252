// Opens a dashboard in the editor, keeping the time range and the variables.
import { navigate } from '../app/router'
import type { DashboardModel } from './dashboardmodel'
import { HOME_UID } from './model'

export const isEditable = (model: DashboardModel): boolean => model.uid !== HOME_UID && Boolean(model.session.dashboard.value?.canEdit)

export function openEditor(model: DashboardModel, part: Record<string, string> = {}, replace = false): void {
  const query = new URLSearchParams(
    [...Object.entries(part), ...new URLSearchParams(location.search)].filter(([name]) => name !== 'viewPanel' && name !== 'kiosk'),
  )
  navigate(`d-edit/${encodeURIComponent(model.uid)}${query.size ? `?${query}` : ''}`, { replace })
}
