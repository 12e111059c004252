// The editor's questions to the node about dashboards.
import { request, withQuery } from '../api/client'
import { convertDashboard } from '../api/dashboards'
import { array, boolean, ignored, number, object, record, string, withDefault, type Decoded, type Decoder } from '../api/decode'
import { fail, ok, type Result } from '../api/result'
import { organisationId } from '../app/session'
import { typeWords } from '../dashboards/paneltype'
import { placedOnce } from './document/arranging'
import { boardOf, isV2, jsonOf } from './document/board'
import { isArrangeable } from './document/classicrows'
import { isObject, objectAt, objectsAt, textAt, type JsonObject } from './json'

export const jsonObject: Decoder<JsonObject> = (value, field) => (isObject(value) ? ok(value) : fail({ field, expected: 'an object' }))

const [text, flag] = [withDefault(string, ''), withDefault(boolean, false)]
const storedDecoder = object({
  dashboard: jsonObject,
  meta: object({
    folderUid: text,
    updatedBy: text,
    storedVersion: text,
    provisionedExternalId: text,
    canSave: flag,
    canAdmin: flag,
    provisioned: flag,
  }),
})
const versionDecoder = object({ version: number, created: string, createdBy: text, message: text })

export type Stored = Decoded<typeof storedDecoder>['meta'] & {
  /** Without id, uid and version */
  json: JsonObject
  id: number
  version: number
  /** Its panels did not each have an id and one place */
  isUpgraded: boolean
}
export type Version = Decoded<typeof versionDecoder>

const pathOf = (uid: string): string => `api/dashboards/uid/${encodeURIComponent(uid)}`
export const withoutIdentity = ({
  id: _id,
  uid: _uid,
  version: _version,
  apiVersion: _api,
  derivedFrom: _origin,
  ...json
}: JsonObject): JsonObject => json
/** The dialects of v2 cannot always be told by their shape. */
export const withDialect = (json: JsonObject): JsonObject => (isV2(json) ? { apiVersion: 'dashboard.grafana.app/v2', ...json } : json)

/** The dashboard inside an answer of the API or a resource. */
export function unwrapped(json: JsonObject): JsonObject {
  const inner = isObject(json['dashboard']) ? json['dashboard'] : json
  return withoutIdentity(inner['apiVersion'] && isObject(inner['spec']) ? inner['spec'] : inner)
}

export async function converted(dashboard: JsonObject, to: 'upgraded' | 'v2'): Promise<Result<JsonObject>> {
  const answer = await convertDashboard(dashboard, to)
  return answer.ok ? ok(unwrapped(answer.value.dashboard as JsonObject)) : answer
}

/** With a name and one place for each panel; the very same if it has. */
export async function arrangeable(json: JsonObject): Promise<Result<JsonObject>> {
  if (!isV2(json)) return isArrangeable(json) ? ok(json) : converted(json, 'upgraded')
  const board = boardOf(json)
  const placed = placedOnce(board)
  return ok(placed === board ? json : jsonOf(placed, json))
}

/** All as v2 if one is. */
export async function inOneForm(all: JsonObject[]): Promise<Result<JsonObject[]>> {
  const answers = await Promise.all(all.map(async (json) => (all.some(isV2) && !isV2(json) ? converted(json, 'v2') : ok(json))))
  return answers.find((answer) => !answer.ok) ?? ok(answers.flatMap((answer) => (answer.ok ? [answer.value] : [])))
}

/** Since this version of the classic schema, options of today's panel kinds have not changed. */
const SETTLED_SCHEMA = 36

/** A classic panel of a kind and with options of today; the very same if it is one. */
export async function upgradedPanel(panel: JsonObject, schemaVersion = SETTLED_SCHEMA): Promise<Result<JsonObject>> {
  const { autoMigrateFrom, originalOptions } = objectAt(panel, 'options.__angularMigration')
  const type = textAt(panel, 'type')
  const isCurrent = typeWords(type) !== type && panel['options'] && !panel['styles'] && !autoMigrateFrom && schemaVersion >= SETTLED_SCHEMA
  if (isCurrent || panel['libraryPanel']) return ok(panel)
  const old = autoMigrateFrom ? { ...panel, options: {}, ...objectAt(originalOptions), type: autoMigrateFrom } : panel
  const answer = await converted({ title: 'panel', schemaVersion, panels: [old] }, 'upgraded')
  if (!answer.ok) return answer
  const { sourceType: _, ...upgraded } = objectsAt(answer.value, 'panels')[0] ?? panel
  return ok({ ...upgraded, id: panel['id'], gridPos: panel['gridPos'] })
}

/** In the form in which it is stored. */
export async function loadStored(uid: string, signal?: AbortSignal): Promise<Result<Stored>> {
  const options = signal ? { signal } : {}
  let answer = await request(pathOf(uid), storedDecoder, options)
  if (answer.ok && answer.value.meta.storedVersion.startsWith('v2'))
    answer = await request(`${pathOf(uid)}?apiVersion=v2`, storedDecoder, options)
  if (!answer.ok) return answer
  const { dashboard, meta } = answer.value
  const asStored = withoutIdentity(dashboard)
  const json = await arrangeable(asStored)
  return json.ok
    ? ok({
        ...meta,
        json: json.value,
        id: Number(dashboard['id']),
        version: Number(dashboard['version']),
        isUpgraded: json.value !== asStored,
      })
    : json
}

/** The tool that keeps the dashboard and allows no changes by hand; empty if there is none. */
export async function managingTool(uid: string, signal: AbortSignal): Promise<Result<string>> {
  const namespace = organisationId.value === 1 ? 'default' : `org-${organisationId.value}`
  const decoder = object({ metadata: object({ annotations: withDefault(record(string), {}) }) })
  const answer = await request(`apis/dashboard.grafana.app/v1/namespaces/${namespace}/dashboards/${encodeURIComponent(uid)}`, decoder, {
    signal,
  })
  if (!answer.ok) return answer
  const said = (name: string): string => answer.value.metadata.annotations[`grafana.app/${name}`] ?? ''
  return ok(said('managerAllowsEdits') === 'true' || said('managerSuspended') === 'true' ? '' : said('managedBy'))
}

export const listVersions = (uid: string, limit: number, signal: AbortSignal): Promise<Result<Version[]>> =>
  request(withQuery(`${pathOf(uid)}/versions`, { limit }), array(versionDecoder), { signal })

export async function loadVersion(uid: string, version: number, asV2: boolean, signal: AbortSignal): Promise<Result<JsonObject>> {
  const answer = await request(
    withQuery(`${pathOf(uid)}/versions/${version}`, { apiVersion: asV2 ? 'v2' : '' }),
    object({ data: jsonObject }),
    { signal },
  )
  return answer.ok ? arrangeable(unwrapped(answer.value.data)) : answer
}

export const restoreVersion = (uid: string, version: number): Promise<Result<null>> =>
  request(`${pathOf(uid)}/restore`, ignored, { method: 'POST', body: { version } })
