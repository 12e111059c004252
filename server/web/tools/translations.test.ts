// @vitest-environment node
// Checks the catalogues in translations/, which all programs share.
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { translatorOf } from '../src/ui/servertexts'
import { formsOf, languagesOf, parseLinguist } from './linguist.mjs'
import { TRANSLATIONS } from './paths.mjs'

type Message = ReturnType<typeof parseLinguist>[number]

const read = (path: string): Message[] => parseLinguist(readFileSync(path, 'utf8'))
const nameOf = ({ context, id, source, translation }: Message): string =>
  `${context} ${id ?? ''}${Array.isArray(translation) ? ' (plural)' : ''}: ${source}`
const placeholdersOf = (text: string, placeholder: RegExp): string => [...new Set(text.match(placeholder))].toSorted().join('')

function extractSourceTexts(): Message[] {
  const folder = mkdtempSync(join(tmpdir(), 'mdash-texts-'))
  try {
    execFileSync('sh', [join(TRANSLATIONS, 'update.sh'), join(folder, 'mdash_en.ts')])
    return read(join(folder, 'mdash_en.ts'))
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The last plural form must contain %n. Earlier forms may spell the number out. */
function keepsPlaceholders({ source, translation }: Message): boolean {
  const forms = [translation].flat()
  return (
    forms.every((form) => placeholdersOf(form, /%L?\d|\{[a-z]+\}/g) === placeholdersOf(source, /%L?\d|\{[a-z]+\}/g)) &&
    placeholdersOf(forms.at(-1) ?? '', /%n/g) === placeholdersOf(source, /%n/g)
  )
}

let sourceTexts: Message[]
beforeAll(() => {
  sourceTexts = extractSourceTexts()
}, 60_000)

describe.each(Object.entries<string>(languagesOf(TRANSLATIONS)))('the language %s', (tag, path) => {
  const messages = read(path)

  it('has exactly the texts of the sources (run sh translations/update.sh)', () => {
    expect(messages.map(nameOf).toSorted()).toEqual(sourceTexts.map(nameOf).toSorted())
  })

  it('has no unfinished translations', () => {
    expect(messages.filter((message) => !message.isFinished).map(nameOf)).toEqual([])
  })

  it('keeps the placeholders of each text', () => {
    expect(messages.filter((message) => message.isFinished && !keepsPlaceholders(message)).map(nameOf)).toEqual([])
  })

  it('translates each console navigation group identically on all its pages, so that it is listed once', () => {
    const pageMessages = messages.filter(({ context }) => /^mdash::console::\w+Page$/.test(context))
    for (const group of ['Access', 'Content', 'Alerting', 'System'])
      expect([...new Set(pageMessages.filter(({ source }) => source === group).map(({ translation }) => translation))]).toHaveLength(1)
  })

  it('has either one plural form or as many as browsers distinguish', () => {
    const counts = [1, formsOf(tag).length]
    expect(messages.filter(({ translation }) => Array.isArray(translation) && !counts.includes(translation.length)).map(nameOf)).toEqual([])
  })
})

describe('server texts', () => {
  it('are all listed, each id with one English text: sh translations/update.sh', () => {
    const { status, stderr } = spawnSync('python3', ['-B', join(TRANSLATIONS, 'findtexts.py'), '--check'], { encoding: 'utf8' })
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  }, 60_000)

  type Vectors = { patterns: Record<string, string>; cases: { case: string; translation: unknown; shown: string | null }[] }
  const { patterns, cases } = JSON.parse(readFileSync(join(TRANSLATIONS, '../tests/vectors/servertexts.json'), 'utf8')) as Vectors

  it.each(cases)('are formatted as in the console: $case', ({ translation, shown }) => {
    expect(translatorOf(patterns)(translation) ?? null).toBe(shown)
  })
})
