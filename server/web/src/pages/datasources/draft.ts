// The form of a data source as one value: from what is stored, to what is sent.
import type { DataSource, SourceDraft } from '../../api/datasources'
import type { Setting } from '../../api/sourcedescriptors'
import { valueAt, withValue, type Json, type JsonObject } from '../../editor/json'
import { accessOf, accessSecrets, HEADER_NAME, isHeaderName, type Access } from './access'
import { canBeDefault, hasSetting, isDatabaseKind, isSecret, kindOf, settingsOf, shownSettings } from './kinds'
import { storedLinks } from './links/forms'
import { hasNewOrigin, NO_URL } from './origins'
import { canSign, sigV4Of, sigV4Secrets, type SigV4 } from './sigv4'

export type Draft = Access & SigV4 & {
  type: string
  name: string
  url: string
  isDefault: boolean
  basicAuth: boolean
  basicAuthUser: string
  /** Empty: the stored password stays. */
  basicAuthPassword: string
  /** Those of its kind, as typed; a switch that is on is `true`. */
  settings: Record<string, string>
  /** The members of jsonData that set up links. */
  links: JsonObject
  /** Of a database; an empty password leaves the stored one. */
  user: string
  password: string
  tlsSkipVerify: boolean
  database: string
}
export type DraftError = 'missing' | 'url' | 'host' | 'count' | 'interval' | 'header' | 'pem' | 'again'
/** By field; those of headers by the names that they are stored under. */
export type DraftErrors = Partial<Record<keyof Draft, DraftError>> & Record<string, DraftError | undefined>

export const emptyDraft = (type: string): Draft => ({
  type, name: '', url: '', isDefault: false, basicAuth: false, basicAuthUser: '', basicAuthPassword: '', user: '', password: '', tlsSkipVerify: false,
  settings: Object.fromEntries(settingsOf(type).map(({ key, start }) => [key, start ?? ''])),
  links: {}, database: '', ...accessOf({}), ...sigV4Of(type),
})

const text = (value: unknown, fallback = ''): string => (typeof value === 'string' ? value : fallback)

/** Files of different ages have it in different places; so they have the index of a search engine. */
const databaseOf = ({ jsonData, database }: DataSource): string => text(jsonData['dbName']) || text(jsonData['database']) || database

function storedSettings(source: DataSource): Record<string, string> {
  const fallback = ({ isDatabase, start, required }: Setting): string => (isDatabase ? databaseOf(source) : (required && start) || '')
  const containers: Record<string, unknown> = { '': source, jsonData: source.jsonData }
  const valueOf = (setting: Setting): string => [valueAt(containers[setting.container] as Json, setting.key) || fallback(setting)].flat().join(', ')
  return Object.fromEntries(settingsOf(source.type).map((setting) => [setting.key, valueOf(setting)]))
}

export const draftOf = (source: DataSource): Draft => ({
  type: source.type, name: source.name, url: source.url === NO_URL ? '' : source.url, isDefault: source.isDefault, basicAuth: source.basicAuth, basicAuthUser: source.basicAuthUser, basicAuthPassword: '',
  settings: storedSettings(source), user: source.user, password: '', tlsSkipVerify: source.jsonData['tlsSkipVerify'] === true,
  database: databaseOf(source), links: storedLinks(kindOf(source.type)?.language, source.jsonData as JsonObject),
  ...accessOf(source.jsonData), ...sigV4Of(source.type, source.jsonData, source.secureJsonFields),
  // PostgreSQL has no switches for its certificates: those that are stored are used.
  ...(hasSetting(source.type, 'sslmode') ? { withCa: source.secureJsonFields['tlsCACert'] === true, withClient: source.secureJsonFields['tlsClientCert'] === true } : {}),
})

/** By name, those that are in use; empty where nothing was typed. */
const secretsOf = (draft: Draft): Record<string, string> =>
  ({ ...(draft.basicAuth ? { basicAuthPassword: draft.basicAuthPassword } : {}),
    ...Object.fromEntries(shownSettings(draft).filter(isSecret).map(({ key }) => [key, draft.settings[key] ?? ''])),
    ...(isDatabaseKind(draft.type) ? { password: draft.password } : {}), ...accessSecrets(draft), ...sigV4Secrets(draft) })

/** An address leads to another server, which must not get what was stored for the ones before. */
export const isMoved = (draft: Draft, stored: DataSource | undefined): boolean =>
  stored !== undefined && hasNewOrigin(settingsToSend(draft, stored), settingsToSend(draftOf(stored), stored))

function secretError(name: string, typed: string, isStored: boolean, moved: boolean): DraftError | undefined {
  if (typed) return name.startsWith('tls') && !typed.includes('-----BEGIN') ? 'pem' : undefined
  if (isStored) return moved ? 'again' : undefined
  return /^(tls|httpHeader|sigV4)/.test(name) ? 'missing' : undefined
}

/** What was typed; and empty, which deletes it, what is stored for a field that is gone or for another server. */
function secretsToSend(draft: Draft, stored: DataSource | undefined): Record<string, string> {
  const used = secretsOf(draft)
  const before = stored ? secretsOf(draftOf(stored)) : {}
  const dropped = Object.keys(stored?.secureJsonFields ?? {}).filter((name) => isMoved(draft, stored) || (name in before && !(name in used)))
  return Object.fromEntries([...dropped.map((name) => [name, '']), ...Object.entries(used).filter(([, typed]) => typed)])
}

