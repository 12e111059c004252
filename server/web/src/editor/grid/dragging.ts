// Moves and resizes panels with the pointer. The dragged panel moves by inline style; grids re-render only when its grid position changes.
import { move } from '../actions'
import { COLUMNS } from '../document/boxes'
import { ROW_STEP, type Steps } from '../document/layout'
import type { Editing } from '../editing'
import { isDeepEqual } from '../json'
import { trackPointer } from '../pointerdrag'
import { startDrag, draggedPanel, dropPanel, resizeBox, type DraggedPanel } from './dragstate'

const GAP = 8

const columnStep = (grid: DOMRect): number => (grid.width + GAP) / COLUMNS

function nearestGrid(y: number): { steps: Steps; rect: DOMRect } | undefined {
  const distance = ({ rect }: { rect: DOMRect }): number => Math.max(rect.top - y, y - rect.bottom, 0)
  return [...document.querySelectorAll<HTMLElement>('[data-grid]')]
    .map((grid) => ({ steps: JSON.parse(grid.dataset['grid'] ?? '') as Steps, rect: grid.getBoundingClientRect() }))
    .toSorted((a, b) => distance(a) - distance(b))[0]
}

/** Highlights the closed tab or collapsed row under the pointer and returns its path. */
function highlightDropTarget(at: PointerEvent | undefined): string | undefined {
  const section = [...document.querySelectorAll<HTMLElement>('[data-drop]')].find((one) => {
    const { left, right, top, bottom } = one.getBoundingClientRect()
    return at && at.clientX >= left && at.clientX < right && at.clientY >= top && at.clientY < bottom
  })
  document.querySelector('[data-aimed]')?.removeAttribute('data-aimed')
  section?.toggleAttribute('data-aimed', true)
  return section?.dataset['drop']
}

function updateDrag(next: DraggedPanel): void {
  if (!isDeepEqual(next, draggedPanel.peek())) draggedPanel.value = next
}

/** `savedRow` converts a displayed grid row, which includes repeats, to the saved row. */
export function dragToMove(
  editing: Editing,
  name: string,
  down: PointerEvent,
  tile: HTMLElement,
  savedRow: (steps: Steps, y: number) => number,
): void {
  const [first, from, home] = [startDrag(editing, name), tile.getBoundingClientRect(), tile.parentElement]
  if (!first || !home) return
  const height = home.offsetHeight
  const follow = (at: PointerEvent): void => {
    const [left, top] = [from.left + at.clientX - down.clientX, from.top + at.clientY - down.clientY]
    // The dragged panel must not push away the row that is the drop target.
    const grid = highlightDropTarget(at) ? undefined : nearestGrid(at.clientY)
    // The page must not shrink under the pointer.
    home.style.minHeight = `${height}px`
    tile.toggleAttribute('data-floating', true)
    Object.assign(tile.style, { width: `${from.width}px`, height: `${from.height}px`, translate: `${left}px ${top}px` })
    if (!grid) return
    const [x, y] = [Math.round((left - grid.rect.left) / columnStep(grid.rect)), Math.round((top - grid.rect.top) / ROW_STEP)]
    updateDrag({ ...first, steps: grid.steps, box: { ...first.box, x, y: savedRow(grid.steps, y) } })
  }
  trackPointer(down, follow, (at) => {
    const section = highlightDropTarget(at)
    highlightDropTarget(undefined)
    home.style.minHeight = ''
    tile.removeAttribute('data-floating')
    Object.assign(tile.style, { width: '', height: '', translate: '' })
    if (!at || section) draggedPanel.value = null
    if (section) move(editing, name, JSON.parse(section) as Steps)
    else dropPanel(editing)
  })
}

export function dragToResize(editing: Editing, name: string, down: PointerEvent, tile: HTMLElement): void {
  const [first, home, fromY] = [startDrag(editing, name), tile.parentElement, down.clientY + scrollY]
  if (!first || !home) return
  const grid = home.getBoundingClientRect()
  const follow = (at: PointerEvent): void => {
    home.style.minHeight = `${grid.height}px`
    updateDrag({
      ...first,
      box: resizeBox(first.box, (at.clientX - down.clientX) / columnStep(grid), (at.clientY + scrollY - fromY) / ROW_STEP),
    })
  }
  trackPointer(down, follow, (at) => {
    home.style.minHeight = ''
    if (!at) draggedPanel.value = null
    dropPanel(editing)
  })
}
