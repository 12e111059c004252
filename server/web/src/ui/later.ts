import type { ComponentType } from 'preact'
import { useEffect, useState } from 'preact/hooks'

/** A hook that gives a component whose code comes when it is first wanted: null until then. What cannot be fetched is tried again at the next wish. */
export function later<Props>(load: () => Promise<{ default: ComponentType<Props> }>): (wanted: unknown) => ComponentType<Props> | null {
  let arrived: ComponentType<Props> | null = null
  return (wanted) => {
    const [, setRound] = useState(0)
    const shown = arrived // it may arrive for another user of the hook before this effect runs
    useEffect(() => {
      if (wanted && !shown) load().then((module) => { arrived = module.default; setRound((before) => before + 1) }, () => {})
    }, [wanted])
    return shown
  }
}
