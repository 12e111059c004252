// What the status line says besides the node: the page on screen adds its own parts.
import { signal } from '@preact/signals'

/** Short parts such as "Data 3 s old" and "12 panels, 1 error". */
export const statusLeft = signal<string[]>([])
export const statusRight = signal<string[]>([])
/** The data is stale: the line is not green, and stays in sight where the page would hide it. */
export const statusLate = signal(false)
/** The zone of the times on the page, if the page has its own. */
export const statusZone = signal('')

/** Leaves the line to the next page. */
export function clearStatus(): void {
  statusLeft.value = []
  statusRight.value = []
  statusLate.value = false
  statusZone.value = ''
}
