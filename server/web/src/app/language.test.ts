import { describe, expect, it } from 'vitest'
import { nearestLanguage } from './language'

describe('nearestLanguage', () => {
  it.each([
    ['de', 'de'],
    ['de-AT', 'de'],
    ['en-US', 'en'],
    ['zh', 'zh-CN'],
    ['zh-Hans', 'zh-CN'],
    ['zh-Hant', undefined],
    ['tlh', undefined],
    ['no tag', undefined],
    ['', undefined],
  ])('resolves "%s" to %s', (wanted, tag) => expect(nearestLanguage(wanted)).toBe(tag))
})
