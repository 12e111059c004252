// Permissions, access explanations, and the objects that depend on a resource.
import type { AccessExplanation, AccessReason, Audience, AudienceMember, Dependants, OrganisationAccess } from '../../generated/api'
import { request } from './client'
import { array, boolean, number, object, optional, string, withDefault, type Decoded, type Reads } from './decode'
import { sendWrite } from './lists'
import { ok, type Result } from './result'

export type SecuredResource = { kind: 'dashboards' | 'folders' | 'serviceaccounts' | 'teams'; uid: string }
export type Grantee = { userId?: number | undefined; teamId?: number | undefined; builtInRole?: string | undefined }

const grant = object({
  userId: optional(number),
  userLogin: optional(string),
  teamId: optional(number),
  team: optional(string),
  builtInRole: optional(string),
  id: number,
  permission: string,
  isManaged: boolean,
  isInherited: boolean,
  isServiceAccount: boolean,
})
const reason = object({
  permission: string,
  role: optional(string),
  team: optional(string),
  folderUid: optional(string),
  folderTitle: optional(string),
  isDefault: withDefault(boolean, false),
} satisfies Reads<AccessReason>)
const explanation = object({
  login: string,
  role: string,
  isDisabled: boolean,
  isServerAdmin: boolean,
  mayQuery: boolean,
  permission: string,
  reasons: array(reason),
} satisfies Reads<AccessExplanation>)
export const usage = object({
  kind: string,
  count: number,
  titles: array(string),
  label: optional(string),
  blocksDeletion: optional(boolean),
} satisfies Reads<Dependants>)
const audienceMember = object({
  kind: string,
  name: string,
  fullName: withDefault(string, ''),
  permission: string,
  reasons: array(number),
} satisfies Reads<AudienceMember>)
const audience = object({ entries: array(audienceMember), reasons: array(string), notes: array(string) } satisfies Reads<Audience>)
export type AudienceList = Decoded<typeof audience>
export type Grant = Decoded<typeof grant>
export type Reason = Decoded<typeof reason>
export type Explanation = Decoded<typeof explanation>
export type Usage = Pick<Dependants, 'kind' | 'count' | 'titles'> & Partial<Decoded<typeof usage>>

const pathOf = ({ kind, uid }: SecuredResource): string => `api/access-control/${kind}/${encodeURIComponent(uid)}`

export const grantsOn = (resource: SecuredResource, signal: AbortSignal) => request(pathOf(resource), array(grant), { signal })
/** An empty `permission` revokes the existing one. The change is atomic across all grantees. */
export const setPermission = (resource: SecuredResource, grantees: Grantee[], permission: string) =>
  sendWrite('POST', pathOf(resource), {
    permissions: grantees.map(({ userId, teamId, builtInRole }) => ({ userId, teamId, builtInRole, permission })),
  })
export const explainAccess = (resource: SecuredResource, userId: number, signal: AbortSignal) =>
  request(`${pathOf(resource)}/users/${userId}`, explanation, { signal })
export const audiencePath = (resource: SecuredResource): string => `${pathOf(resource)}/audience`
export const audienceOf = (resource: SecuredResource, signal: AbortSignal) => request(audiencePath(resource), audience, { signal })

export const getViewerAccess = (signal: AbortSignal) =>
  request('api/org/access', object({ viewersMayQuery: boolean } satisfies Reads<OrganisationAccess>), { signal })
export const setViewerAccess = (access: OrganisationAccess) => sendWrite('PUT', 'api/org/access', access)

/** Returns the combined usages of several resources, each identified by its path below `api/`. */
export async function usagesOf(...paths: string[]): Promise<Result<Usage[]>> {
  const byKind = new Map<string, Usage>()
  for (const path of paths) {
    const response = await request(`api/${path}/usage`, object({ uses: array(usage) }), { patient: false })
    if (!response.ok) return response
    for (const { kind, count, titles, ...rest } of response.value.uses) {
      const before: Usage = byKind.get(kind) ?? { kind, count: 0, titles: [] }
      // Only a playlist can reference more than one of the resources.
      const others = kind === 'playlists' ? titles.filter((title) => !before.titles.includes(title)) : titles
      byKind.set(kind, {
        ...rest,
        kind,
        count: before.count + count - (titles.length - others.length),
        titles: [...before.titles, ...others],
      })
    }
  }
  return ok([...byKind.values()])
}
