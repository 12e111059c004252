// Sign-in methods: their status, settings and tests, and identity conflicts.
import type * as Api from '../../generated/api'
import { request } from './client'
import { array, boolean, number, object, optional, record, string, unknown, withDefault, type Decoded, type Reads } from './decode'
import { sendWrite, write } from './lists'

const method = object({
  provider: string,
  name: string,
  isEnabled: boolean,
  isStored: boolean,
  isEditable: boolean,
  problem: string,
  callbackUrl: string,
} satisfies Reads<Api.SignInMethod>)
const conflict = object({
  id: number,
  provider: string,
  subject: string,
  login: string,
  email: string,
  userId: number,
  userLogin: string,
  userIsServerAdmin: boolean,
  time: number,
} satisfies Reads<Api.IdentityConflict>)
const overview = object({ methods: array(method), conflicts: array(conflict) })
const report = object({
  refusal: string,
  sources: array(object({ name: string, content: unknown })),
  steps: array(object({ setting: string, result: string })),
  subject: string,
  login: string,
  email: string,
  name: string,
  groups: array(string),
  userId: number,
  isServerAdmin: boolean,
  roles: array(object({ orgName: string, role: string, currentRole: string })),
  teams: array(object({ orgName: string, name: string, group: string })),
} satisfies Reads<Api.SignInReport>)
const test = object({ id: withDefault(string, ''), url: withDefault(string, ''), report: optional(report) })
const nodeConnectivity = object({
  node: string,
  hasResponded: boolean,
  endpoints: array(object({ address: string, error: string })),
} satisfies Reads<Api.SignInNodeConnectivity>)

export type SignInMethod = Decoded<typeof method>
export type IdentityConflict = Decoded<typeof conflict>
export type SignInOverview = Decoded<typeof overview>
export type SignInReport = Decoded<typeof report>
export type SignInTest = Decoded<typeof test>
export type NodeConnectivity = Decoded<typeof nodeConnectivity>
export type SsoSettings = Record<string, unknown>

const ROOT = 'api/admin/sign-in'
const providerPath = (provider: string): string => `${ROOT}/providers/${encodeURIComponent(provider)}`
const settingsPath = (provider: string): string => `api/v1/sso-settings/${encodeURIComponent(provider)}`

export const getSignInOverview = (signal: AbortSignal) => request(ROOT, overview, { signal })
export const linkConflict = (id: number) => sendWrite('POST', `${ROOT}/conflicts/${id}/link`)
export const dismissConflict = (id: number) => sendWrite('DELETE', `${ROOT}/conflicts/${id}`)

export const startSignInTest = (provider: string, input: Api.SignInTestRequest) =>
  write('POST', `${providerPath(provider)}/test`, input, test)
export const getSignInTest = (id: string, signal: AbortSignal) => request(`${ROOT}/tests/${encodeURIComponent(id)}`, test, { signal })
export const getConnectivity = (provider: string, signal: AbortSignal) =>
  request(`${providerPath(provider)}/connectivity`, object({ nodes: array(nodeConnectivity) }), { signal, patient: false })

/** The server returns this in place of a secret, and keeps the secret if it gets this back. */
export const MASKED_SECRET = '*********'
export const getSsoSettings = (provider: string, signal: AbortSignal) =>
  request(settingsPath(provider), object({ settings: record(unknown) }), { signal })
export const saveSsoSettings = (provider: string, settings: SsoSettings) => sendWrite('PUT', settingsPath(provider), { settings })
export const deleteSsoSettings = (provider: string) => sendWrite('DELETE', settingsPath(provider))
