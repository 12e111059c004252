import { expect, it } from 'vitest'
import { csvOf } from '../panels/table/astable'
import { compareCells } from '../panels/table/tablerows'
import { indentedJson, withLongNumbersQuoted } from './longnumbers'
import type { TableBody } from './panelview'

const json = String.raw`[7340982211456700021,-18446744073709551616,1700000000000000,0.30000000000000004,"\" 7340982211456700021"]`

it('reads long numbers as their digits, and leaves the rest', () => {
  expect(JSON.parse(withLongNumbersQuoted(json))).toEqual([
    '7340982211456700021',
    '-18446744073709551616',
    1.7e15,
    0.1 + 0.2,
    '" 7340982211456700021',
  ])
})

it('indents JSON without changing a number', () => {
  expect(indentedJson(json).replace(/\n */g, '')).toBe(json)
})

it('sorts long numbers among the others', () => {
  const sorted = ['-7340982211456700022', '-7340982211456700021', -1, 5, '99999999999999999', '100000000000000000', 1e30]
  expect(sorted.toReversed().toSorted((a, b) => compareCells({ v: a }, { v: b }, false))).toEqual(sorted)
})

it('downloads the digits instead of the shortened text', () => {
  const table = { columns: [{ name: 'id', type: 'number' }], rows: [[{ t: '-7.34 Quint', v: '-7340982211456700021' }]] } as TableBody
  expect([...csvOf(table)].join('')).toBe('id\r\n-7340982211456700021\r\n')
})
