// The axis that names the rows of a heatmap or timeline.
import type { HeatmapBody } from '../api/panelview'
import { cutText, type Area } from './canvas'
import { axisFont } from './font'
import type { Palette } from './palette'
import type { Size } from './size'

const TIME_AXIS_PX = 20
const TOP_PX = 6
const LINE_PX = 16

/** Every how many rows a label fits. */
export const labelStride = (count: number, height: number, line = LINE_PX): number =>
  Math.max(1, Math.ceil((count * line) / Math.max(1, height)))

/** The first row is at the bottom, unless the axis is reversed. Returns the area that remains for the rows. */
export function drawRowAxis(
  context: CanvasRenderingContext2D,
  size: Size,
  names: string[],
  axis: HeatmapBody['axis'],
  palette: Palette,
): Area {
  const { side, label, width, reversed, bound } = axis ?? {}
  Object.assign(context, { font: axisFont(palette), fillStyle: palette.token('axis-text'), textBaseline: 'middle' })
  const widest = Math.ceil(Math.max(0, ...names.map((name) => context.measureText(name).width)))
  const room = Math.min(width ?? Math.min(widest + 8, size.width / 3), size.width * 0.8)
  const gutter = side === 'hidden' ? 0 : room + (label ? LINE_PX : 0)
  const area = {
    left: side ? 0 : gutter,
    top: TOP_PX,
    width: Math.max(1, size.width - gutter - 4),
    height: Math.max(1, size.height - TIME_AXIS_PX - TOP_PX),
  }
  if (side === 'hidden') return area
  context.textAlign = side ? 'left' : 'right'
  for (let row = 0; row < names.length; row += labelStride(names.length, area.height, bound ? LINE_PX : 10)) {
    const share = (row + (bound === 'upper' ? 1 : bound ? 0 : 0.5)) / names.length
    context.fillText(
      cutText(context, names[row]!, room - 6),
      side ? area.width + 6 : gutter - 6,
      area.top + area.height * (reversed ? share : 1 - share),
    )
  }
  context.save()
  context.translate(side ? size.width - LINE_PX / 2 : LINE_PX / 2, area.top + area.height / 2)
  context.rotate(-Math.PI / 2)
  context.textAlign = 'center'
  context.fillText(cutText(context, label ?? '', area.height), 0, 0)
  context.restore()
  return area
}
