// The organisation of this tab. The user's active organisation is only its default, because any other tab can change that.

export const organisationIn = (search: string): number | undefined => Number(/[?&]orgId=(\d+)(&|$)/.exec(search)?.[1]) || undefined

/** The history entry keeps it over a reload. app/early.js reads it in the same way. */
let orgId: number | undefined = organisationIn(globalThis.location?.search ?? '') ?? globalThis.history?.state?.orgId

export const tabOrganisation = (): number | undefined => orgId

export function setTabOrganisation(id: number | undefined): void {
  orgId = id
  history.replaceState({ ...history.state, orgId }, '')
}
