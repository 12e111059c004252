// Grid geometry. Boxes never overlap, and each box moves up as far as the boxes above it allow.
export const COLUMNS = 24
export const MAX_HEIGHT = 1000

export type Box = { x: number; y: number; w: number; h: number }
export type NamedBox = Box & { name: string }

export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, Math.round(value)))
export const bottomOf = (boxes: Box[]): number => boxes.reduce((lowest, box) => Math.max(lowest, box.y + box.h), 0)
export const readingOrder = (a: Box, b: Box): number => a.y - b.y || a.x - b.x

export function clampToGrid<T extends Box>(box: T): T {
  const w = clamp(Math.round(box.x + box.w) - Math.round(box.x), 1, COLUMNS)
  return { ...box, x: clamp(box.x, 0, COLUMNS - w), w, h: clamp(box.h, 1, MAX_HEIGHT) }
}

function stackBoxes(boxes: NamedBox[]): NamedBox[] {
  const used = Array.from({ length: COLUMNS }, () => 0)
  return boxes
    .map((box) => {
      const y = Math.max(...used.slice(box.x, box.x + box.w))
      used.fill(y + box.h, box.x, box.x + box.w)
      return { ...box, y }
    })
    .toSorted(readingOrder)
}

export const compactBoxes = (boxes: NamedBox[]): NamedBox[] => stackBoxes(boxes.map(clampToGrid).toSorted(readingOrder))

/**
 * Places a new or existing box among compacted boxes. It passes another box once its top is beyond that box's middle. A growing box pushes
 * others down.
 */
export function withBox(boxes: NamedBox[], wanted: NamedBox): NamedBox[] {
  const before = new Map(boxes.map((box) => [box.name, box]))
  const own = before.get(wanted.name)
  const share = own && (own.w !== wanted.w || own.h !== wanted.h) ? 1 : 0.5
  const others = stackBoxes(boxes.filter((box) => box !== own))
  // A box that was below the moved box does not count as above it just because it could rise into a gap.
  const topOf = (box: NamedBox): number => Math.max(box.y, (before.get(box.name)?.y ?? 0) - (own?.h ?? 0))
  const isAbove = (box: NamedBox): boolean => topOf(box) + box.h * share <= wanted.y
  return stackBoxes([...others.filter(isAbove), clampToGrid(wanted), ...others.filter((box) => !isAbove(box))])
}

const overlap = (a: Box, b: Box): boolean => a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h

/** Finds a position to the right of `beside` if there is room, or else below all boxes. */
export function findFreePosition(boxes: Box[], size: Pick<Box, 'w' | 'h'>, beside = boxes.at(-1)): Box {
  const right = beside && { w: size.w, h: size.h, x: beside.x + beside.w, y: beside.y }
  const fits = right && right.x + right.w <= COLUMNS && !boxes.some((box) => overlap(box, right))
  return fits ? right : { w: size.w, h: size.h, x: 0, y: bottomOf(boxes) }
}
