// The order of tiles in the document, which the Tab key follows. Where a tile is seen does not depend on it.
import { useEffect, useState } from 'preact/hooks'
import { browserFrames } from '../../dashboards/drawqueue'

/** The browser styles and lays out anew each element that changes its place in the document; a drop may shift whole columns. */
const MOVED_AT_ONCE = 4

/** The names of `wanted` in the order of `shown`, but for at most `most` that are moved to their places; `wanted` itself if that is enough. */
export function nearerOrder(shown: string[], wanted: string[], most: number): string[] {
  const stays = new Set(wanted)
  const waiting = new Set(shown.filter((name) => stays.has(name)))
  let moves = 0
  for (const [at, name] of wanted.entries()) {
    if (waiting.has(name) && name !== waiting.values().next().value) moves += 1
    if (moves > most) return [...new Set([...wanted.slice(0, at), ...waiting, ...wanted.slice(at)])]
    waiting.delete(name)
  }
  return wanted
}

/** A browser without `moveBefore` takes the focus from an element that is moved. */
function keepFocus(): void {
  const focused = document.activeElement
  queueMicrotask(() => {
    if (focused instanceof HTMLElement && document.activeElement === document.body) focused.focus({ preventScroll: true })
  })
}

/** Tiles come and go at once; their order follows `wanted` by a few moves a frame. */
export function useTileOrder(wanted: string[]): string[] {
  const [reached, setReached] = useState(wanted)
  useEffect(() => {
    let isCurrent = reached !== wanted
    browserFrames.request(() => {
      if (!isCurrent) return
      setReached(nearerOrder(reached, wanted, MOVED_AT_ONCE))
      keepFocus()
    })
    return () => {
      isCurrent = false
    }
  }, [reached, wanted])
  return nearerOrder(reached, wanted, 0)
}
