// Users, organisations, teams, invitations and service accounts.
import * as Api from '../../generated/decoders'
import { request, withQuery } from './client'
import { array, boolean, number, object, optional, string, withDefault, type Decoded } from './decode'
import { countedList, sendWrite, plainList, write } from './lists'
import type { Result } from './result'

const person = { login: string, name: string, email: string }
/** The names of the external sign-in methods of a user. */
const authLabels = withDefault(array(string), [])
const createdDecoder = object({ id: number })
type WriteResult = Promise<Result<null>>

const membership = object({ orgId: number, name: string, role: string })
export type ListedUser = Api.UserReport
export type Profile = Api.ProfileReport
export type Person = Pick<Profile, 'login' | 'name' | 'email'>
export type Membership = Decoded<typeof membership>

/** Without an id, the path refers to the signed-in user. */
const userPath = (id: number | string | undefined): string => (id === undefined ? 'api/user' : `api/users/${encodeURIComponent(id)}`)

export const listUsers = countedList('api/users/search', 'users', Api.UserReport)
export const getUser = (id: string | undefined, signal?: AbortSignal) => request(userPath(id), Api.ProfileReport, { signal })
export const createUser = (user: Person & { password: string; orgId?: number }) => write('POST', 'api/admin/users', user, createdDecoder)
export const confirmAddress = (code: string): WriteResult => sendWrite('POST', 'api/user/email/confirm', { code })
export const setPassword = (id: number, password: string): WriteResult => sendWrite('PUT', `api/admin/users/${id}/password`, { password })
export const setServerAdmin = (id: number, isGrafanaAdmin: boolean): WriteResult =>
  sendWrite('PUT', `api/admin/users/${id}/permissions`, { isGrafanaAdmin })
export const setDisabled = (id: number, isDisabled: boolean): WriteResult =>
  sendWrite('POST', `api/admin/users/${id}/${isDisabled ? 'disable' : 'enable'}`)
export const deleteUser = (id: number): WriteResult => sendWrite('DELETE', `api/admin/users/${id}`)
export const membershipsOf = (id: number | undefined, signal: AbortSignal) => request(`${userPath(id)}/orgs`, array(membership), { signal })

export async function changeProfile(id: number | undefined, { login, name, email }: Person): WriteResult {
  const stored = await request(userPath(id), Api.ProfileReport, { patient: false })
  return stored.ok ? sendWrite('PUT', userPath(id), { login, name, email, theme: stored.value.theme }) : stored
}

export type Organisation = Api.OrganisationHit
export type Member = Api.OrgUserReport

export const listOrganisations = countedList('api/orgs/search', 'orgs', Api.OrganisationHit)
export const getOrganisation = (id: number, signal?: AbortSignal) => request(`api/orgs/${id}`, Api.OrganisationHit, { signal })
export const createOrganisation = (name: string) => write('POST', 'api/orgs', { name }, object({ orgId: number }))
export const renameOrganisation = (id: number, name: string): WriteResult => sendWrite('PUT', `api/orgs/${id}`, { name })
export const deleteOrganisation = (id: number): WriteResult => sendWrite('DELETE', `api/orgs/${id}`)
export const switchOrganisation = (id: number): WriteResult => sendWrite('POST', `api/user/using/${id}`)
export const membersOf = (orgId: number) => countedList(`api/orgs/${orgId}/users/search`, 'orgUsers', Api.OrgUserReport)
export const lookUpMembers = plainList('api/org/users/lookup', object({ userId: number, login: string, name: withDefault(string, '') }))
const addedMember = object({ userId: optional(number), login: optional(string), warnings: withDefault(array(string), []) })
export const addMember = (orgId: number, loginOrEmail: string, role: string) =>
  write('POST', `api/orgs/${orgId}/users`, { loginOrEmail, role }, addedMember)
export const setMemberRole = (orgId: number, userId: number, role: string): WriteResult =>
  sendWrite('PATCH', `api/orgs/${orgId}/users/${userId}`, { role })
