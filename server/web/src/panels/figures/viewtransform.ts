// The zoom and pan transform of a figure, and hit testing.
import type { Size } from '../size'

export type Point = { x: number; y: number }

/** Maps a point p to p × scale + (x, y). */
export type ViewTransform = Point & { scale: number }
export const IDENTITY_TRANSFORM: ViewTransform = { x: 0, y: 0, scale: 1 }

/** A hover target: its centre and size in px, and its row in the figure's table. */
export type HitTarget = Point & Size & { row: number; group: number; title: string; colour: string; quiet?: boolean }

export const applyTransform = (transform: ViewTransform, { x, y }: Point): Point => ({
  x: x * transform.scale + transform.x,
  y: y * transform.scale + transform.y,
})
export const composeTransforms = (first: ViewTransform, second: ViewTransform): ViewTransform => ({
  ...applyTransform(second, first),
  scale: first.scale * second.scale,
})
export const panBy = (transform: ViewTransform, x: number, y: number): ViewTransform => composeTransforms(transform, { x, y, scale: 1 })
export const centreOf = (size: Size): Point => ({ x: size.width / 2, y: size.height / 2 })
export const isInside = ({ x, y }: Point, size: Size) => x >= 0 && y >= 0 && x <= size.width && y <= size.height

export function zoomAt(transform: ViewTransform, factor: number, around: Point): ViewTransform {
  const scale = Math.min(2 ** 14, Math.max(2 ** -14, transform.scale * factor)) / transform.scale
  return composeTransforms(transform, { x: around.x * (1 - scale), y: around.y * (1 - scale), scale })
}

export const centreOn = (point: Point, scale: number, size: Size): ViewTransform => ({
  x: size.width / 2 - point.x * scale,
  y: size.height / 2 - point.y * scale,
  scale,
})

export function extentOf(values: number[]): [number, number] {
  return [values.reduce((a, b) => Math.min(a, b), Infinity), values.reduce((a, b) => Math.max(a, b), -Infinity)]
}

/** Fits all points into the given share of the area, with a scale of at most `max`. */
export function fitPoints(points: Point[], size: Size, share: number, max: number): ViewTransform {
  const [[left, right], [top, bottom]] = [extentOf(points.map(({ x }) => x)), extentOf(points.map(({ y }) => y))]
  return centreOn(
    { x: (left + right) / 2, y: (top + bottom) / 2 },
    Math.min(max, (share * size.width) / (right - left), (share * size.height) / (bottom - top)),
    size,
  )
}

const HIT_RADIUS_PX = 12

/** The target at or near a point. If there are several, the smallest wins, because it would otherwise be unreachable. */
export function hitTargetAt(hitTargets: HitTarget[], { x, y }: Point): HitTarget | undefined {
  let found: HitTarget | undefined
  let nearest = HIT_RADIUS_PX
  for (const hit of hitTargets) {
    const distance = Math.hypot(Math.max(0, Math.abs(x - hit.x) - hit.width / 2), Math.max(0, Math.abs(y - hit.y) - hit.height / 2))
    if (!hit.quiet && (distance < nearest || (distance === nearest && found && hit.width <= found.width)))
      [found, nearest] = [hit, distance]
  }
  return found
}
