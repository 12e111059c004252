// The switches that keep the behaviour of earlier releases.
import { get } from './alertcalls'
import { request } from './client'
import { array, boolean, object, optional, string } from './decode'

const PATH = 'api/admin/compatibility'
const decoder = object({
  legacyAlerting: boolean,
  ignorePendingForNoDataAndError: optional(boolean),
  olderNodes: array(string),
  switches: optional(array(object({ name: string, isOn: boolean, effect: string, howToTurnOff: string }))),
})

export const getCompatibility = (signal: AbortSignal) => get(PATH, decoder, signal)
export const setCompatibility = (legacyAlerting: boolean) => request(PATH, decoder, { method: 'PUT', body: { legacyAlerting } })
export const setIgnoresPending = (ignorePendingForNoDataAndError: boolean) =>
  request(PATH, decoder, { method: 'PUT', body: { ignorePendingForNoDataAndError } })
