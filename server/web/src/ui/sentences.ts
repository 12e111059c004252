// Knows sentences of a node by their English wording. Travels with their translation.
// docs/languages.md has the rules, which shared/languages/nodesentences.cpp follows too.
const LONGEST = 2000
const MOST_READINGS = 200 // of one text and its parts
const PLACE = /%L?\d/g
const QUOTED = /^"(?:[^"\\]|\\.)*\\?["…]$/

/** A sentence with places: a piece, a place, a piece … */
type Wording = { translation: string; pieces: string[]; holdsSentence: boolean[]; isJoint: boolean; isWeak: boolean; hasOwnColon: boolean }
type Index = { whole: Map<string, string>; byFirstWord: Map<string, Wording[]>; joints: Wording[] }
/** Characters of the English text: `known` in all, `own` without those of its parts. */
type Reading = { text: string; known: number; own?: number }

function wordingOf(english: string, translation: string): Wording {
  const pieces = english.split(PLACE)
  const words = pieces.join(' ').match(/[A-Za-z]+/g)?.length ?? 0
  return {
    translation,
    pieces,
    holdsSentence: (english.match(PLACE) ?? []).map((place) => place.length > 2),
    isJoint: words === 0,
    isWeak: words === 0 || (words === 1 && !english.endsWith('.')),
    hasOwnColon: pieces[0] !== '' && english.includes(': '),
  }
}

/** Empty if there is no whole one. */
const firstWordOf = (text: string): string => text.slice(0, text.indexOf(' ') + 1)

function indexOf(translations: Record<string, string>): Index {
  const index: Index = { whole: new Map(), byFirstWord: new Map(), joints: [] }
  for (const [english, translation] of Object.entries(translations)) {
    if (english.search(PLACE) < 0) {
      index.whole.set(english, translation)
      continue
    }
    const wording = wordingOf(english, translation)
    const word = firstWordOf(wording.pieces[0] ?? '')
    const list = wording.isJoint ? index.joints : (index.byFirstWord.get(word) ?? [])
    if (!wording.isJoint) index.byFirstWord.set(word, list)
    list.push(wording)
  }
  return index
}

/** What stands in the places. A piece is not looked for within quotes that the text has opened. */
function partsOf(text: string, pieces: string[]): string[] | undefined {
  const [first = '', last = ''] = [pieces[0], pieces.at(-1)]
  if (!text.startsWith(first) || !text.endsWith(last)) return undefined
  const parts = []
  let from = first.length
  for (const [i, piece] of pieces.slice(1, -1).entries()) {
    let at = text.indexOf(piece, from)
    while (at >= 0 && !pieces[i]?.endsWith('"') && text.slice(from, at).split('"').length % 2 === 0) at = text.indexOf(piece, at + 1)
    if (at < 0) return undefined
    parts.push(text.slice(from, at))
    from = at + piece.length
  }
  const end = text.length - last.length
  return end < from ? undefined : [...parts, text.slice(from, end)]
}

/** It knows more, or as much and is less put together. */
const isBetter = (a: Reading, b: Reading): boolean => (a.known - b.known || (a.own ?? 0) - (b.own ?? 0)) > 0

function read(said: string, index: Index): Reading {
  let readingsLeft = MOST_READINGS

  function as(wording: Wording, text: string, isPart: boolean): Reading | undefined {
    const parts = partsOf(text, wording.pieces)
    if (!parts) return undefined
    const own = text.length - parts.join('').length
    let inner = 0
    for (const [i, part] of parts.entries()) {
      const leads = i === 0 && wording.isWeak && wording.pieces[0] === ''
      if (leads && (!part.includes(' ') || QUOTED.test(part))) continue // a name, as in "field: reason"
      const reading = wording.holdsSentence[i] ? best(part, true) : { text: part, known: 0 }
      if (leads && reading.known === 0) return undefined
      parts[i] = reading.text
      inner += reading.known
    }
    if (inner === 0 && (wording.isJoint || (wording.isWeak && !isPart))) return undefined
    return { text: wording.translation.replace(PLACE, (place) => parts[Number(place.at(-1)) - 1] ?? ''), known: own + inner, own }
  }

  /** The reading that knows most of the text. */
  function best(text: string, isPart: boolean): Reading {
    const whole = index.whole.get(text)
    if (whole) return { text: whole, known: text.length }
    let found: Reading = { text, known: 0 }
    if (--readingsLeft < 0 || QUOTED.test(text)) return found
    let hasOwnColon = false
    const consider = (wording: Wording): void => {
      const reading = as(wording, text, isPart)
      if (reading && isBetter(reading, found)) [found, hasOwnColon] = [reading, wording.hasOwnColon]
    }
    for (const word of new Set([firstWordOf(text), ''])) index.byFirstWord.get(word)?.forEach(consider)
    for (const joint of index.joints) if (!hasOwnColon || joint.holdsSentence.length === 1) consider(joint)
    return found
  }

  return best(said, false)
}

/** `translations`: by the English sentence. They are indexed when the first text is asked for. */
export function sentencesOf(translations: Record<string, string>): (said: string) => string | undefined {
  let index: Index | undefined
  return (said) => (said && said.length <= LONGEST ? read(said, (index ??= indexOf(translations))).text : undefined)
}
