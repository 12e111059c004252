// Permissions, access explanations, and the objects that depend on a resource.
import * as Api from '../../generated/decoders'
import { request } from './client'
import { array, boolean, number, object, optional, string, type Decoded } from './decode'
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
export type AudienceList = Api.Audience
export type Grant = Decoded<typeof grant>
export type Reason = Api.AccessReason
export type Explanation = Api.AccessExplanation
export type Usage = Pick<Api.Dependants, 'kind' | 'count' | 'titles'> & Partial<Api.Dependants>

const pathOf = ({ kind, uid }: SecuredResource): string => `api/access-control/${kind}/${encodeURIComponent(uid)}`

export const grantsOn = (resource: SecuredResource, signal: AbortSignal) => request(pathOf(resource), array(grant), { signal })
/** An empty `permission` revokes the existing one. The change is atomic across all grantees. */
export const setPermission = (resource: SecuredResource, grantees: Grantee[], permission: string) =>
  sendWrite('POST', pathOf(resource), {
    permissions: grantees.map(({ userId, teamId, builtInRole }) => ({ userId, teamId, builtInRole, permission })),
  })
export const explainAccess = (resource: SecuredResource, userId: number, signal: AbortSignal) =>
  request(`${pathOf(resource)}/users/${userId}`, Api.AccessExplanation, { signal })
export const audiencePath = (resource: SecuredResource): string => `${pathOf(resource)}/audience`
export const audienceOf = (resource: SecuredResource, signal: AbortSignal) => request(audiencePath(resource), Api.Audience, { signal })

export const getViewerAccess = (signal?: AbortSignal) => request('api/org/access', Api.OrganisationAccess, { signal })
export const setViewerAccess = (access: Api.OrganisationAccess) => sendWrite('PUT', 'api/org/access', access)

/** Returns the combined usages of several resources, each identified by its path below `api/`. */
export async function usagesOf(...paths: string[]): Promise<Result<Usage[]>> {
  const byKind = new Map<string, Usage>()
  for (const path of paths) {
    const response = await request(`api/${path}/usage`, Api.DependantsReport, { patient: false })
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
