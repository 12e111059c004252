// Knows sentences of a node by their English wording (translations/serversentences.h). Travels with a language's catalogue.
const LONGEST = 1000
const PLACE = /%(\d)/g

const wordingOf = (english: string): RegExp => new RegExp(`^${english.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(PLACE, '(.+?)')}$`)

/** Several may fit a text: one that begins with words is tried before one that begins with a place, a long one before a short one. */
const rankOf = (english: string): number => english.length + (english.startsWith('%') ? 0 : LONGEST)

/** `translations`: by the English sentence. What stands in the place of `%1` … is translated, too, if it is a known sentence. */
export function sentencesOf(translations: Record<string, string>): (said: string) => string | undefined {
  const known = Object.entries(translations)
    .toSorted(([a], [b]) => rankOf(b) - rankOf(a))
    .map(([english, translation]) => ({ wording: wordingOf(english), translation }))
  return function translate(said: string): string | undefined {
    if (said.length > LONGEST) return undefined
    for (const { wording, translation } of known) {
      const parts = wording.exec(said)?.map((part, place) => (place > 0 && translate(part)) || part)
      if (parts) return translation.replace(PLACE, (_, place: string) => parts[Number(place)] ?? '')
    }
    return undefined
  }
}
