// Drags canvas elements in the preview. An element moves by inline style, and its placement is written when it is dropped.
import { objectAt, objectsAt, textAt, withValue, type JsonObject } from '../json'
import { trackPointer } from '../pointerdrag'

type Steps = (string | number)[]

/** In the server's drawing order: each element precedes its children. */
const elementPaths = (panel: JsonObject, parent: Steps = ['options', 'root']): Steps[] =>
  objectsAt(panel, [...parent, 'elements']).flatMap((_, at) => {
    const own = [...parent, 'elements', at]
    return [own, ...elementPaths(panel, own)]
  })

/** The distances to the start and end of an axis after a move, as defined by the element's constraint. `length` is in pixels. */
export function shiftPlacement(
  placement: JsonObject,
  constraint: string,
  [start, end]: [string, string],
  by: number,
  length: number,
): JsonObject {
  const [before, behind] = [Number(placement[start] ?? 0), Number(placement[end] ?? 0)]
  if (constraint === 'center') return { [start]: Math.round(before - by) }
  if (constraint === 'scale') {
    const percent = Math.round((by * (100 - before - behind) * 100) / Math.max(1, length)) / 100
    return { [start]: before + percent, [end]: behind - percent }
  }
  if (constraint === end) return { [end]: Math.max(0, Math.round(behind - by)) }
  const step = Math.round(Math.max(-before, by))
  return { [start]: before + step, ...(constraint === start + end && { [end]: behind - step }) }
}

/** Intercepts a pointer press on an element, which would otherwise pan the canvas. */
export function dragCanvasElement(down: PointerEvent, panel: JsonObject, onChange: (panel: JsonObject) => void): void {
  const shape = (down.target as Element).closest<SVGGElement>('[data-element]')
  const path = shape && elementPaths(panel)[Number(shape.dataset['element'])]
  if (!shape || !path || down.button !== 0) return
  down.stopPropagation()
  down.preventDefault()
  const scale = (shape.parentNode as SVGGElement).getScreenCTM()?.a || 1
  const distance = (at: PointerEvent): [number, number] => [(at.clientX - down.clientX) / scale, (at.clientY - down.clientY) / scale]
  const follow = (at: PointerEvent): void => void (shape.style.translate = `${distance(at).join('px ')}px`)
  trackPointer(down, follow, (at) => {
    shape.style.translate = ''
    if (!at) return
    const [[x, y], element, { width, height }] = [distance(at), objectAt(panel, path), shape.getBBox()]
    const placement = objectAt(element, 'placement')
    onChange(
      withValue(panel, [...path, 'placement'], {
        ...placement,
        ...shiftPlacement(placement, textAt(element, 'constraint.horizontal'), ['left', 'right'], x, width),
        ...shiftPlacement(placement, textAt(element, 'constraint.vertical'), ['top', 'bottom'], y, height),
      }),
    )
  })
}