function settingError({ form, required }: Setting, typed: string): DraftError | undefined {
  if (!typed) return required ? 'missing' : undefined
  if (form === 'duration' && !/^>?\d+(ms|s|m|h|d)$/.test(typed)) return 'interval'
  return form === 'count' && !/^[1-9]\d{0,8}$/.test(typed) ? 'count' : undefined
}

function addressError(address: string, isDatabase: boolean): DraftError | undefined {
  if (!address) return 'missing'
  if (isDatabase) return /:\/\/|[\s@]/.test(address) ? 'host' : undefined
  return isHttpUrl(address) ? undefined : 'url'
}

/** Which fields cannot be sent as they are. */
export function errorsOf(draft: Draft, needsUrl: boolean, stored?: DataSource): DraftErrors {
  const errors: DraftErrors = {}
  if (!draft.name.trim()) errors.name = 'missing'
  const isDatabase = isDatabaseKind(draft.type)
  const wrongAddress = needsUrl && (draft.url.trim() !== '' || !kindOf(draft.type)?.isUrlOptional) && addressError(draft.url.trim(), isDatabase)
  if (wrongAddress) errors.url = wrongAddress
  if (isDatabase && !draft.user.trim()) errors.user = 'missing'
  for (const setting of shownSettings(draft)) {
    const error = settingError(setting, draft.settings[setting.key]?.trim() ?? '')
    if (error) errors[setting.key] = error
  }
  if (draft.basicAuth && !draft.basicAuthUser.trim()) errors.basicAuthUser = 'missing'
  if (draft.sigV4Auth && !draft.sigV4Region.trim()) errors.sigV4Region = 'missing'
  for (const header of draft.headers) if (!isHeaderName(header.name)) errors[`httpHeaderName${header.slot}`] = 'header'
  for (const [name, typed] of Object.entries(secretsOf(draft))) {
    const error = secretError(name, typed, stored?.secureJsonFields[name] === true, isMoved(draft, stored))
    if (error) errors[name] = error
  }
  return errors
}

function isHttpUrl(wanted: string): boolean {
  try { return /^https?:$/.test(new URL(wanted).protocol) } catch { return false }
}

export const toSend = (draft: Draft, stored: DataSource | undefined): SourceDraft =>
  ({ ...settingsToSend(draft, stored), secureJsonData: secretsToSend(draft, stored) })

/** Settings that the form does not show stay as they were. */
function settingsToSend(draft: Draft, stored: DataSource | undefined): Omit<SourceDraft, 'secureJsonData'> {
  let jsonData = Object.fromEntries(Object.entries(stored?.jsonData ?? {}).filter(([key]) => !HEADER_NAME.test(key))) as JsonObject
  const put = (key: string, value: Json, keep: boolean): void => {
    if (keep || valueAt(jsonData, key) !== undefined) jsonData = withValue(jsonData, key, keep ? value : undefined)
  }
  const topLevel: Record<string, string> = isDatabaseKind(draft.type) ? { database: draft.database.trim() } : {}
  for (const { key, form, container, isDatabase } of settingsOf(draft.type)) {
    const typed = draft.settings[key]?.trim() ?? ''
    if (container === 'jsonData') put(key, form === 'switch' ? typed === 'true' : form === 'count' ? Number(typed) : form === 'list' ? typed.split(/[\s,]+/).filter(Boolean) : typed, typed !== '')
    if (container === '' || isDatabase) topLevel[isDatabase ? 'database' : key] = typed
  }
  for (const [key, value] of Object.entries(draft.links)) jsonData = withValue(jsonData, key, value)
  const { database } = topLevel
  if (database !== undefined) put('database', database, database !== '' && hasSetting(draft.type, 'database'))
  if (canSign(draft.type)) {
    put('sigV4Auth', true, draft.sigV4Auth)
    for (const key of ['sigV4AuthType', 'sigV4Region', 'sigV4AssumeRoleArn'] as const)
      put(key, draft[key].trim(), draft.sigV4Auth && draft[key].trim() !== '')
  }
  put('oauthPassThru', true, draft.forwardsOAuth)
  put('tlsSkipVerify', true, draft.tlsSkipVerify)
  put('tlsAuthWithCACert', true, draft.withCa)
  put('tlsAuth', true, draft.withClient)
  put('serverName', draft.serverName.trim(), draft.serverName.trim() !== '')
  for (const header of draft.headers) put(`httpHeaderName${header.slot}`, header.name.trim(), true)
  return {
    name: draft.name.trim(), type: draft.type, access: 'proxy', url: draft.url.trim(), user: draft.user.trim(), database: stored?.database ?? '', ...topLevel, basicAuth: draft.basicAuth,
    basicAuthUser: draft.basicAuth ? draft.basicAuthUser.trim() : '', withCredentials: stored?.withCredentials ?? false, isDefault: draft.isDefault && canBeDefault(draft.type), jsonData,
    ...(stored ? { version: stored.version } : {}),
  }
}
