// What part of a figure is in sight, and what stands where in it.
import type { Size } from '../size'

export type Point = { x: number; y: number }

/** What stood at p before any zoom or drag stands at p × scale + (x, y). */
export type Lens = Point & { scale: number }
export const plainLens: Lens = { x: 0, y: 0, scale: 1 }

/** Something that can be pointed at: its centre and size in px, and its row in the figure's table. */
export type Spot = Point & Size & { row: number; group: number; title: string; colour: string; quiet?: boolean }

export const through = (lens: Lens, { x, y }: Point): Point => ({ x: x * lens.scale + lens.x, y: y * lens.scale + lens.y })
export const chained = (first: Lens, second: Lens): Lens => ({ ...through(second, first), scale: first.scale * second.scale })
export const moved = (lens: Lens, x: number, y: number): Lens => chained(lens, { x, y, scale: 1 })
export const centreOf = (size: Size): Point => ({ x: size.width / 2, y: size.height / 2 })
export const isInside = ({ x, y }: Point, size: Size) => x >= 0 && y >= 0 && x <= size.width && y <= size.height

export function zoomed(lens: Lens, factor: number, around: Point): Lens {
  const scale = Math.min(2 ** 14, Math.max(2 ** -14, lens.scale * factor)) / lens.scale
  return chained(lens, { x: around.x * (1 - scale), y: around.y * (1 - scale), scale })
}

export const centredOn = (point: Point, scale: number, size: Size): Lens => ({
  x: size.width / 2 - point.x * scale,
  y: size.height / 2 - point.y * scale,
  scale,
})

export function extentOf(values: number[]): [number, number] {
  return [values.reduce((a, b) => Math.min(a, b), Infinity), values.reduce((a, b) => Math.max(a, b), -Infinity)]
}

/** Shows all points within a share of the room, at most `most` times enlarged. */
export function fitted(points: Point[], size: Size, share: number, most: number): Lens {
  const [[left, right], [top, bottom]] = [extentOf(points.map(({ x }) => x)), extentOf(points.map(({ y }) => y))]
  return centredOn(
    { x: (left + right) / 2, y: (top + bottom) / 2 },
    Math.min(most, (share * size.width) / (right - left), (share * size.height) / (bottom - top)),
    size,
  )
}

const reach = 12

/** The spot under or near a point; of several the smallest, which would else be out of reach. */
export function spotAt(spots: Spot[], { x, y }: Point): Spot | undefined {
  let found: Spot | undefined
  let least = reach
  for (const spot of spots) {
    const away = Math.hypot(Math.max(0, Math.abs(x - spot.x) - spot.width / 2), Math.max(0, Math.abs(y - spot.y) - spot.height / 2))
    if (!spot.quiet && (away < least || (away === least && found && spot.width <= found.width))) [found, least] = [spot, away]
  }
  return found
}
