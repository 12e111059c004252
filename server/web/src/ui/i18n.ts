// Texts by id. The build hands each module the English texts it uses (tools/plugin.mjs); another language replaces them.
import type { Messages } from '../../generated/messages'

export type MessageId = keyof Messages
/** Ids that take no arguments: for tables of labels. */
export type PlainId = { [Id in MessageId]: Messages[Id] extends [] ? Id : never }[MessageId]
type Text = string | string[]
type Sentences = (translation: unknown) => string | undefined
/** `prepare` fetches the texts of rare forms if `json` has their ids. */
type SentencesModule = { default: Sentences; prepare?: (json: string) => Promise<void> }
/** A language as the build makes it: `texts` by id, plural forms in the order of `forms`; `sentences` fetches the translation of what a node says. */
export type Catalogue = { tag: string; forms: string[]; texts: Record<string, Text>; sentences: () => Promise<SentencesModule>
  optionHelp?: () => Promise<{ default: Record<string, Text> }> }

const english = new Map<string, Text>()
let spoken: Catalogue | undefined
let sentences: SentencesModule | undefined
let plural = new Intl.PluralRules('en')

/** BCP 47 tag for Intl: numbers, dates, plural rules. */
export const locale = { value: 'en' }

export function addMessages(texts: Record<string, Text>): void {
  for (const [id, text] of Object.entries(texts)) english.set(id, text)
}

/** Replaces the language. */
export function useCatalogue(catalogue: Catalogue): void {
  spoken = catalogue
  sentences = undefined
  locale.value = catalogue.tag
  plural = new Intl.PluralRules(catalogue.tag)
  counts = new Intl.NumberFormat(catalogue.tag)
}

function fill(id: string, args: readonly (string | number)[]): string {
  const foreign = spoken?.texts[id]
  const text = foreign ?? english.get(id) ?? id
  if (typeof text === 'string') return text.replace(/%(\d)/g, (_, place: string) => String(args[Number(place) - 1] ?? ''))
  const count = Number(args[0])
  const form = spoken && foreign ? spoken.forms.indexOf(plural.select(count)) : Number(count !== 1)
  const chosen = text[form] ?? text.at(-1) ?? id
  return chosen.replace(/%n/g, formatCount(count)).replace(/%(\d)/g, (_, place: string) => String(args[Number(place)] ?? ''))
}

let counts = new Intl.NumberFormat('en')
const formatCount = (count: number): string => counts.format(count)

/** The text of an id; `%1` … and `%n` are replaced by the arguments. */
export function t<Id extends MessageId>(id: Id, ...args: Messages[Id]): string {
  return fill(id, args)
}

/** Names an id whose text is shown elsewhere, so that the build ships the text and the tests find its use. */
export const msg = <Id extends MessageId>(id: Id): Id => id

/** Fetches the node's sentences in the reader's language, which weigh as much as all other texts. If they do not come, they stay English. */
export async function loadSentences(json = ''): Promise<void> {
  sentences ??= await spoken?.sentences().catch(() => undefined)
  await sentences?.prepare?.(json).catch(() => undefined)
}

/** Fetches the translated help of the panel options. If it does not come, it stays English. */
export async function loadOptionHelp(): Promise<void> {
  if (spoken) Object.assign(spoken.texts, (await spoken.optionHelp?.().catch(() => undefined))?.default)
}

/** A server text in the user's language, by the id and arguments in `translation`. English if an id is unknown or the texts are not loaded. */
export const readable = (original: string, translation: unknown): string => sentences?.default(translation) ?? original

/** As `readable`, but loads the server texts first if they are needed. */
export async function translated(original: string, translation: unknown): Promise<string> {
  if (translation) await loadSentences(JSON.stringify(translation))
  return readable(original, translation)
}
