import { expect, it } from 'vitest'
import { gridItem, newItem, newLayout } from '../document/layout'
import { savedRow, shownBoxes, type Copies, type ShownBox } from './repeats'

const BOXES = { left: { x: 0, y: 0, w: 12, h: 8 }, hosts: { x: 12, y: 0, w: 12, h: 4 }, below: { x: 0, y: 8, w: 24, h: 2 } }
const ITEMS = Object.entries(BOXES).map(([name, box]) => gridItem(newItem(name), box))
const shown = (kind: 'GridLayout' | 'AutoGridLayout', places: ReturnType<Copies>): ShownBox[] =>
  shownBoxes(newLayout(kind, ITEMS), (name) => (name === 'hosts' ? places : [undefined]))
const corners = (boxes: ShownBox[]): string => boxes.map(({ name, x, y }) => `${name} ${x},${y}`).join('; ')

it('gives a horizontal repeat its own grid rows', () => {
  const boxes = shown(
    'GridLayout',
    [0, 12, 0].map((x) => ({ x, w: 12 })),
  )
  expect(corners(boxes)).toBe('left 0,0; hosts 0,8; hosts 12,8; hosts 0,12; below 0,16')
  expect([savedRow(boxes, 'hosts', 8), savedRow(boxes, 'below', 16), savedRow(boxes, 'below', 0)]).toEqual([0, 8, 0])
})

it('stacks a vertical repeat, and flows the copies in an auto grid', () => {
  const three = [undefined, undefined, undefined]
  expect(corners(shown('GridLayout', three))).toBe('left 0,0; hosts 12,0; hosts 12,4; hosts 12,8; below 0,12')
  expect(corners(shown('AutoGridLayout', three))).toBe('left 0,0; hosts 8,0; hosts 16,0; hosts 0,9; below 8,9')
})

it('changes nothing without a repeat', () => {
  const boxes = shown('GridLayout', [undefined])
  expect([corners(boxes), savedRow(boxes, 'left', 5)]).toEqual(['left 0,0; hosts 12,0; below 0,8', 5])
})
