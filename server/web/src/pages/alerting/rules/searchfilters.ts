// Grafana keeps all filters of its rule list in one URL parameter, such as `search=state:firing label:team=core`.

type Named = { uid?: string | undefined; name: string }
export type KnownNames = { folders: Named[]; sources: Named[] }

const TERM = /(?:(\w+):)?(?:"((?:\\.|[^"\\])*)"|(\S+))/g
const STATES = new Map([
  ['state:firing', 'firing'],
  ['state:pending', 'pending'],
  ['state:inactive', 'normal'],
  ['state:normal', 'normal'],
  ['health:error', 'error'],
  ['health:nodata', 'nodata'],
  ['type:recording', 'recording'],
])

const uidOf = (all: Named[], name: string): string | undefined => all.find((one) => one.name.toLowerCase() === name.toLowerCase())?.uid

function filterOf(key: string, value: string, known: KnownNames): [name: string, value: string | undefined] {
  switch (key) {
    case '':
    case 'rule':
      return ['query', value]
    case 'label':
      return ['labels', /[=~]/.test(value) ? value : `${value}=~".+"`]
    case 'group':
      return ['group', value]
    case 'dashboard':
      return ['dashboardUid', value]
    case 'contactPoint':
      return ['receiver', value]
    case 'namespace':
      return ['folderUid', uidOf(known.folders, value)]
    case 'datasource':
      return ['datasourceUid', uidOf(known.sources, value)]
    default:
      return ['state', STATES.get(`${key}:${value.toLowerCase()}`)]
  }
}

/** The list's own URL parameters for `search`. A term without an equivalent goes into the search field, where the user sees it. */
export function filtersOfSearch(search: string, known: KnownNames): Record<string, string> {
  const filters: Record<string, string[]> = {}
  for (const [term, key = '', quoted, bare = ''] of search.matchAll(TERM)) {
    const [name, value] = filterOf(key, quoted?.replace(/\\(.)/g, '$1') ?? bare, known)
    const fits = value !== undefined && (!filters[name] || name === 'query' || name === 'labels')
    const values = (filters[fits ? name : 'query'] ??= [])
    values.push(fits ? value : term)
  }
  return Object.fromEntries(Object.entries(filters).map(([name, values]) => [name, values.join(name === 'labels' ? ', ' : ' ')]))
}
