// Imports alerting configuration from another system, either directly or in shadow mode.
import * as Api from '../../generated/decoders'
import { get, listIn, post, remove } from './alertcalls'
import { ignored, string } from './decode'

export type Upload = {
  files: ({ name: string } & ({ content: string } | { contentBase64: string }))[]
  datasourceUid?: string
  folderUid?: string
  dryRun?: boolean
  /** How imported routes join the policy tree: separate, merge or replace. */
  routes?: string
  /** Further URLs of the data source. */
  replicas?: string[]
}
export type ImportResult = Api.AlertImportReport
export type ShadowSetup = Api.AlertShadowStart
export type UnpairedNotification = Api.AlertShadowNotification

const SHADOW_PATH = 'api/alerting/shadow'
export const importFiles = (upload: Upload, signal?: AbortSignal) => post('api/alerting/import', upload, Api.AlertImportReport, signal)
export const importLegacy = () => post('api/alerting/legacy/import', {}, listIn('rules', string))
export const getShadowComparison = (signal: AbortSignal) => get(SHADOW_PATH, Api.AlertShadowReport, signal)
export const startShadowMode = (upload: Upload) => post(SHADOW_PATH, upload, Api.AlertShadowStart)
export const switchShadowMode = (to: 'promote' | 'revert') => post(`${SHADOW_PATH}/${to}`, {}, ignored)
export const endShadowMode = () => remove(SHADOW_PATH)
