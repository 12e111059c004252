import type { ComponentChildren, JSX } from 'preact'
import type { Lens, Point } from './lens'

/** Shapes seen through a lens. What they say is in the figure's table. */
export function Shapes({ lens, children }: { lens: Lens; children: ComponentChildren }): JSX.Element {
  return (
    <svg aria-hidden="true">
      <g transform={`translate(${lens.x} ${lens.y}) scale(${lens.scale})`}>{children}</g>
    </svg>
  )
}

/** At `to`, for a line of that width which comes from `from`. */
export function Arrowhead({ from, to, width, colour }: { from: Point; to: Point; width: number; colour: string }): JSX.Element {
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  return <path d="M.6 0L-2 1.1V-1.1Z" fill={colour} transform={`translate(${to.x} ${to.y}) rotate(${degrees}) scale(${3 + width})`} />
}
