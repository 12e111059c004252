// Logic that exists in both TypeScript and C++ must pass the same cases in tests/vectors.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { resolveTime, type TimeContext } from './dashboards/time/timetext'
import { changesBetween } from './editor/document/changes'
import { rowsOf } from './editor/document/classicrows'
import { annotationLens, panelLens, settingsLens, variableLens } from './editor/document/lenses'
import { mergeJson } from './editor/document/merge'
import { rebaseDashboard } from './editor/document/rebase'
import { objectsAt, type JsonObject } from './editor/json'
import { durationOf, secondsOf } from './pages/alerting/forms/durations'
import { msg } from './ui/i18n'

function cases<Case>(file: string, list: string): Case[] {
  const text = readFileSync(join(import.meta.dirname, '../../../tests/vectors', `${file}.json`), 'utf8')
  return (JSON.parse(text) as Record<string, Case[]>)[list] ?? []
}

describe('times', () => {
  type Ends = { text: string; from: string; to: string }
  type DateMath = Ends & { now: string; zone: string; weekStart: 'sunday' | 'monday' | 'saturday'; fiscalStart: number }
  const berlin = { now: 0, zone: 'Europe/Berlin' }
  const expectEnds = ({ text, from, to }: Ends, context: TimeContext): void =>
    expect([false, true].map((end) => new Date(resolveTime(text, context, end) ?? NaN).toJSON())).toEqual([from, to])

  it.each(cases<DateMath>('times', 'math'))('$text in $zone at $now', (one) =>
    expectEnds(one, { ...one, now: Date.parse(one.now), weekStart: { sunday: 0, monday: 1, saturday: 6 }[one.weekStart] }),
  )
  it.each(cases<Ends>('times', 'dates'))('$text', (one) => expectEnds(one, berlin))
  it.each(cases<string>('times', 'refused'))('rejects %j', (text) => expect(resolveTime(text, berlin)).toBeNull())
})

describe('durations', () => {
  it.each(cases<{ text: string; millis: number }>('durations', 'read'))('$text', ({ text, millis }) => {
    expect(secondsOf(text)).toBe(millis / 1000)
    expect(durationOf(millis / 1000)).toMatch(/^\d+(ms|[ywdhms])$/)
    expect(secondsOf(durationOf(millis / 1000))).toBe(millis / 1000)
  })
  it.each(cases<string>('durations', 'refused'))('rejects %j', (text) => expect(secondsOf(text)).toBeUndefined())
})

describe('three-way merge', () => {
  type Sides = Record<'base' | 'mine' | 'theirs', JsonObject>

  it.each(cases<Sides & { merged: JsonObject; conflicts: string[] }>('merges', 'values'))('$name', (one) => {
    const conflicts: string[] = []
    const both = mergeJson(one.base, one.mine, one.theirs, ({ path, mine }) => {
      conflicts.push(path.join('.'))
      return mine
    })
    expect([both, conflicts]).toEqual([one.merged, one.conflicts])
  })
  it.each(cases<Sides & { panels: JsonObject[]; conflicts: number }>('merges', 'dashboards'))('$name', (one) => {
    let conflicts = 0
    const both = rebaseDashboard(one.base, one.mine, one.theirs, ({ mine }) => {
      conflicts++
      return mine
    })
    expect(objectsAt(both, 'panels').toSorted((a, b) => Number(a['id']) - Number(b['id']))).toMatchObject(one.panels)
    expect(conflicts).toBe(one.conflicts)
  })
})

describe('changes between dashboards', () => {
  const NOUNS = new Map<string, string>([
    [msg('edit.panel'), 'Panel'],
    [msg('edit.variable'), 'Variable'],
  ])

  it.each(cases<{ before: JsonObject; after: JsonObject; parts: string[]; differs: boolean }>('dashboardchanges', 'changes'))(
    '$name',
    (one) => {
      const changes = changesBetween(one.before, one.after)
      const parts = changes
        .filter(({ noun }) => NOUNS.has(noun))
        .map(({ verb, noun, title }) => `${verb === 'moved' ? 'changed' : verb} ${NOUNS.get(noun)} ${title}`)
      expect([parts.toSorted(), changes.length > 0]).toEqual([one.parts, one.differs])
    },
  )
})

describe('schema v2', () => {
  const LENSES = { panel: panelLens, variable: variableLens, annotation: annotationLens, settings: settingsLens }
  type Forms = { classic: JsonObject; v2: JsonObject }

  it.each(cases<Forms & { part: keyof typeof LENSES }>('schemav2', 'parts'))('$name', ({ part, classic, v2 }) => {
    expect(LENSES[part].read(v2)).toMatchObject(classic)
    expect(LENSES[part].write(classic)).toMatchObject(v2)
  })
  it.each(cases<Forms>('schemav2', 'rows'))('$name', ({ classic, v2 }) => expect(rowsOf(classic)).toMatchObject(v2))
})
