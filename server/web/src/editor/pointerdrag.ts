// Tracks a pointer drag from press to release.
const DRAG_THRESHOLD_PX = 4
/** The distances from the top and bottom of the window, in px, within which dragging scrolls the page. */
const [TOP_EDGE, BOTTOM_EDGE] = [100, 50]

/** Runs in a separate task, because the browser may paint within a pointer event's task, but before the next key or pointer event. */
function runInNextTask(run: () => void): void {
  const waiting = new AbortController()
  const once = (): void => {
    if (waiting.signal.aborted) return
    waiting.abort()
    run()
  }
  for (const type of ['keydown', 'pointerdown']) addEventListener(type, once, { signal: waiting.signal, capture: true })
  setTimeout(once)
}

/** Calls `follow` on each frame once the pointer has moved. `end` receives the release event, or nothing after Esc. */
export function trackPointer(down: PointerEvent, follow: (at: PointerEvent) => void, end: (at?: PointerEvent) => void): void {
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
    if (frame) runInNextTask(() => end(at))
  }
  addEventListener(
    'pointermove',
    (event) => {
      last = event
      if (frame || Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) < DRAG_THRESHOLD_PX) return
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
