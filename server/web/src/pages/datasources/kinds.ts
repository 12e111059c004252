// Kinds of data sources that the node can ask, and what their form needs.
import { signal } from '@preact/signals'
import { request } from '../../api/client'
import type { Result } from '../../api/result'
import { descriptorsDecoder, type Kind, type Setting } from '../../api/sourcedescriptors'
import { typeAmong } from '../../queries/sourcetypes'
import { linkFormsOf } from './links/forms'

export const kinds = signal<Kind[]>([])

export async function loadKinds(abort: AbortSignal): Promise<Result<Kind[]>> {
  const found = await request('api/datasource-types', descriptorsDecoder, { signal: abort })
  if (found.ok) kinds.value = found.value.filter(({ capabilities }) => capabilities.length > 0)
  return found
}

/** Those that can be added. `id` is the type that a new data source gets. */
export const offeredKinds = (): Kind[] =>
  kinds.value
    .filter(({ position }) => position)
    .toSorted((a, b) => Number(a.position) - Number(b.position))
    .map((kind) => ({ ...kind, id: kind.newId ?? kind.id }))

export const kindOf = (type: string): Kind | undefined => typeAmong(kinds.value, type)
export const hasUrl = (type: string): boolean => !kindOf(type) || (kindOf(type)?.connection ?? 'own') !== 'own'
export const isDatabaseKind = (type: string): boolean => kindOf(type)?.connection === 'database'
export const canBeDefault = (type: string): boolean => kindOf(type)?.capabilities.includes('queries') ?? true
export const hasSetting = (type: string, key: string): boolean => kindOf(type)?.settings.some((one) => one.key === key) ?? false

/** Those that have a field outside the forms for links. An empty one is not stored, so that the node's default holds. */
export function settingsOf(type: string): Setting[] {
  const linkKeys = linkFormsOf(kindOf(type)?.language).map(({ key }) => key)
  return kindOf(type)?.settings.filter(({ key, label }) => label && !linkKeys.includes(key.split('.')[0] ?? '')) ?? []
}

export const isSecret = ({ container }: Setting): boolean => container === 'secureJsonData'

/** Those that apply with the values that the others have. */
export const shownSettings = ({ type, settings }: { type: string; settings: Record<string, string> }): Setting[] =>
  settingsOf(type).filter(({ when }) => Object.entries(when).every(([key, value]) => settings[key]?.toLowerCase() === value.toLowerCase()))
