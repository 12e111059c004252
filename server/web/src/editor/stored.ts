// The editor's API calls for dashboards.
import * as Api from '../../generated/decoders'
import { request, withQuery } from '../api/client'
import { convertDashboard } from '../api/dashboards'
import { array, ignored, number, object, record, string, withDefault, type Decoded, type Decoder, refined } from '../api/decode'
import { requestExact } from '../api/exactjson'
import { fail, ok, type Result } from '../api/result'
import { organisationId } from '../app/session'
import { typeWords } from '../dashboards/paneltype'
import { copySharedPanels } from './document/arranging'
import { toDraft, isV2, toDashboardJson } from './document/dashboarddraft'
import { isArrangeable } from './document/classicrows'
import { isObject, objectAt, objectsAt, textAt, type JsonObject } from './json'

export const jsonObject: Decoder<JsonObject> = (value, field) => (isObject(value) ? ok(value) : fail({ field, expected: 'an object' }))

const text = withDefault(string, '')
const storedDecoder = refined(Api.DashboardReport, { dashboard: jsonObject })
const versionDecoder = object({ version: number, created: string, createdBy: text, message: text })

export type Stored = Decoded<typeof storedDecoder>['meta'] & {
  /** Without id, uid and version. */
  json: JsonObject
  id: number
  version: number
  /** The dashboard was upgraded because not every panel had an id and exactly one position. */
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
/** The v2 API versions cannot always be distinguished by their structure. */
export const withApiVersion = (json: JsonObject): JsonObject => (isV2(json) ? { apiVersion: 'dashboard.grafana.app/v2', ...json } : json)

/** Extracts the dashboard from an API response or a resource. */
export function unwrapDashboard(json: JsonObject): JsonObject {
  const inner = isObject(json['dashboard']) ? json['dashboard'] : json
  return withoutIdentity(inner['apiVersion'] && isObject(inner['spec']) ? inner['spec'] : inner)
}

export async function convertSchema(dashboard: JsonObject, to: 'upgraded' | 'v2'): Promise<Result<JsonObject>> {
  const response = await convertDashboard(dashboard, to)
  return response.ok ? ok(unwrapDashboard(response.value.dashboard as JsonObject)) : response
}

/** Gives each panel a name and exactly one position. Returns the same object if no change is needed. */
export async function normalisePanels(json: JsonObject): Promise<Result<JsonObject>> {
  if (!isV2(json)) return isArrangeable(json) ? ok(json) : convertSchema(json, 'upgraded')
  const draft = toDraft(json)
  const placed = copySharedPanels(draft)
  return ok(placed === draft ? json : toDashboardJson(placed, json))
}

/** Converts all dashboards to v2 if any of them is v2. */
export async function toCommonSchema(all: JsonObject[]): Promise<Result<JsonObject[]>> {
  const responses = await Promise.all(all.map(async (json) => (all.some(isV2) && !isV2(json) ? convertSchema(json, 'v2') : ok(json))))
  return responses.find((response) => !response.ok) ?? ok(responses.flatMap((response) => (response.ok ? [response.value] : [])))
}

/** The options of the current panel types have not changed since this classic schema version. */
const STABLE_SCHEMA_VERSION = 36

/** Upgrades a classic panel to a current type and options. Returns the same object if no change is needed. */
export async function upgradePanel(panel: JsonObject, schemaVersion = STABLE_SCHEMA_VERSION): Promise<Result<JsonObject>> {
  const { autoMigrateFrom, originalOptions } = objectAt(panel, 'options.__angularMigration')
  if (isCurrentPanel(panel, schemaVersion) || panel['libraryPanel']) return ok(panel)
  const old = autoMigrateFrom ? { ...panel, options: {}, ...objectAt(originalOptions), type: autoMigrateFrom } : panel
  const response = await convertSchema({ title: 'panel', schemaVersion, panels: [old] }, 'upgraded')
  if (!response.ok) return response
  const { sourceType: _, ...upgraded } = objectsAt(response.value, 'panels')[0] ?? panel
  return ok({ ...upgraded, id: panel['id'], gridPos: panel['gridPos'] })
}

/** Loads the dashboard in the schema in which it is stored. */
export async function loadStored(uid: string, signal?: AbortSignal): Promise<Result<Stored>> {
  const options = signal ? { signal } : {}
  let response = await requestExact(pathOf(uid), storedDecoder, options)
  if (response.ok && response.value.meta.storedVersion.startsWith('v2'))
    response = await requestExact(`${pathOf(uid)}?apiVersion=v2`, storedDecoder, options)
  if (!response.ok) return response
  const { dashboard, meta } = response.value
  const asStored = withoutIdentity(dashboard)
  const json = await normalisePanels(asStored)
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

/** The tool that manages the dashboard and forbids manual edits, or an empty string. */
export async function managingTool(uid: string, signal: AbortSignal): Promise<Result<string>> {
  const namespace = organisationId.value === 1 ? 'default' : `org-${organisationId.value}`
  const decoder = object({ metadata: object({ annotations: withDefault(record(string), {}) }) })
  const response = await request(`apis/dashboard.grafana.app/v1/namespaces/${namespace}/dashboards/${encodeURIComponent(uid)}`, decoder, {
    signal,
  })
  if (!response.ok) return response
  const annotation = (name: string): string => response.value.metadata.annotations[`grafana.app/${name}`] ?? ''
  return ok(annotation('managerAllowsEdits') === 'true' || annotation('managerSuspended') === 'true' ? '' : annotation('managedBy'))
}

export const listVersions = (uid: string, limit: number, signal?: AbortSignal): Promise<Result<Version[]>> =>
  request(withQuery(`${pathOf(uid)}/versions`, { limit }), array(versionDecoder), signal && { signal })

export async function loadVersion(uid: string, version: number, asV2: boolean, signal: AbortSignal): Promise<Result<JsonObject>> {
  const response = await requestExact(
    withQuery(`${pathOf(uid)}/versions/${version}`, { apiVersion: asV2 ? 'v2' : '' }),
    object({ data: jsonObject }),
    { signal },
  )
  return response.ok ? normalisePanels(unwrapDashboard(response.value.data)) : response
}

export const restoreVersion = (uid: string, version: number, replacesVersion: number): Promise<Result<null>> =>
  request(`${pathOf(uid)}/restore`, ignored, { method: 'POST', body: { version, replacesVersion } })

export function isCurrentPanel(panel: JsonObject, schemaVersion = STABLE_SCHEMA_VERSION): boolean {
  const type = textAt(panel, 'type')
  const { fieldOptions, tooltipOptions } = objectAt(panel, 'options')
  const hasOldOptions = fieldOptions || tooltipOptions || textAt(panel, 'options.legend.displayMode') === 'hidden'
  const isLegacy = hasOldOptions || panel['styles'] || textAt(panel, 'options.__angularMigration.autoMigrateFrom')
  return typeWords(type) !== type && Boolean(panel['options']) && !isLegacy && schemaVersion >= STABLE_SCHEMA_VERSION
}
