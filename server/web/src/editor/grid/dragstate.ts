// A panel that is held, by the pointer or by the keyboard. The draft changes only when it is put down.
import { signal } from '@preact/signals'
import { announce } from '../../ui/announce'
import { t } from '../../ui/i18n'
import { move } from '../acts'
import { boxOf } from '../document/arranging'
import { placeOf } from '../document/board'
import { bottomOf, clamp, COLUMNS, TALLEST, type Box } from '../document/boxes'
import { boxesOf, kindOf, withItem, type Steps } from '../document/layout'
import type { Editing } from '../editing'
import { isSame, objectAt, type JsonObject } from '../json'

/** `box` is where it is wanted in the grid at `steps`. */
export type Held = { name: string; item: JsonObject; steps: Steps; box: Box }

export const held = signal<Held | null>(null)

export function grab(editing: Editing, name: string): Held | null {
  const place = placeOf(editing.board.peek(), name)
  return place ? { name, item: place.item, steps: place.gridSteps, box: boxOf(editing.board.peek(), name) } : null
}

const landing = (grid: JsonObject, { name, item }: Held, box: Box): Box =>
  boxesOf(withItem(grid, item, box)).find((one) => one.name === name) ?? box

export function putDown(editing: Editing): void {
  const last = held.peek()
  const first = last && grab(editing, last.name)
  held.value = null
  if (last && first && !isSame(first, last))
    move(editing, last.name, last.steps, last.box, first.box.w !== last.box.w || first.box.h !== last.box.h)
}

export const resized = (box: Box, columns: number, lines: number): Box => ({
  ...box,
  w: clamp(box.w + columns, 1, COLUMNS - box.x),
  h: clamp(box.h + lines, Math.min(2, box.h), TALLEST),
})

/** The nearest wish in a direction by which the panel lands elsewhere. */
function stepped(grid: JsonObject, now: Held, dx: number, dy: number): Box {
  const [from, bottom] = [landing(grid, now, now.box), bottomOf(boxesOf(grid))]
  for (let { x, y } = now.box; x >= 0 && x < COLUMNS && y >= 0 && y <= bottom; x += dx, y += dy) {
    const box = { ...now.box, x, y }
    if (!isSame(landing(grid, now, box), from)) return box
  }
  return now.box
}

const ARROWS: Record<string, [number, number]> = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }

export function toggleHold(editing: Editing, name: string): void {
  if (held.peek()) putDown(editing)
  else held.value = grab(editing, name)
  announce(held.peek() ? t('edit.held') : t('edit.putDown'))
}

export function steerByKey(editing: Editing, event: KeyboardEvent): void {
  const [now, arrow] = [held.peek(), ARROWS[event.key]]
  if (!now || !(arrow || event.key === 'Escape')) return
  event.preventDefault()
  if (!arrow) {
    held.value = null
    return announce(t('edit.putBack'))
  }
  const grid = objectAt(editing.board.peek(), now.steps)
  if (event.shiftKey && kindOf(grid) === 'AutoGridLayout') return announce(t('edit.autoSized'))
  const box = event.shiftKey ? resized({ ...now.box, y: landing(grid, now, now.box).y }, ...arrow) : stepped(grid, now, ...arrow)
  held.value = { ...now, box }
  const { x, y, w, h } = landing(grid, now, box)
  announce(t('edit.heldAt', x + 1, y + 1, w, h))
  requestAnimationFrame(() => document.activeElement?.scrollIntoView({ block: 'nearest' }))
}
