import type { ComponentChildren, JSX } from 'preact'
import type { ViewTransform, Point } from './viewtransform'

/** SVG shapes with the zoom transform applied. The figure's table is their accessible alternative. */
export function Shapes({ transform, children }: { transform: ViewTransform; children: ComponentChildren }): JSX.Element {
  return (
    <svg aria-hidden="true">
      <g transform={`translate(${transform.x} ${transform.y}) scale(${transform.scale})`}>{children}</g>
    </svg>
  )
}

/** An arrowhead at `to`, for a line of the given width that starts at `from`. */
export function Arrowhead({ from, to, width, colour }: { from: Point; to: Point; width: number; colour: string }): JSX.Element {
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  return <path d="M.6 0L-2 1.1V-1.1Z" fill={colour} transform={`translate(${to.x} ${to.y}) rotate(${degrees}) scale(${3 + width})`} />
}
