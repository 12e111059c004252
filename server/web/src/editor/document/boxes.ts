// Geometry of the grid: boxes never overlap, and each stands as high as those above it allow.
export const COLUMNS = 24
export const TALLEST = 1000

export type Box = { x: number; y: number; w: number; h: number }
export type NamedBox = Box & { name: string }

export const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, Math.round(value)))
export const bottomOf = (boxes: Box[]): number => boxes.reduce((lowest, box) => Math.max(lowest, box.y + box.h), 0)
export const readingOrder = (a: Box, b: Box): number => a.y - b.y || a.x - b.x

export function withinGrid<T extends Box>(box: T): T {
  const w = clamp(Math.round(box.x + box.w) - Math.round(box.x), 1, COLUMNS)
  return { ...box, x: clamp(box.x, 0, COLUMNS - w), w, h: clamp(box.h, 1, TALLEST) }
}

function stacked(boxes: NamedBox[]): NamedBox[] {
  const used = Array.from({ length: COLUMNS }, () => 0)
  return boxes
    .map((box) => {
      const y = Math.max(...used.slice(box.x, box.x + box.w))
      used.fill(y + box.h, box.x, box.x + box.w)
      return { ...box, y }
    })
    .toSorted(readingOrder)
}

export const compacted = (boxes: NamedBox[]): NamedBox[] => stacked(boxes.map(withinGrid).toSorted(readingOrder))

/** Puts a box, new or not, among compacted ones. It passes another once its top is beyond that one's middle; one that grows pushes. */
export function withBox(boxes: NamedBox[], wanted: NamedBox): NamedBox[] {
  const before = new Map(boxes.map((box) => [box.name, box]))
  const own = before.get(wanted.name)
  const share = own && (own.w !== wanted.w || own.h !== wanted.h) ? 1 : 0.5
  const others = stacked(boxes.filter((box) => box !== own))
  // What stood below the box does not count as above it just because there is a hole to rise into.
  const topOf = (box: NamedBox): number => Math.max(box.y, (before.get(box.name)?.y ?? 0) - (own?.h ?? 0))
  const isAbove = (box: NamedBox): boolean => topOf(box) + box.h * share <= wanted.y
  return stacked([...others.filter(isAbove), withinGrid(wanted), ...others.filter((box) => !isAbove(box))])
}

const overlap = (a: Box, b: Box): boolean => a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h

/** To the right of a box if there is room, else below all. */
export function freePlace(boxes: Box[], size: Pick<Box, 'w' | 'h'>, beside = boxes.at(-1)): Box {
  const right = beside && { w: size.w, h: size.h, x: beside.x + beside.w, y: beside.y }
  const fits = right && right.x + right.w <= COLUMNS && !boxes.some((box) => overlap(box, right))
  return fits ? right : { w: size.w, h: size.h, x: 0, y: bottomOf(boxes) }
}
