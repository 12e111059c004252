// Imports alerting configuration from another system, either directly or in shadow mode.
import type { AlertImportReport, AlertShadowNotification, AlertShadowReport, AlertShadowStart } from '../../generated/api'
import { countOrZero, get, labelsDecoder, listIn, listOf, post, remove, textOrEmpty } from './alertcalls'
import { ignored, number, object, oneOf, string, type Decoded, type Reads } from './decode'

const reportDecoder = object({
  files: listOf(
    object({ name: string, kind: textOrEmpty, error: textOrEmpty, notes: listOf(object({ place: textOrEmpty, text: string })) }),
  ),
  rules: countOrZero,
  recordingRules: countOrZero,
  contactPoints: countOrZero,
  policies: countOrZero,
  timings: countOrZero,
  templates: countOrZero,
  inhibitRules: countOrZero,
} satisfies Reads<AlertImportReport>)
const shadowSetupDecoder = object({
  report: reportDecoder,
  prometheusSnippet: string,
  alertmanagerSnippet: string,
} satisfies Reads<AlertShadowStart>)
const unpairedDecoder = object({
  at: number,
  receiver: string,
  status: string,
  labels: labelsDecoder,
} satisfies Reads<AlertShadowNotification>)
const shadowComparisonDecoder = object({
  state: oneOf('none', 'running', 'real'),
  startedAt: countOrZero,
  paired: countOrZero,
  waiting: countOrZero,
  onlyOurs: listOf(unpairedDecoder),
  onlyTheirs: listOf(unpairedDecoder),
  untested: listOf(string),
} satisfies Reads<AlertShadowReport>)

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
export type ImportResult = Decoded<typeof reportDecoder>
export type ShadowSetup = Decoded<typeof shadowSetupDecoder>
export type UnpairedNotification = Decoded<typeof unpairedDecoder>
export type ShadowComparison = Decoded<typeof shadowComparisonDecoder>

const SHADOW_PATH = 'api/alerting/trial'
export const importFiles = (upload: Upload, signal?: AbortSignal) => post('api/alerting/import', upload, reportDecoder, signal)
export const importLegacy = () => post('api/alerting/legacy/import', {}, listIn('rules', string))
export const getShadowComparison = (signal: AbortSignal) => get(SHADOW_PATH, shadowComparisonDecoder, signal)
export const startShadowMode = (upload: Upload) => post(SHADOW_PATH, upload, shadowSetupDecoder)
export const switchShadowMode = (to: 'promote' | 'revert') => post(`${SHADOW_PATH}/${to}`, {}, ignored)
export const endShadowMode = () => remove(SHADOW_PATH)
