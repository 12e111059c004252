// Dialogues of the dashboard page. Their code comes when they are first opened.
import { signal } from '@preact/signals'
import type { DashboardModel } from './dashboardmodel'
import type { Instants } from './time/range'

export type Opened = { which: 'annotate' | 'inspect' | 'share' | 'sources' | 'export'; model: DashboardModel; panel: string; /** The time that was pointed at */ span?: Instants | undefined }

export const opened = signal<Opened | null>(null)

export function openDialog(model: DashboardModel, which: Opened['which'], panel = '', span?: Instants) {
  opened.value = { which, model, panel, span }
}
export const closeDialog = () => { opened.value = null }
