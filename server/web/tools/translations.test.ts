// @vitest-environment node
// The files of translations/ as a whole, for all programs.
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { sentencesOf } from '../src/ui/sentences'
import { browserPart, formsOf, languagesOf, parseLinguist } from './linguist.mjs'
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

const filled = (text: string, part: string): string => text.replace(/%L\d/g, part).replace(/%(\d)/g, '№$1')

/** The last form names the number; one before it may say it in words. */
function keepsPlaces({ source, translation }: Message): boolean {
  const forms = [translation].flat()
  return (
    forms.every((form) => placesOf(form, /%L?\d/g) === placesOf(source, /%L?\d/g)) &&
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

  it('knows each sentence of a node again, and leaves its values alone', () => {
    const { sentences } = browserPart(messages, new Set())
    const translate = sentencesOf(sentences)
    const mistaken = Object.entries<string>(sentences)
      .filter(([english]) => /[a-z] [a-z]/.test(english)) // shorter ones count only as parts
      .filter(([english, translation]) => translate(filled(english, 'a record')) !== filled(translation, sentences['a record']))
    expect(mistaken.map(([english]) => english)).toEqual([])
  })

  it("names a group of the console's tree alike on all its pages, or the tree would have it twice", () => {
    const ofPages = messages.filter(({ context }) => /^mdash::console::\w+Page$/.test(context))
    for (const group of ['Access', 'Content', 'Alerting', 'System'])
      expect([...new Set(ofPages.filter(({ source }) => source === group).map(({ translation }) => translation))]).toHaveLength(1)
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

describe('the sentences of a node', () => {
  it('are all listed: sh translations/update.sh', () => {
    const { status, stderr } = spawnSync('python3', ['-B', join(TRANSLATIONS, 'findtexts.py'), '--check'], { encoding: 'utf8' })
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  }, 120_000)

  it('of serversentences.h are still what the node says', () => {
    const code = codeOfTheNode()
    const listed = readFileSync(join(TRANSLATIONS, 'serversentences.h'), 'utf8').matchAll(/"Server", (".*")\),/g)
    const pieces = [...listed].flatMap(([, literal]) => (JSON.parse(literal ?? '') as string).split(/%L?\d/))
    expect(pieces.length).toBeGreaterThan(100)
    expect(pieces.filter((piece) => literalsFor(piece, code) > 3)).toEqual([])
  })

  const inGerman = sentencesOf(browserPart(read(join(TRANSLATIONS, 'mdash_de.ts')), new Set()).sentences)
  const vectors = readFileSync(join(TRANSLATIONS, '../tests/vectors/nodesentences.json'), 'utf8')

  it.each<Record<'case' | 'english' | 'german', string>>(JSON.parse(vectors))(
    'are read as the console does: $case',
    ({ english, german }) => {
      expect(inGerman(english)).toBe(german)
    },
  )

  it('come to an end however they are nested', () => {
    expect(inGerman('expected a or b, got c and d: '.repeat(60))).toMatch(/^erwartet/)
  })
})
