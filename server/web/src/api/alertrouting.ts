// The Alertmanager configuration (contact points, policies, mute timings, inhibition rules, templates) and the routes that test it.
import * as Api from '../../generated/decoders'
import { editable, flagOrFalse, get, labelsDecoder, listIn, listOf, post, textOrEmpty, type LabelSet } from './alertcalls'
import { GROUPING, type Grouping, type Rule } from './alertrules'
import { array, boolean, object, optional, record, string, unknown, withDefault, type Decoded, type Decoder } from './decode'
import { fail, ok, type Result } from './result'

export type Policy = Grouping & {
  receiver?: string | undefined
  object_matchers?: string[][] | undefined
  continue?: boolean | undefined
  routes?: Policy[] | undefined
  provenance?: string | undefined
}
export const policyDecoder: Decoder<Policy> = editable(
  {},
  {
    ...GROUPING,
    receiver: string,
    object_matchers: array(array(string)),
    continue: boolean,
    provenance: string,
    routes: array<Policy>((value, field) => policyDecoder(value, field)),
  },
)
const integrationDecoder = editable(
  { type: string, settings: withDefault(record(unknown), {}) },
  {
    uid: string,
    name: string,
    disableResolveMessage: boolean,
    edited: boolean,
    secureFields: record(boolean),
    secureSettings: record(string),
    warnings: array(string),
    provenance: string,
  },
)
const contactPointDecoder = editable(
  { name: string, grafana_managed_receiver_configs: listOf(integrationDecoder) },
  { warnings: array(string) },
)
/** In YAML files, days and years can be numbers. */
const ranges = array<string>((value, field) => string(typeof value === 'number' ? String(value) : value, field))
const timeIntervalDecoder = editable(
  {},
  {
    times: array(object({ start_time: string, end_time: string })),
    weekdays: ranges,
    days_of_month: ranges,
    months: ranges,
    years: ranges,
    location: string,
  },
)
/** Time intervals are sent back unchanged, because the server rejects a configuration that alters a provisioned mute timing. */
const muteTimingDecoder = editable({ name: string, time_intervals: listOf(unknown) }, { provenance: string, renamedFrom: string })
const inhibitionDecoder = editable(
  {},
  {
    source_matchers: array(string),
    source_match: record(unknown),
    source_match_re: record(unknown),
    target_matchers: array(string),
    target_match: record(unknown),
    target_match_re: record(unknown),
    equal: array(string),
    name: string,
    provenance: string,
  },
)
const routingDecoder = editable(
  {
    route: policyDecoder,
    receivers: listOf(contactPointDecoder),
    mute_time_intervals: listOf(muteTimingDecoder),
    inhibit_rules: listOf(inhibitionDecoder),
  },
  {},
)
const configDecoder = editable(
  {
    template_files: labelsDecoder,
    template_file_provenances: labelsDecoder,
    tree_provenances: labelsDecoder,
    alertmanager_config: routingDecoder,
  },
  {},
)

const optionDecoder = object({
  element: string,
  inputType: textOrEmpty,
  label: string,
  description: textOrEmpty,
  placeholder: textOrEmpty,
  propertyName: string,
  selectOptions: listOf(object({ value: unknown, label: string })),
  showWhen: optional(object({ field: textOrEmpty, is: textOrEmpty })),
  required: flagOrFalse,
  secure: flagOrFalse,
})
const notifierDecoder = object({
  type: string,
  name: string,
  deliverable: withDefault(boolean, true),
  mayRepeat: flagOrFalse,
  warnings: listOf(string),
  options: listOf(optionDecoder),
})
const deliveryDecoder = object({
  name: string,
  integrations: listOf(object({ lastNotifyAttempt: textOrEmpty, lastNotifyAttemptError: textOrEmpty })),
})
const testResultDecoder = object({
  status: string,
  error: textOrEmpty,
  title: textOrEmpty,
  message: optional(string),
  templateProblems: listOf(string),
})
const testsDecoder = listIn('receivers', listIn('grafana_managed_receiver_configs', testResultDecoder))
const renderedDecoder = object({
  results: listOf(object({ name: string, text: textOrEmpty })),
  errors: listOf(object({ message: string })),
})

export type Integration = Decoded<typeof integrationDecoder>
export type ContactPoint = Decoded<typeof contactPointDecoder>
export type TimeInterval = Decoded<typeof timeIntervalDecoder>
export type MuteTiming = Decoded<typeof muteTimingDecoder>
export type Inhibition = Decoded<typeof inhibitionDecoder>
export type Routing = Decoded<typeof routingDecoder>
export type Config = Decoded<typeof configDecoder>
export type NotifierOption = Decoded<typeof optionDecoder>
export type Notifier = Decoded<typeof notifierDecoder>
export type Deliveries = Decoded<typeof deliveryDecoder>
export type RouteMatch = Api.PreviewedRoute
export type IntegrationTestResult = Decoded<typeof testResultDecoder>
export type RouteRequest = {
  labels: LabelSet
  ruleUid?: string | undefined
  folderUid?: string
  policies?: Policy
  notification_settings?: Rule['notification_settings']
}

export const timeIntervalsOf = (timing: MuteTiming): TimeInterval[] =>
  timing.time_intervals.map((one) => timeIntervalDecoder(one, '')).flatMap((read) => (read.ok ? [read.value] : []))

const CONFIG = 'api/alertmanager/grafana/config/api/v1'
export const getConfig = (signal?: AbortSignal) => get(`${CONFIG}/alerts?namedTrees=true`, configDecoder, signal)
export const saveConfig = (config: Config) => post(`${CONFIG}/alerts?checkVersion=true&namedTrees=true`, config, listIn('warnings', string))
export const listNotifiers = (signal: AbortSignal) => get('api/alert-notifiers', array(notifierDecoder), signal)
export const listDeliveries = (signal: AbortSignal) => get(`${CONFIG}/receivers`, array(deliveryDecoder), signal)
export const findRouteMatches = (routeRequest: RouteRequest, signal: AbortSignal) =>
  post('api/alerting/routes', routeRequest, listIn('routes', Api.PreviewedRoute), signal)
/** Without a `group`, the server uses its example. */
export const renderTemplate = (name: string, template: string, group: object | undefined, signal: AbortSignal) =>
  post(`${CONFIG}/templates/test`, { name, template, ...group }, renderedDecoder, signal)

/** Sends a test notification. The response body holds the reason for a failure, regardless of the status code. */
export async function testIntegration(name: string, integration: Integration): Promise<Result<IntegrationTestResult>> {
  const response = await post(
    `${CONFIG}/receivers/test`,
    { receivers: [{ name, grafana_managed_receiver_configs: [{ ...integration, name }] }] },
    testsDecoder,
  )
  const tests = response.ok ? response : testsDecoder(response.error.body, '')
  const tested = tests.ok ? tests.value.flat()[0] : undefined
  if (tested) return ok(tested)
  return response.ok ? fail({ kind: 'malformed', status: 0, message: 'Expected the result of the test.' }) : response
}
