// Translations from Qt Linguist's files (translations/mdash_<language>.ts) as catalogues of the browser.
import { existsSync, readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

const CATEGORIES = ['zero', 'one', 'two', 'few', 'many', 'other']

/** CLDR categories in the order of Qt's plural forms, which are those that small whole numbers take. */
export function formsOf(tag) {
  const rules = new Intl.PluralRules(tag)
  const taken = new Set(Array.from({ length: 200 }, (_, count) => rules.select(count)))
  return CATEGORIES.filter((category) => taken.has(category))
}

const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }
const plain = (xml) => xml.replace(/&(amp|lt|gt|quot|apos|#\d+|#x[\da-f]+);/gi, (_, name) => ENTITIES[name.toLowerCase()] ?? String.fromCodePoint(Number(name.replace('#x', '0x').replace('#', ''))))

function messageOf(context, attributes, body) {
  const [, marks = '', inner = ''] = /<translation(\s[^>]*)?>([\s\S]*?)<\/translation>/.exec(body) ?? []
  const forms = [...inner.matchAll(/<numerusform[^>]*>([\s\S]*?)<\/numerusform>/g)].map((form) => plain(form[1]))
  const translation = forms.length > 0 ? forms : plain(inner)
  const isFinished = !marks.includes('type="') && [translation].flat().every(Boolean)
  const id = (context === 'Server' ? /<comment>(.*?)<\/comment>/.exec(body) : /\bid="([^"]*)"/.exec(attributes))?.[1]
  return { context, id, source: plain(/<source>([\s\S]*?)<\/source>/.exec(body)?.[1] ?? ''), translation, isFinished }
}

/** The messages of a file: `context`, the `id` of a browser or server text, `source`, `translation` as a text or plural forms, `isFinished`. */
export function parseLinguist(xml) {
  return [...xml.matchAll(/<context>([\s\S]*?)<\/context>/g)].flatMap(([, messages]) => {
    const context = /<name>(.*?)<\/name>/.exec(messages)?.[1] ?? ''
    return [...messages.matchAll(/<message\b([^>]*)>([\s\S]*?)<\/message>/g)].map(([, attributes, body]) => messageOf(context, attributes, body))
  })
}

/** Languages of a folder: tag → path. */
export function languagesOf(folder) {
  if (!existsSync(folder)) return {}
  return Object.fromEntries(readdirSync(folder).map((name) => [/^mdash_([\w-]+)\.ts$/.exec(name)?.[1], name]).filter(([tag]) => tag && tag !== 'en').map(([tag, name]) => [tag.replaceAll('_', '-'), join(folder, name)]))
}

/** What the browser needs of these messages: the texts of the ids that it has, the names of units, and the sentences of nodes. Unfinished ones stay English. */
export function browserPart(messages, known) {
  const finished = messages.filter((message) => message.isFinished)
  // Only the console runs a database migration, but any request can get the errors and the warning that follow one.
  const onlyInConsole = /^(auditAction|chain|offboarding|restart|transfer)\.|^dbMigration\.(?!migratedTo|settingsOutdated|targetIncomplete)/
  const sentences = finished.filter(({ context, id }) => context === 'Server' && !onlyInConsole.test(id))
  return {
    texts: Object.fromEntries([
      ...finished.filter(({ context, id }) => context !== 'Server' && known.has(id)).map(({ id, translation }) => [id, translation]),
      ...finished.filter(({ context }) => context === 'Unit').map(({ source, translation }) => [`unit:${source}`, translation]),
    ]),
    sentences: Object.fromEntries(sentences.map(({ id, translation }) => [id, translation])),
  }
}

/** An expression for the object. Ids and texts compress better apart. */
const packed = (entries) => {
  const [ids, texts] = [0, 1].map((part) => JSON.stringify(entries.map((entry) => entry[part])))
  return `((texts) => Object.fromEntries(${ids}.map((id, at) => [id, texts[at]])))(${texts})`
}
/** The forms of contact points and data sources, and the report of the alerting import, which few pages show. */
const FORM_LABEL = '(import|integrationOptions|integrationTypes|sourceTypes)[.]'
const isFormLabel = ([id]) => id.search(FORM_LABEL) === 0
const isOptionHelp = ([id]) => id.startsWith('optionHelp.')

/** The modules of one language for the build; the first fetches the others when a page asks for them. */
export function localeModules(tag, path, known) {
  const { texts, sentences } = browserPart(parseLinguist(readFileSync(path, 'utf8')), known)
  return {
    language: `export default { ...${JSON.stringify({ tag, forms: formsOf(tag) })},
      texts: ${packed(Object.entries(texts).filter((entry) => !isOptionHelp(entry)))},
      sentences: () => import('virtual:locale/sentences-${tag}'), optionHelp: () => import('virtual:locale/optionhelp-${tag}') }`,
    sentences: `import { translatorOf } from '/src/ui/servertexts'
      const patterns = ${packed(Object.entries(sentences).filter((entry) => !isFormLabel(entry)))}
      export default translatorOf(patterns)
      export async function prepare(json) {
        if (/"${FORM_LABEL}/.test(json)) Object.assign(patterns, (await import('virtual:locale/formlabels-${tag}')).default)
      }`,
    formlabels: `export default ${packed(Object.entries(sentences).filter(isFormLabel))}`,
    optionhelp: `export default ${packed(Object.entries(texts).filter(isOptionHelp))}`,
  }
}
