// Which language the page speaks. Only English travels with the code; each other one is a file of its own.
import loaders from 'virtual:locales'
import { locale, useCatalogue } from '../ui/i18n'
import { keep, kept } from './kept'

const KEY = 'mdash.language'

/** Tags of all languages that this build has. */
export const LANGUAGES = ['en', ...Object.keys(loaders)]

function writing(tag: string): string {
  try {
    const { language, script } = new Intl.Locale(tag).maximize()
    return language + script
  } catch {
    return ''
  }
}

/** The language that serves who wants this one: itself, or one of the same language and script. */
export const nearestLanguage = (wanted: string): string | undefined =>
  LANGUAGES.includes(wanted) ? wanted : LANGUAGES.find((tag) => writing(tag) === writing(wanted))

/** What the preferences said when somebody was last signed in with this browser. */
export const keptLanguage = (): string | null => kept(KEY)

/** Loads the language, else the browser's, before the first text is shown; one that cannot be loaded leaves English. */
export async function startLanguage(wanted?: string | null): Promise<void> {
  const load = loaders[(wanted ? [wanted] : navigator.languages).map(nearestLanguage).find(Boolean) ?? 'en']
  try {
    if (load) useCatalogue((await load()).default)
  } catch { /* The file is gone after an update; the next page load has its new name. */ }
  document.documentElement.lang = locale.value
}

/** Keeps the language of the preferences; the page is loaded again when it speaks another one. */
export function adoptLanguage(wanted: string): void {
  const tag = nearestLanguage(wanted) ?? 'en'
  if (tag === keptLanguage()) return
  keep(KEY, tag)
  if (tag !== locale.value && tag === keptLanguage()) location.reload()
}
