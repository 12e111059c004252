import { afterEach, describe, expect, it, vi } from 'vitest'
import { decodedAnswer } from '../api/client'
import { array, object, string } from '../api/decode'
import { addMessages, readable, t, translated, useCatalogue, type MessageId } from './i18n'
import { translatorOf } from './servertexts'

const say = t as (id: string, ...args: (string | number)[]) => string
const ENGLISH = { tag: 'en', forms: ['one', 'other'], texts: {}, sentences: async () => ({ default: translatorOf({}) }) }

describe('t', () => {
  it('fills the places of a text', () => {
    addMessages({ 'x.two': '%2 before %1' })
    expect(say('x.two', 'a', 'b')).toBe('b before a')
  })

  it('chooses the plural form by the number and formats it', () => {
    addMessages({ 'x.nodes': ['%n node of %1', '%n nodes of %1'] })
    expect([1, 2, 0, 1200].map((n) => say('x.nodes', n, 9))).toEqual(['1 node of 9', '2 nodes of 9', '0 nodes of 9', '1,200 nodes of 9'])
  })

  it('shows the id of an unknown text rather than nothing', () => {
    expect(say('x.absent')).toBe('x.absent')
  })

  it('takes a translation with its own plural forms and falls back to English', () => {
    addMessages({ 'x.days': ['%n day', '%n days'], 'x.only': 'Only English' })
    useCatalogue({ ...ENGLISH, tag: 'ru', forms: ['one', 'few', 'many'], texts: { 'x.days': ['%n день', '%n дня', '%n дней'] } })
    expect([1, 2, 5, 21].map((n) => say('x.days', n))).toEqual(['1 день', '2 дня', '5 дней', '21 день'])
    expect(t('x.only' as MessageId as 'app.name')).toBe('Only English')
    useCatalogue(ENGLISH)
  })
})

describe('a server text', () => {
  const STOPPED = { id: 'nodes.stopped', args: ['a'] }
  const GERMAN = { ...ENGLISH, tag: 'de', sentences: async () => ({ default: translatorOf({ 'nodes.stopped': '%1 wurde beendet.' }) }) }
  afterEach(() => useCatalogue(ENGLISH))

  it('is translated by its id once the texts are loaded', async () => {
    useCatalogue(GERMAN)
    expect(readable('a stopped.', STOPPED)).toBe('a stopped.')
    expect(await translated('a stopped.', STOPPED)).toBe('a wurde beendet.')
    expect(readable('a stopped.', STOPPED)).toBe('a wurde beendet.')
  })

  it('stays English without an id, and loads nothing', async () => {
    const sentences = vi.fn(GERMAN.sentences)
    useCatalogue({ ...GERMAN, sentences })
    expect(await translated('a stopped.', undefined)).toBe('a stopped.')
    expect(sentences).not.toHaveBeenCalled()
  })

  it('stays English if the texts cannot be loaded', async () => {
    useCatalogue({ ...GERMAN, sentences: () => Promise.reject(new Error('gone')) })
    expect(await translated('a stopped.', STOPPED)).toBe('a stopped.')
  })

  it('is translated when a response is decoded, alone and in a list', async () => {
    useCatalogue(GERMAN)
    const body = { text: 'a stopped.', textTranslation: STOPPED, notes: ['stored', 'a stopped.'], notesTranslation: [null, STOPPED] }
    expect(await decodedAnswer(Response.json(body), object({ text: string, notes: array(string) }), undefined)).toEqual({
      ok: true,
      value: { text: 'a wurde beendet.', notes: ['stored', 'a wurde beendet.'] },
    })
  })
})
