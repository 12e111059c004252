// The DOM order of tiles, which is their tab order. It does not affect where a tile is displayed.
import { useEffect, useState } from 'preact/hooks'
import { browserFrames } from '../../dashboards/drawqueue'

/** The browser recalculates style and layout for each element that moves in the DOM, and one drop can shift whole columns. */
const MAX_MOVES_PER_FRAME = 4

/**
 * Returns the names of `wanted` in the order of `shown`, with at most `max` of them moved into place. Returns `wanted` itself if that is
 * enough.
 */
export function stepTowardsOrder(shown: string[], wanted: string[], max: number): string[] {
  const stays = new Set(wanted)
  const waiting = new Set(shown.filter((name) => stays.has(name)))
  let moves = 0
  for (const [at, name] of wanted.entries()) {
    if (waiting.has(name) && name !== waiting.values().next().value) moves += 1
    if (moves > max) return [...new Set([...wanted.slice(0, at), ...waiting, ...wanted.slice(at)])]
    waiting.delete(name)
  }
  return wanted
}

/** Browsers without `moveBefore` blur an element when it is moved. */
function keepFocus(): void {
  const focused = document.activeElement
  queueMicrotask(() => {
    if (focused instanceof HTMLElement && document.activeElement === document.body) focused.focus({ preventScroll: true })
  })
}

/** Tiles are added and removed immediately. Their order converges on `wanted` by a few moves per frame. */
export function useTileOrder(wanted: string[]): string[] {
  const [reached, setReached] = useState(wanted)
  useEffect(() => {
    let isCurrent = reached !== wanted
    browserFrames.request(() => {
      if (!isCurrent) return
      setReached(stepTowardsOrder(reached, wanted, MAX_MOVES_PER_FRAME))
      keepFocus()
    })
    return () => {
      isCurrent = false
    }
  }, [reached, wanted])
  return stepTowardsOrder(reached, wanted, 0)
}
