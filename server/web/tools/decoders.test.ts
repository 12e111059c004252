import { expect, it } from 'vitest'
import * as Api from '../generated/decoders'
import { decoderModules } from './decoders.mjs'

const fieldFor = (line: string) =>
  decoderModules(`export type Wheel = {\n  size: number\n}\n\nexport type Car = {\n  ${line}\n}\n`)
    .get('Car')
    ?.match(/^ {2}(.*),$/m)?.[1]

it.each([
  ['id: integer', 'id: d.number'],
  ['spare?: Wheel', 'spare: d.optional(Wheel)'],
  ['seats?: integer // default 4', 'seats: d.sparse(d.number, 4)'],
  ['price: number | null', 'price: d.optional(d.number)'],
  ['speeds: (number | null)[]', 'speeds: d.array(d.optional(d.number))'],
  ["colour: 'red' | 'green'", "colour: d.oneOf('red', 'green')"],
  ["sides: ('left' | 'right')[]", "sides: d.array(d.oneOf('left', 'right'))"],
  [`side?: 'left' | 'right' // default ""`, "side: d.optional(d.oneOf('left', 'right'))"],
  ['owners: Record<string, string | string[]>', 'owners: d.record(d.either(d.string, d.array(d.string)))'],
  ['trailer?: Car', 'trailer: d.optional(d.unknown)'],
  ['nameTranslation?: Translation', undefined],
])('reads the field %s', (line, decoder) => {
  expect(fieldFor(line)).toBe(decoder)
})

it('names a type that is not declared', () => {
  expect(() => fieldFor('roof: Roof')).toThrow('the type Roof')
})

it('fills in what a node omits, and names a field that it must not omit', () => {
  const reason = { permission: 'View', source: 'role' }
  expect(Api.AccessReason(reason, '')).toMatchObject({ ok: true, value: { permission: 'View', isDefault: false } })
  expect(Api.OrganisationHit({ id: 1 }, 'orgs[0]')).toEqual({ ok: false, error: { field: 'orgs[0].name', expected: 'text' } })
})
