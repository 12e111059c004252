import { expect, it } from 'vitest'
import { shiftPlacement } from './canvasdrag'

it.each([
  ['left', 10, { left: 30 }],
  ['left', -50, { left: 0 }],
  ['right', 10, { right: 20 }],
  ['leftright', 10, { left: 30, right: 20 }],
  ['center', 10, { left: 10 }],
  ['scale', 10, { left: 25, right: 25 }],
])('moves an element with the constraint %s by %d pixels', (constraint, by, placement) => {
  expect(shiftPlacement({ left: 20, right: 30 }, constraint, ['left', 'right'], by, 100)).toEqual(placement)
})
