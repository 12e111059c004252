// For tests: the data source types as the server's sources describe them.
import { descriptorsDecoder, type Kind } from './sourcedescriptors'

type Fields = { settings?: unknown[] }
const FILES = import.meta.glob<Fields & { types: Fields[] }>('../../../features/datasources/**/sourcetypes.json', {
  eager: true,
  import: 'default',
})

export function bundledTypes(): Kind[] {
  const all = Object.values(FILES).flatMap((file) =>
    file.types.map((own) => ({ ...file, ...own, settings: [...(own.settings ?? []), ...(file.settings ?? [])] })),
  )
  const read = descriptorsDecoder(all, '')
  if (!read.ok) throw new Error(`sourcetypes.json: expected ${read.error.expected} at ${read.error.field}`)
  return read.value
}
