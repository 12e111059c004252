import type { ComponentType, JSX } from 'preact'
import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import { arrived, keepKey, open, type Overlay, type OverlayProps } from './overlays'

const LOADERS: Record<Overlay, () => Promise<{ default: ComponentType<OverlayProps> }>> = {
  palette: () => import('./palette/palette'),
  help: () => import('./help'),
}

/** Renders the open overlay and loads its code on first use. Mounted once in the application frame. */
export function OverlayHost(): JSX.Element | null {
  const wanted = open.value
  const [, setRound] = useState(0)
  const Component = wanted && arrived[wanted.which]
  useEffect(() => {
    if (!wanted || arrived[wanted.which]) return
    LOADERS[wanted.which]().then(
      (module) => {
        arrived[wanted.which] = module.default
        setRound((before) => before + 1)
      },
      () => {
        open.value = undefined
      },
    )
  }, [wanted?.which])
  // Stop buffering keys once the overlay has the focus or has been closed.
  useLayoutEffect(() => {
    if (!wanted || Component) document.removeEventListener('keydown', keepKey, true)
  }, [wanted, Component])
  return Component ? (
    <Component
      onClose={() => {
        open.value = undefined
      }}
      start={wanted.start}
      go={wanted.go}
    />
  ) : null
}
