// The signed-in person: preferences, password, sessions.
import { request } from './client'
import { array, boolean, ignored, number, object, string, withDefault, type Decoded } from './decode'
import type { Result } from './result'

export type PreferenceChange = { theme?: string; timezone?: string; homeDashboardUID?: string; language?: string; weekStart?: string }

/** `owner`: `user`, `org` or `teams/<id>`. */
export const changePreferences = (change: PreferenceChange, owner = 'user'): Promise<Result<null>> => request(`api/${owner}/preferences`, ignored, { method: 'PATCH', body: change })

export const changePassword = (oldPassword: string, newPassword: string): Promise<Result<null>> =>
  request('api/user/password', ignored, { method: 'PUT', body: { oldPassword, newPassword, confirmNew: newPassword }, anonymous: true })

const sessionDecoder = object({
  id: number, isActive: withDefault(boolean, false), clientIp: withDefault(string, ''), os: withDefault(string, ''), browser: withDefault(string, ''), createdAt: withDefault(string, ''), seenAt: withDefault(string, ''),
})
export type LoginSession = Decoded<typeof sessionDecoder>

/** Without an id: who is signed in. */
const holder = (userId: number | undefined): string => (userId === undefined ? 'api/user' : `api/admin/users/${userId}`)

export const listSessions = (userId: number | undefined, signal: AbortSignal): Promise<Result<LoginSession[]>> => request(`${holder(userId)}/auth-tokens`, array(sessionDecoder), { signal })
export const endSession = (userId: number | undefined, id: number): Promise<Result<null>> => request(`${holder(userId)}/revoke-auth-token`, ignored, { method: 'POST', body: { authTokenId: id } })
