// Who may do what and why, and what depends on a thing.
import type { AccessExplanation, AccessReason, Dependants, OrganisationAccess } from '../../generated/api'
import { request } from './client'
import { array, boolean, number, object, optional, string, withDefault, type Decoded, type Reads } from './decode'
import { order } from './lists'
import { ok, type Result } from './result'

export type Secured = { kind: 'dashboards' | 'folders' | 'serviceaccounts' | 'teams'; uid: string }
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
const use = object({ kind: string, count: number, titles: array(string) } satisfies Reads<Dependants>)
export type Grant = Decoded<typeof grant>
export type Reason = Decoded<typeof reason>
export type Explanation = Decoded<typeof explanation>
export type Use = Decoded<typeof use>

const pathOf = ({ kind, uid }: Secured): string => `api/access-control/${kind}/${encodeURIComponent(uid)}`

export const grantsOn = (secured: Secured, signal: AbortSignal) => request(pathOf(secured), array(grant), { signal })
/** An empty permission takes what there was. All of them, or none. */
export const setPermission = (secured: Secured, grantees: Grantee[], permission: string) =>
  order('POST', pathOf(secured), {
    permissions: grantees.map(({ userId, teamId, builtInRole }) => ({ userId, teamId, builtInRole, permission })),
  })
export const explainAccess = (secured: Secured, userId: number, signal: AbortSignal) =>
  request(`${pathOf(secured)}/users/${userId}`, explanation, { signal })

export const getViewerAccess = (signal: AbortSignal) =>
  request('api/org/access', object({ viewersMayQuery: boolean } satisfies Reads<OrganisationAccess>), { signal })
export const setViewerAccess = (access: OrganisationAccess) => order('PUT', 'api/org/access', access)

/** Of several things together, each by its path below `api/`. */
export async function usesOf(...paths: string[]): Promise<Result<Use[]>> {
  const byKind = new Map<string, Use>()
  for (const path of paths) {
    const answer = await request(`api/${path}/usage`, object({ uses: array(use) }), { patient: false })
    if (!answer.ok) return answer
    for (const { kind, count, titles } of answer.value.uses) {
      const before: Use = byKind.get(kind) ?? { kind, count: 0, titles: [] }
      // Only a playlist can use several of them.
      const others = kind === 'playlists' ? titles.filter((title) => !before.titles.includes(title)) : titles
      byKind.set(kind, { kind, count: before.count + count - (titles.length - others.length), titles: [...before.titles, ...others] })
    }
  }
  return ok([...byKind.values()])
}