/** This route keeps the user's account, even if the user belongs to no other organisation. */
export const removeMember = (orgId: number, userId: number): WriteResult => sendWrite('DELETE', `api/orgs/${orgId}/users/${userId}`)

const invitation = object({
  code: string,
  email: string,
  name: string,
  role: string,
  url: string,
  invitedByLogin: string,
  createdOn: string,
  emailSent: boolean,
})
export type Invitation = Decoded<typeof invitation>

export const listInvitations = plainList('api/org/invites', invitation)
/** Returns a `userId` if the user already had an account and was added as a member directly. */
export const invite = (invitationForm: { loginOrEmail: string; name: string; role: string; sendEmail: boolean }) =>
  write('POST', 'api/org/invites', invitationForm, addedMember)
export const revokeInvitation = (code: string): WriteResult => sendWrite('PATCH', `api/org/invites/${code}/revoke`)

const team = object({ id: number, name: string, email: string, memberCount: number })
const teamMember = object({ ...person, userId: number, permission: number, labels: authLabels })
export type Team = Decoded<typeof team>
export type TeamMember = Decoded<typeof teamMember>
type TeamDraft = Pick<Team, 'name' | 'email'>

export const listTeams = countedList('api/teams/search', 'teams', team)
export const teamsOf = (userId: number | undefined, signal: AbortSignal) => request(`${userPath(userId)}/teams`, array(team), { signal })
export const getTeam = (id: string, signal?: AbortSignal) => request(`api/teams/${encodeURIComponent(id)}`, team, { signal })
export const createTeam = (draft: TeamDraft) => write('POST', 'api/teams', draft, object({ teamId: number }))
export const changeTeam = (id: number, draft: TeamDraft): WriteResult => sendWrite('PUT', `api/teams/${id}`, draft)
export const deleteTeam = (id: number): WriteResult => sendWrite('DELETE', `api/teams/${id}`)
export const teamMembersOf = (id: number) => plainList(`api/teams/${id}/members`, teamMember)

const teamGroup = object({ groupId: string })
export type TeamGroup = Decoded<typeof teamGroup>

export const teamGroupsOf = (id: number, signal: AbortSignal) => request(`api/teams/${id}/groups`, array(teamGroup), { signal })
export const addTeamGroup = (id: number, groupId: string): WriteResult => sendWrite('POST', `api/teams/${id}/groups`, { groupId })
export const removeTeamGroup = (id: number, groupId: string): WriteResult =>
  sendWrite('DELETE', withQuery(`api/teams/${id}/groups`, { groupId }))

const account = object({ id: number, orgId: number, name: string, login: string, role: string, isDisabled: boolean, tokens: number })
const token = object({
  id: number,
  name: string,
  created: string,
  lastUsedAt: optional(string),
  expiration: optional(string),
  hasExpired: boolean,
  isRevoked: boolean,
})
export type ServiceAccount = Decoded<typeof account>
export type Token = Decoded<typeof token>
const accountPath = (id: number | string): string => `api/serviceaccounts/${encodeURIComponent(id)}`

export const listAccounts = countedList('api/serviceaccounts/search', 'serviceAccounts', account)
export const getAccount = (id: string, signal?: AbortSignal) => request(accountPath(id), account, { signal })
export const createAccount = (draft: { name: string; role: string }) => write('POST', 'api/serviceaccounts', draft, createdDecoder)
export const changeAccount = (id: number, change: Partial<ServiceAccount>): WriteResult => sendWrite('PATCH', accountPath(id), change)
export const deleteAccount = (id: number): WriteResult => sendWrite('DELETE', accountPath(id))
export const tokensOf = (id: number, signal: AbortSignal) => request(`${accountPath(id)}/tokens`, array(token), { signal })
export const issueToken = (id: number, name: string, secondsToLive: number) =>
  write('POST', `${accountPath(id)}/tokens`, { name, secondsToLive }, object({ key: string }))
export const deleteToken = (id: number, tokenId: number): WriteResult => sendWrite('DELETE', `${accountPath(id)}/tokens/${tokenId}`)
