// API calls for library panels.
import { withQuery, type RequestOptions } from '../../api/client'
import { array, number, object, string, withDefault, type Decoded } from '../../api/decode'
import { requestExact } from '../../api/exactjson'
import { ok, type Result } from '../../api/result'
import type { JsonObject } from '../json'
import { jsonObject } from '../stored'

const PATH = 'api/library-elements'
const PANEL_KIND = 1

const elementDecoder = object({
  uid: string,
  name: string,
  type: withDefault(string, ''),
  version: number,
  model: jsonObject,
  meta: object({ folderName: withDefault(string, ''), connectedDashboards: withDefault(number, 0) }),
})
const pageDecoder = object({ result: object({ totalCount: number, elements: array(elementDecoder) }) })
export type LibraryPanel = Decoded<typeof elementDecoder>

/** Omits the fields that describe the panel's position on one dashboard. */
export const modelOf = ({ id: _id, gridPos: _place, libraryPanel: _link, ...model }: JsonObject): JsonObject => model
export const referenceTo = ({ uid, name, model }: LibraryPanel): JsonObject => ({
  title: model['title'] ?? name,
  libraryPanel: { uid, name },
})

async function element(path: string, options?: RequestOptions): Promise<Result<LibraryPanel>> {
  const response = await requestExact(path, object({ result: elementDecoder }), options)
  return response.ok ? ok(response.value.result) : response
}

export const loadLibraryPanel = (uid: string): Promise<Result<LibraryPanel>> => element(`${PATH}/${encodeURIComponent(uid)}`)
export const createLibraryPanel = (name: string, folderUid: string, panel: JsonObject): Promise<Result<LibraryPanel>> =>
  element(PATH, { method: 'POST', body: { name, folderUid, kind: PANEL_KIND, model: modelOf(panel) } })
export const findLibraryPanels = (searchString: string, signal: AbortSignal): Promise<Result<Decoded<typeof pageDecoder>>> =>
  requestExact(withQuery(PATH, { searchString, kind: PANEL_KIND, perPage: 20 }), pageDecoder, { signal })

export const saveLibraryPanel = ({ uid, version, model }: LibraryPanel): Promise<Result<LibraryPanel>> =>
  element(`${PATH}/${encodeURIComponent(uid)}`, { method: 'PATCH', body: { kind: PANEL_KIND, version, model } })
