import { describe, expect, it } from 'vitest'
import { addMessages, readable, t, translated, useCatalogue, type MessageId } from './i18n'
import { sentencesOf } from './sentences'

const say = t as (id: string, ...args: (string | number)[]) => string
const ENGLISH = { tag: 'en', forms: ['one', 'other'], texts: {}, sentences: async () => ({ default: sentencesOf({}) }) }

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

describe('readable', () => {
  const sentences = sentencesOf({ '%1 ended.': '%1 ist aus.', 'No longer: %L1': 'Vorbei: %L1', '%1 had (%2) drained.': '%2 durch %1.', 'The session ended.': 'Sitzung aus.', '%1 ended without a word.': 'Weg: %1.' })

  it.each([
    ['node-a ended.', 'node-a ist aus.'],
    ['The session ended.', 'Sitzung aus.'],
    ['No longer: node-a ended.', 'Vorbei: node-a ist aus.'],
    ['No longer: node-a ended without a word.', 'Vorbei: Weg: node-a.'],
    ['%2 had ($&) drained.', '$& durch %2.'],
    ['Never heard of.', 'Never heard of.'],
  ])('says %s as %s', async (said, shown) => {
    useCatalogue({ ...ENGLISH, tag: 'de', sentences: async () => ({ default: sentences }) })
    expect(await translated(said)).toBe(shown)
    expect(readable(said)).toBe(shown)
    useCatalogue(ENGLISH)
  })

  it('stays English if the sentences do not come', async () => {
    useCatalogue({ ...ENGLISH, tag: 'de', sentences: () => Promise.reject(new Error('gone')) })
    expect(await translated('The session ended.')).toBe('The session ended.')
    useCatalogue(ENGLISH)
  })
})
