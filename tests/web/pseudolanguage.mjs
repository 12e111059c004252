// A pseudo-language that replaces German. Each text is the English one in ⟦…⟧ and 40 % longer, so text outside brackets was not translated.
import { readCatalogue, shipped } from '../../server/web/tools/catalogue.mjs'
import { TRANSLATIONS } from '../../server/web/tools/paths.mjs'

const pseudo = (text) => (Array.isArray(text) ? text.map(pseudo) : `⟦${text}${' ~'.repeat(Math.ceil(text.length * 0.2))}⟧`)

export function usePseudoLanguage(context) {
  const texts = Object.fromEntries([...readCatalogue(TRANSLATIONS)].map(([id, message]) => [id, pseudo(shipped(message))]))
  const sentences = `async () => ({ default: (translation) => translation && '⟦' + translation.id + '⟧' })`
  const body = `export default { tag: 'de', forms: ['one', 'other'], texts: ${JSON.stringify(texts)}, sentences: ${sentences} }`
  return context.route('**/language-de-*.js', (route) => route.fulfill({ contentType: 'text/javascript', body }))
}

function textsOfPage() {
  const shown = [...document.body.querySelectorAll('*')].filter((element) => (element.closest('select') ?? element).checkVisibility())
  const own = (element) =>
    [...element.childNodes]
      .filter((child) => child.nodeType === Node.TEXT_NODE)
      .map((child) => child.data)
      .join('')
  return [
    document.title,
    ...shown.flatMap((element) => [
      own(element),
      ...['aria-label', 'placeholder', 'title', 'alt'].map((name) => element.getAttribute(name) ?? ''),
    ]),
  ]
}

function outsideBrackets(text) {
  const rest = text.replace(/⟦[^⟦⟧]*⟧/g, ' ')
  return rest === text ? text.trim() : outsideBrackets(rest)
}

/** Returns the visible and accessible text outside brackets that contains a word. */
export async function untranslated(page) {
  return [...new Set((await page.evaluate(textsOfPage)).map(outsideBrackets))].filter((text) => /[A-Za-z]{3}/.test(text))
}
