// @vitest-environment node
// The files of translations/ as a whole, for all programs.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { formsOf, languagesOf, parseLinguist } from './linguist.mjs'
import { TRANSLATIONS } from './paths.mjs'

type Message = ReturnType<typeof parseLinguist>[number]

const read = (path: string): Message[] => parseLinguist(readFileSync(path, 'utf8'))
const nameOf = ({ context, id, source, translation }: Message): string =>
  `${id ?? context}${Array.isArray(translation) ? ' (plural)' : ''}: ${source}`
const placesOf = (text: string, place: RegExp): string => [...new Set(text.match(place))].toSorted().join('')

function textsOfTheSources(): Message[] {
  const folder = mkdtempSync(join(tmpdir(), 'mdash-texts-'))
  try {
    execFileSync('sh', [join(TRANSLATIONS, 'update.sh'), join(folder, 'mdash_en.ts')])
    return read(join(folder, 'mdash_en.ts'))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The last form names the number; one before it may say it in words. */
function keepsPlaces({ source, translation }: Message): boolean {
  const forms = [translation].flat()
  return (
    forms.every((form) => placesOf(form, /%\d/g) === placesOf(source, /%\d/g)) &&
    placesOf(forms.at(-1) ?? '', /%n/g) === placesOf(source, /%n/g)
  )
}

let wanted: Message[]
beforeAll(() => {
  wanted = textsOfTheSources()
}, 60_000)

describe.each(Object.entries<string>(languagesOf(TRANSLATIONS)))('the language %s', (tag, path) => {
  const messages = read(path)

  it('has the texts of the sources and no others: sh translations/update.sh', () => {
    expect(messages.map(nameOf).toSorted()).toEqual(wanted.map(nameOf).toSorted())
  })

  it('is finished', () => {
    expect(messages.filter((message) => !message.isFinished).map(nameOf)).toEqual([])
  })

  it('keeps the places of each text', () => {
    expect(messages.filter((message) => message.isFinished && !keepsPlaces(message)).map(nameOf)).toEqual([])
  })

  it('has as many plural forms as browsers choose from, or one for all', () => {
    const counts = [1, formsOf(tag).length]
    expect(messages.filter(({ translation }) => Array.isArray(translation) && !counts.includes(translation.length)).map(nameOf)).toEqual([])
  })
})

/** The C++ of the node, with literals that go on in the next line joined. */
function codeOfTheNode(): string {
  const folders = ['shared', 'server/features', 'server/platform', 'server/runtime'].map((folder) => join(TRANSLATIONS, '..', folder))
  const files = folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.cpp'))
      .map((name) => join(folder, name)),
  )
  return files
    .map((file) => readFileSync(file, 'utf8'))
    .join('')
    .replace(/"\s*\n\s*"/g, '')
    .replaceAll('\\"', '"')
}

/** Of how many literals of the code a text can be put together, word by word. */
function literalsFor(text: string, code: string): number {
  if (code.includes(text)) return 1
  const end = [...text.matchAll(/\b/g)].findLast(({ index }) => code.includes(text.slice(0, index)))?.index
  return end ? 1 + literalsFor(text.slice(end), code) : Infinity
}

describe('the sentences of serversentences.h', () => {
  it('are still what the node says', () => {
    const code = codeOfTheNode()
    const sentences = wanted.filter(({ context }) => context === 'Server').map(({ source }) => source)
    expect(sentences.length).toBeGreaterThan(100)
    expect(sentences.flatMap((sentence) => sentence.split(/%\d/)).filter((piece) => literalsFor(piece, code) > 3)).toEqual([])
  })
})
