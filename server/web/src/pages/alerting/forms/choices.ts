// Options for the select fields of the alerting pages.
import { getConfig, type Routing } from '../../../api/alertrouting'
import { search } from '../../../api/search'
import { settings } from '../../../app/session'
import { folderOptions, folderTree } from '../../browse/foldertree'
import { useLoaded } from '../loading'
import { plainChoices, type Choices } from './fields'

export function useFolders(): { choices: Choices; again: () => void } {
  const { value = [], again } = useLoaded('folders', (signal) => search({ type: 'dash-folder', limit: 5000 }, signal))
  return { choices: folderOptions(folderTree(value)), again }
}

/** The data sources that the server can query: the default first, and built-in ones last. */
export function sourceChoices(): Choices {
  const executed = settings.value?.dashboardCapabilities?.datasources ?? []
  return Object.values(settings.value?.datasources ?? {})
    .filter((source) => executed.includes(source.type) && !source.name.startsWith('-- '))
    .toSorted((a, b) => Number(b.isDefault) - Number(a.isDefault) || Number(a.id === -1) - Number(b.id === -1))
    .map((source) => ({ value: source.uid ?? '', text: source.name }))
}

export const sourceOf = (uid: string): { name: string; type: string } =>
  Object.values(settings.value?.datasources ?? {}).find((source) => source.uid === uid) ?? { name: uid, type: '' }

export const useRouting = (): Routing | undefined => useLoaded('config', getConfig).value?.alertmanager_config
export const contactPointChoices = (routing: Routing | undefined): Choices => plainChoices(routing?.receivers.map((one) => one.name) ?? [])
export const withEmptyOption = (text: string, choices: Choices): Choices => [{ value: '', text }, ...choices]
