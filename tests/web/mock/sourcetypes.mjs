// The descriptors of the data source types, as a node serves them.
import { readdirSync, readFileSync } from 'node:fs'

const FOLDER = new URL('../../../server/features/datasources/', import.meta.url)

export const SOURCE_TYPES = readdirSync(FOLDER, { recursive: true })
  .filter((path) => path.endsWith('sourcetypes.json'))
  .map((path) => JSON.parse(readFileSync(new URL(path, FOLDER), 'utf8')))
  .flatMap(({ types, ...common }) =>
    types.map((own) => ({ ...common, ...own, settings: [...(own.settings ?? []), ...(common.settings ?? [])] })),
  )

export const TYPE_SUMMARIES = SOURCE_TYPES.map(({ id, aliases, name, title, language, capabilities }) => ({
  id,
  aliases,
  name,
  title,
  language,
  capabilities,
}))
