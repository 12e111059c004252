// Moving and resizing by the pointer. The panel floats by its style alone; grids are drawn again only when its cell changes.
import { move } from '../acts'
import { COLUMNS } from '../document/boxes'
import { ROW_STEP, type Steps } from '../document/layout'
import type { Editing } from '../editing'
import { isSame } from '../json'
import { grab, held, putDown, resized, type Held } from './holding'

const GAP = 8
const SLACK = 4
/** px from the window's top and bottom within which the page scrolls */
const [TOP_EDGE, BOTTOM_EDGE] = [100, 50]

const columnStep = (grid: DOMRect): number => (grid.width + GAP) / COLUMNS

/** In a task of its own, since the browser may paint in that of a pointer's event; but before the next key or press is heard. */
function afterwards(run: () => void): void {
  const waiting = new AbortController()
  const once = (): void => {
    if (waiting.signal.aborted) return
    waiting.abort()
    run()
  }
  for (const type of ['keydown', 'pointerdown']) addEventListener(type, once, { signal: waiting.signal, capture: true })
  setTimeout(once)
}

/** Calls `follow` each frame from when the pointer has moved; `end` learns where it was let go, or nothing after Esc. */
function track(down: PointerEvent, follow: (at: PointerEvent) => void, end: (at?: PointerEvent) => void): void {
  const listening = new AbortController()
  const options = { signal: listening.signal, capture: true }
  let [last, frame] = [down, 0]
  const tick = (): void => {
    frame = requestAnimationFrame(tick)
    scrollBy(0, (Math.min(0, last.clientY - TOP_EDGE) + Math.max(0, last.clientY - innerHeight + BOTTOM_EDGE)) / 3)
    follow(last)
  }
  const finish = (at?: PointerEvent): void => {
    listening.abort()
    cancelAnimationFrame(frame)
    if (frame && at) follow(at)
    if (frame) afterwards(() => end(at))
  }
  addEventListener(
    'pointermove',
    (event) => {
      last = event
      if (frame || Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) < SLACK) return
      if (down.target instanceof Element) down.target.setPointerCapture(event.pointerId)
      tick()
    },
    options,
  )
  addEventListener('pointerup', finish, options)
  addEventListener('pointercancel', () => finish(), options)
  addEventListener(
    'keydown',
    (event) => {
      if (event.key === 'Escape') finish()
    },
    options,
  )
}

function nearestGrid(y: number): { steps: Steps; rect: DOMRect } | undefined {
  const distance = ({ rect }: { rect: DOMRect }): number => Math.max(rect.top - y, y - rect.bottom, 0)
  return [...document.querySelectorAll<HTMLElement>('[data-grid]')]
    .map((grid) => ({ steps: JSON.parse(grid.dataset['grid'] ?? '') as Steps, rect: grid.getBoundingClientRect() }))
    .toSorted((a, b) => distance(a) - distance(b))[0]
}

/** Marks the closed tab or row under the pointer, and gives the steps to it. */
function aimAtSection(at: PointerEvent | undefined): string | undefined {
  const section = [...document.querySelectorAll<HTMLElement>('[data-drop]')].find((one) => {
    const { left, right, top, bottom } = one.getBoundingClientRect()
    return at && at.clientX >= left && at.clientX < right && at.clientY >= top && at.clientY < bottom
  })
  document.querySelector('[data-aimed]')?.removeAttribute('data-aimed')
  section?.toggleAttribute('data-aimed', true)
  return section?.dataset['drop']
}

function wish(next: Held): void {
  if (!isSame(next, held.peek())) held.value = next
}

export function dragToMove(editing: Editing, name: string, down: PointerEvent, tile: HTMLElement): void {
  const [first, from, home] = [grab(editing, name), tile.getBoundingClientRect(), tile.parentElement]
  if (!first || !home) return
  const height = home.offsetHeight
  const follow = (at: PointerEvent): void => {
    const [left, top] = [from.left + at.clientX - down.clientX, from.top + at.clientY - down.clientY]
    // A row that is aimed at must not be pushed away by the panel.
    const grid = aimAtSection(at) ? undefined : nearestGrid(at.clientY)
    // The page must not shrink under the pointer.
    home.style.minHeight = `${height}px`
    tile.toggleAttribute('data-floating', true)
    Object.assign(tile.style, { width: `${from.width}px`, height: `${from.height}px`, translate: `${left}px ${top}px` })
    if (!grid) return
    const [x, y] = [Math.round((left - grid.rect.left) / columnStep(grid.rect)), Math.round((top - grid.rect.top) / ROW_STEP)]
    wish({ ...first, steps: grid.steps, box: { ...first.box, x, y } })
  }
  track(down, follow, (at) => {
    const section = aimAtSection(at)
    aimAtSection(undefined)
    home.style.minHeight = ''
    tile.removeAttribute('data-floating')
    Object.assign(tile.style, { width: '', height: '', translate: '' })
    if (!at || section) held.value = null
    if (section) move(editing, name, JSON.parse(section) as Steps)
    else putDown(editing)
  })
}

export function dragToResize(editing: Editing, name: string, down: PointerEvent, tile: HTMLElement): void {
  const [first, home, fromY] = [grab(editing, name), tile.parentElement, down.clientY + scrollY]
  if (!first || !home) return
  const grid = home.getBoundingClientRect()
  const follow = (at: PointerEvent): void => {
    home.style.minHeight = `${grid.height}px`
    wish({ ...first, box: resized(first.box, (at.clientX - down.clientX) / columnStep(grid), (at.clientY + scrollY - fromY) / ROW_STEP) })
  }
  track(down, follow, (at) => {
    home.style.minHeight = ''
    if (!at) held.value = null
    putDown(editing)
  })
}
