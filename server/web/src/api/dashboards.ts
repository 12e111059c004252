// Stored dashboards. What is drawn of them comes by the view stream.
import { request } from './client'
import { ignored, number, object, record, string, unknown, withDefault, type Decoded, refined } from './decode'
import { requestExact } from './exactjson'
import * as Api from '../../generated/decoders'
import type { Result } from './result'

const storedDecoder = refined(Api.DashboardReport, { dashboard: record(unknown) })
const savedDecoder = object({ uid: string, url: string, version: number })
const importedDecoder = object({ uid: string, importedUrl: withDefault(string, ''), title: string })

export type StoredDashboard = Decoded<typeof storedDecoder>
export type Saved = Decoded<typeof savedDecoder>

const path = (uid: string): string => `api/dashboards/uid/${encodeURIComponent(uid)}`

export const getDashboard = (uid: string, signal?: AbortSignal): Promise<Result<StoredDashboard>> =>
  requestExact(path(uid), storedDecoder, { signal })
/** `stored`: in whichever schema it has; one of schema v2 says its `apiVersion`. */
export const getDashboardAs = (uid: string, apiVersion: 'stored' | 'v1' | 'v2'): Promise<Result<StoredDashboard>> =>
  requestExact(`${path(uid)}?apiVersion=${apiVersion}`, storedDecoder)
export const deleteDashboard = (uid: string): Promise<Result<null>> => request(path(uid), ignored, { method: 'DELETE' })

export type SaveOptions = { folderUid?: string; message?: string; overwrite?: boolean }
export const saveDashboard = (dashboard: Record<string, unknown>, options: SaveOptions): Promise<Result<Saved>> =>
  request('api/dashboards/db', savedDecoder, { method: 'POST', body: { dashboard, ...options } })

/** Moves by saving the same text under another folder; fails with `conflict` if somebody saved in between. */
export async function moveDashboard(uid: string, folderUid: string, message: string): Promise<Result<Saved>> {
  const stored = await getDashboardAs(uid, 'stored')
  return stored.ok ? saveDashboard(stored.value.dashboard, { folderUid, message }) : stored
}

const conversionDecoder = refined(Api.DashboardConversion, { dashboard: record(unknown) })
export type Conversion = Decoded<typeof conversionDecoder>
/** `dashboard`: any form, or the text of a JSON or YAML file. */
export const convertDashboard = (dashboard: unknown, to: 'classic' | 'upgraded' | 'v2' | 'stored'): Promise<Result<Conversion>> =>
  requestExact('api/dashboards/convert', conversionDecoder, { method: 'POST', body: { dashboard, to } })

export type ImportInput = { name: string; type: string; pluginId: string; value: string }
export const importDashboard = (dashboard: Record<string, unknown>, inputs: ImportInput[], folderUid: string, overwrite: boolean): Promise<Result<Decoded<typeof importedDecoder>>> =>
  request('api/dashboards/import', importedDecoder, { method: 'POST', body: { dashboard, inputs, folderUid, overwrite } })

export const findMissingSources = (dashboard: Record<string, unknown>, signal: AbortSignal): Promise<Result<Api.MissingSourceList>> =>
  request('api/dashboards/missing-datasources', Api.MissingSourceList, { method: 'POST', body: { dashboard }, signal })
export const chooseSources = (dashboardUid: string, missing: Api.MissingSource[]): Promise<Result<null>> =>
  request(`${path(dashboardUid)}/datasources`, ignored, { method: 'PUT', body: { choices: missing.flatMap(({ name, type, uid }) => (uid ? [{ name, type, uid }] : [])) } })
