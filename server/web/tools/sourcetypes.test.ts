// @vitest-environment node
// A data source type is named only in its own folder. All other code, in C++ and TypeScript, asks its descriptor.
import { readdirSync, readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { expect, it } from 'vitest'
import { bundledTypes } from '../src/api/bundledtypes'
import { sourceTypes } from '../src/api/sourcetypes'
import { can, languageName } from '../src/queries/sourcetypes'

const ROOT = new URL('../../../', import.meta.url)
const read = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8')
const FILES = ['app', 'shared', 'server/commands', 'server/features', 'server/renderer', 'server/runtime', 'server/web/src'].flatMap(
  (folder) => readdirSync(new URL(folder, ROOT), { recursive: true }).map((path) => `${folder}/${String(path)}`),
)
const BACKEND_TABLE = 'server/features/datasources/queries/queriesfeature.cpp'
/** The ids of the built-in "-- Grafana --" are everyday words of the dashboard format. */
const COMMON_WORDS = ['datasource', 'grafana']

/** Files in which a word means something else. */
const OTHER_MEANINGS: [meaning: string, words: string[], files: RegExp][] = [
  ["the node's database", ['postgres', 'mysql', 'mariadb'], /(cluster(files|rows|setup)|migrationrequest|nodeoptions|patronifiles)\.cpp/],
  ['a language or a schema', ['graphite', 'mysql'], /sourcetypereader\.cpp|queries\/(sourcetypes|languages\/sql)\.ts/],
  ['a language', ['graphite'], /(settings\/annotations|editor\/(queryfields|steps)|queries\/languages)\.ts/],
  ['a file or payload format', ['prometheus', 'alertmanager'], /(importfiles|webhook|alertmanager(receivers|format|api))\.cpp/],
  ['the form of an incident key', ['alertmanager'], /(notificationsmerge|integrationsettings|notificationdocument)\.cpp/],
  ["Terraform's name of an integration", ['alertmanager'], /integrations\/types\/alertmanager\.cpp/],
  ['the fixed output of a template function', ['prometheus'], /urlfunctions\.cpp/],
  ['a URL parameter', ['alertmanager'], /alerting\/(page|alertmanagers)\.tsx/],
  ['the name of a frame', ['testdata'], /randomstream\.cpp/],
]
/** A store cannot use descriptors, and this one selects the Alertmanagers in SQL. */
const FORWARDING = 'server/features/alerting/integrations/forwardingstore.cpp: alertmanager'
/** A name in Grafana's table kv_store, not a type. */
const GRAFANA_NAMESPACE = 'server/features/grafanaimport/silencesimport.cpp: alertmanager'

const owners = FILES.filter((path) => path.endsWith('/sourcetypes.json')).flatMap((path) =>
  (JSON.parse(read(path)) as { types: { id: string; aliases?: string[] }[] }).types.flatMap(({ id, aliases = [] }) =>
    [id, ...aliases].map((name) => [name, `${dirname(path)}/`] as const),
  ),
)
const folders = new Map(owners)

it('declares each id and alias once', () => {
  expect(owners.map(([name]) => name)).toEqual([...folders.keys()])
  expect(folders.size).toBeGreaterThan(15)
})

it('keeps the names of types out of other files', { timeout: 60_000 }, () => {
  const names = [...folders.keys()].filter((name) => !COMMON_WORDS.includes(name)).join('|')
  const asStringPatternOrKey = new RegExp(`(?<=["'\`|^]|[ (]/)(${names})(?=["'\`|$]|/[.,)\\]])|(?<=^ +)(${names})(?=: (?!string))`, 'gm')
  const isAllowed = (path: string, name: string): boolean =>
    path.startsWith(String(folders.get(name))) || OTHER_MEANINGS.some(([, words, files]) => words.includes(name) && files.test(path))
  const found = FILES.filter((path) => /(?<!\.test)\.(cpp|h|tsx?)$/.test(path) && path !== BACKEND_TABLE).flatMap((path) =>
    (
      read(path)
        .replaceAll(/(^|\s)(\/\/|\/\*\*).*/g, '')
        .match(asStringPatternOrKey) ?? []
    )
      .filter((name) => !isAllowed(path, name))
      .map((name) => `${path}: ${name}`),
  )
  expect(found.toSorted()).toEqual([FORWARDING, GRAFANA_NAMESPACE])
})

it('has a query editor for each type that can be queried, under each of its names', () => {
  sourceTypes.value = bundledTypes()
  expect([...folders.keys()].filter((name) => can(name, 'queries') && !languageName(name))).toEqual(COMMON_WORDS)
  expect(['victoriametrics-metrics-datasource', 'mariadb', 'opensearch', 'mssql', 'zipkin'].map(languageName)).toEqual([
    'promql',
    'sql',
    'lucene',
    undefined,
    undefined,
  ])
})
