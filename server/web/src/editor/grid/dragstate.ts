// The panel being moved with the pointer or the keyboard. The draft changes only when the panel is dropped.
import { signal } from '@preact/signals'
import { announce } from '../../ui/announce'
import { t } from '../../ui/i18n'
import { move } from '../actions'
import { boxOf } from '../document/arranging'
import { positionOf } from '../document/dashboarddraft'
import { bottomOf, clamp, COLUMNS, MAX_HEIGHT, type Box } from '../document/boxes'
import { boxesOf, kindOf, withItem, type Steps } from '../document/layout'
import type { Editing } from '../editing'
import { isDeepEqual, objectAt, type JsonObject } from '../json'

/** `box` is the requested position in the grid at `steps`. */
export type DraggedPanel = { name: string; item: JsonObject; steps: Steps; box: Box }

export const draggedPanel = signal<DraggedPanel | null>(null)

export function startDrag(editing: Editing, name: string): DraggedPanel | null {
  const place = positionOf(editing.draft.peek(), name)
  return place ? { name, item: place.item, steps: place.gridSteps, box: boxOf(editing.draft.peek(), name) } : null
}

const dropPosition = (grid: JsonObject, { name, item }: DraggedPanel, box: Box): Box =>
  boxesOf(withItem(grid, item, box)).find((one) => one.name === name) ?? box

export function dropPanel(editing: Editing): void {
  const last = draggedPanel.peek()
  const first = last && startDrag(editing, last.name)
  draggedPanel.value = null
  if (last && first && !isDeepEqual(first, last))
    move(editing, last.name, last.steps, last.box, first.box.w !== last.box.w || first.box.h !== last.box.h)
}

export const resizeBox = (box: Box, columns: number, lines: number): Box => ({
  ...box,
  w: clamp(box.w + columns, 1, COLUMNS - box.x),
  h: clamp(box.h + lines, Math.min(2, box.h), MAX_HEIGHT),
})

/** The nearest requested position in a direction that actually moves the panel. */
function nextPosition(grid: JsonObject, now: DraggedPanel, dx: number, dy: number): Box {
  const [from, bottom] = [dropPosition(grid, now, now.box), bottomOf(boxesOf(grid))]
  for (let { x, y } = now.box; x >= 0 && x < COLUMNS && y >= 0 && y <= bottom; x += dx, y += dy) {
    const box = { ...now.box, x, y }
    if (!isDeepEqual(dropPosition(grid, now, box), from)) return box
  }
  return now.box
}

const ARROWS: Record<string, [number, number]> = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }

export function toggleKeyboardDrag(editing: Editing, name: string): void {
  if (draggedPanel.peek()) dropPanel(editing)
  else draggedPanel.value = startDrag(editing, name)
  announce(draggedPanel.peek() ? t('edit.held') : t('edit.putDown'))
}

export function moveByKey(editing: Editing, event: KeyboardEvent): void {
  const [now, arrow] = [draggedPanel.peek(), ARROWS[event.key]]
  if (!now || !(arrow || event.key === 'Escape')) return
  event.preventDefault()
  if (!arrow) {
    draggedPanel.value = null
    return announce(t('edit.putBack'))
  }
  const grid = objectAt(editing.draft.peek(), now.steps)
  if (event.shiftKey && kindOf(grid) === 'AutoGridLayout') return announce(t('edit.autoSized'))
  const box = event.shiftKey
    ? resizeBox({ ...now.box, y: dropPosition(grid, now, now.box).y }, ...arrow)
    : nextPosition(grid, now, ...arrow)
  draggedPanel.value = { ...now, box }
  const { x, y, w, h } = dropPosition(grid, now, box)
  announce(t('edit.heldAt', x + 1, y + 1, w, h))
  requestAnimationFrame(() => document.activeElement?.scrollIntoView({ block: 'nearest' }))
}
