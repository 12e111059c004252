// Who is signed in, and what the node said about itself. Loaded beside the page, never before it.
import { computed, signal } from '@preact/signals'
import { request, searchWithoutToken, whenSignedOut, withQuery, basePath } from '../api/client'
import { array, boolean, number, object, optional, record, string, unknown, withDefault, type Decoded } from '../api/decode'
import { organisationIn, setTabOrganisation, tabOrganisation } from '../api/organisation'
import { sourceTypes, summariesDecoder } from '../api/sourcetypes'
import * as Api from '../../generated/decoders'
import { keep, kept } from './kept'
import { adoptLanguage } from './language'
import { adoptTheme } from './theme'

const settingsDecoder = object({
  buildInfo: object({ version: string, productVersion: optional(string) }),
  appSubUrl: withDefault(string, ''),
  clusterName: optional(string),
  liveEnabled: withDefault(boolean, false),
  rendererAvailable: withDefault(boolean, false),
  datasources: withDefault(record(object({ uid: optional(string), type: string, name: string, isDefault: withDefault(boolean, false), id: optional(number), formerNames: optional(array(string)), jsonData: withDefault(record(unknown), {}) })), {}),
  datasourceTypes: summariesDecoder,
  dashboardCapabilities: optional(object({
    panels: array(string), datasources: array(string), variables: array(string), transformations: array(string), mappings: withDefault(array(string), []),
  })),
})
export const preferencesDecoder = object({
  theme: withDefault(string, ''), timezone: withDefault(string, ''), homeDashboardUID: withDefault(string, ''), language: withDefault(string, ''), weekStart: withDefault(string, ''),
})

export type Settings = Decoded<typeof settingsDecoder>
export type Preferences = Decoded<typeof preferencesDecoder>

const session = signal<Api.FrontendSession | undefined>(undefined)
export const user = computed(() => session.value?.user)
export const organisationId = computed(() => session.value?.orgId)
export const settings = signal<Settings | undefined>(undefined)
/** Those that hold: of the user, else of teams, organisation and settings. */
export const preferences = computed(() => session.value?.preferences)

/** Whether the node lets this person do an action somewhere. A single folder can still say otherwise. */
export const may = (action: string): boolean => session.value?.actions.includes(action) ?? false

/** What a page needs: any of these. Menus, keys, buttons and the pages themselves all ask here. */
const PAGE_ACTIONS: Record<string, string> = {
  explore: 'datasources:explore', alerting: 'alert.rules:read', cluster: 'cluster:read', datasources: 'datasources:read', import: 'dashboards:create', newdashboard: 'dashboards:create',
  admin: 'org.users:read teams:write teams:create serviceaccounts:read',
}
export const mayOpen = (page: string): boolean => PAGE_ACTIONS[page]?.split(' ').some(may) ?? true
/** What the preferences say of times. This browser keeps it: the first view of a page is asked for before they are here (early.js). */
const CALENDAR = 'mdash.calendar'
type Calendar = { browserZone?: string; weekStart?: string }

function keptCalendar(): Calendar {
  try { return { ...JSON.parse(kept(CALENDAR) ?? '{}') } } catch {
    keep(CALENDAR, undefined) // damaged; early.js reads it, too
    return {}
  }
}

const calendar = signal(keptCalendar())

function adoptCalendar({ timezone, weekStart }: Preferences): void {
  const zone = timezone === 'utc' ? 'UTC' : timezone
  calendar.value = { ...(zone && zone !== 'browser' ? { browserZone: zone } : {}), ...(weekStart ? { weekStart } : {}) }
  keep(CALENDAR, JSON.stringify(calendar.value))
}

/** The zone to show times in: the preference, else the browser's. */
export const timeZone = computed(() => calendar.value.browserZone ?? Intl.DateTimeFormat().resolvedOptions().timeZone)
/** What a dashboard's times need to know of who reads them. */
export const reader = computed(() => ({ ...calendar.value, browserZone: timeZone.value }))

/** The data sources that somebody added, without those that are built in. */
export const addedSources = computed(() => Object.values(settings.value?.datasources ?? {}).filter((source) => source.id !== -1))

/** Goes to the sign-in page, which comes back here. */
export function toSignIn(): void {
  location.replace(basePath() + withQuery('login', { redirect: location.pathname + searchWithoutToken() + location.hash, ...(user.peek() && { ended: '1' }) }))
}

export async function loadSession(): Promise<void> {
  const answer = await request('api/frontend/session', Api.FrontendSession)
  // The user has left the organisation that this tab had before a reload. One that the address names is never replaced.
  const hasLeft = answer.ok ? !answer.value.orgId : answer.error.status === 403
  if (hasLeft && tabOrganisation() && !organisationIn(location.search)) {
    setTabOrganisation(undefined)
    location.reload()
  }
  if (!answer.ok) return
  if (answer.value.orgId) setTabOrganisation(answer.value.orgId)
  session.value = answer.value
  const chosen = answer.value.preferences
  adoptCalendar(chosen)
  adoptTheme(chosen.theme)
  adoptLanguage(chosen.language)
}

export async function loadSettings(): Promise<void> {
  const answer = await request('api/frontend/settings', settingsDecoder)
  if (!answer.ok) return
  sourceTypes.value = answer.value.datasourceTypes
  settings.value = answer.value
}

export const hidesSignOut = (): boolean => session.value?.hidesSignOut ?? false

/** Ends this session. It is a navigation, because the node may redirect to the identity provider. */
export function signOut(): void {
  location.assign(`${basePath()}logout`)
}

/** All answers came, or were refused; a page that depends on rights waits for it. */
export const sessionKnown = signal(false)
/** Nobody is signed in; the node shows its dashboards to everybody. */
export const isVisitor = computed(() => sessionKnown.value && !user.value)

/** Asks for all of it at once; each part shows as it comes. Visitors have settings, but no account. */
export async function startSession(): Promise<void> {
  whenSignedOut(toSignIn)
  await Promise.all([loadSession(), loadSettings()])
  sessionKnown.value = true
}
