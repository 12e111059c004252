// Sign-in methods: their status, settings and tests, and identity conflicts.
import type { SignInTestRequest } from '../../generated/api'
import * as Api from '../../generated/decoders'
import { request } from './client'
import { object, record, unknown } from './decode'
import { sendWrite, write } from './lists'

export type SignInMethod = Api.SignInMethod
export type IdentityConflict = Api.IdentityConflict
export type SignInOverview = Api.SignInOverview
export type SignInReport = Api.SignInReport
export type SignInTest = Api.SignInTest
export type NodeConnectivity = Api.SignInNodeConnectivity
export type SsoSettings = Record<string, unknown>

const ROOT = 'api/admin/sign-in'
const providerPath = (provider: string): string => `${ROOT}/providers/${encodeURIComponent(provider)}`
const settingsPath = (provider: string): string => `api/v1/sso-settings/${encodeURIComponent(provider)}`

export const getSignInOverview = (signal: AbortSignal) => request(ROOT, Api.SignInOverview, { signal })
export const linkConflict = (id: number) => sendWrite('POST', `${ROOT}/conflicts/${id}/link`)
export const dismissConflict = (id: number) => sendWrite('DELETE', `${ROOT}/conflicts/${id}`)

export const startSignInTest = (provider: string, input: SignInTestRequest) =>
  write('POST', `${providerPath(provider)}/test`, input, Api.SignInTest)
export const getSignInTest = (id: string, signal: AbortSignal) =>
  request(`${ROOT}/tests/${encodeURIComponent(id)}`, Api.SignInTest, { signal })
export const getConnectivity = (provider: string, signal: AbortSignal) =>
  request(`${providerPath(provider)}/connectivity`, Api.SignInConnectivity, { signal, patient: false })

/** The server returns this in place of a secret, and keeps the secret if it gets this back. */
export const MASKED_SECRET = '*********'
export const getSsoSettings = (provider: string, signal?: AbortSignal) =>
  request(settingsPath(provider), object({ settings: record(unknown) }), { signal })
export const saveSsoSettings = (provider: string, settings: SsoSettings) => sendWrite('PUT', settingsPath(provider), { settings })
export const deleteSsoSettings = (provider: string) => sendWrite('DELETE', settingsPath(provider))
