import type { ViewRequest } from '../api/panelview'
import type { RangeText } from './time/range'

/** What the viewer of a dashboard has chosen. */
export type Choice = {
  /** Null: as saved in the dashboard */
  range: RangeText | null
  timezone: string | null
  compareWith?: string | undefined
  rounded?: string | undefined
  variables: Record<string, string[]>
  sections?: Pick<ViewRequest, 'tabs' | 'reveal'>
}
