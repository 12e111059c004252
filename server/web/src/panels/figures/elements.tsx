import type { JSX } from 'preact'
import { useCallback } from 'preact/hooks'
import type { CanvasBody, CanvasConnection, CanvasElement, CanvasPoint } from '../../api/panelview'
import { usePanels } from '../environment'
import type { Palette } from '../palette'
import type { Size } from '../size'
import { Figure, type PanelIdentity, type Scene } from './figure'
import { composeTransforms, applyTransform, type ViewTransform, type Point } from './viewtransform'
import { Arrowhead, Shapes } from './shapes'

/** Outlines in a 100 × 100 square. */
const outlines: Record<string, string> = {
  ellipse: 'M0 50a50 50 0 0 0 100 0a50 50 0 0 0-100 0',
  triangle: 'M50 0L100 100H0Z',
  parallelogram: 'M20 0H100L80 100H0Z',
  cloud: 'M20 100C-6 100-6 48 18 44C18-8 62-14 72 32C106 26 110 100 80 100Z',
  server: 'M0 0H100V28H0ZM0 36H100V64H0ZM0 72H100V100H0ZM10 14H30M10 50H30M10 86H30',
}
const alignments = { top: 'start', middle: 'center', bottom: 'end' }

const placed = ({ x, y }: CanvasPoint, room: Size): Point => ({ x: x.pixels + x.share * room.width, y: y.pixels + y.share * room.height })

function boxOf(element: CanvasElement, room: Size): Point & Size {
  const [from, to] = [placed(element.from, room), placed(element.to, room)]
  return { ...from, width: Math.max(0, to.x - from.x), height: Math.max(0, to.y - from.y) }
}

function Element({
  index,
  element,
  room,
  backdrop,
  palette,
}: {
  index: number
  element: CanvasElement
  room: Size
  backdrop: string
  palette: Palette
}): JSX.Element {
  const { x, y, width, height } = boxOf(element, room)
  const shapeStyle = { fill: palette.fill(element.background), stroke: palette.fill(element.border), 'stroke-width': element.borderWidth }
  const behind = element.background === 'transparent' ? backdrop : element.background
  const color = !element.colour
    ? palette.on(behind)
    : behind === 'transparent'
      ? palette.text(element.colour)
      : palette.fill(element.colour)
  const outline = outlines[element.shape]
  return (
    <g data-element={index} transform={`translate(${x} ${y}) rotate(${element.rotation ?? 0} ${width / 2} ${height / 2})`}>
      {outline ? (
        <path d={outline} transform={`scale(${width / 100} ${height / 100})`} vector-effect="non-scaling-stroke" {...shapeStyle} />
      ) : (
        <rect width={width} height={height} rx={element.radius} {...shapeStyle} />
      )}
      {element.text && (
        <foreignObject width={width} height={height}>
          <div
            class="element-words"
            style={{ color, fontSize: `${element.size}px`, textAlign: element.align, alignContent: alignments[element.valign] }}
          >
            {element.text}
          </div>
        </foreignObject>
      )}
    </g>
  )
}

function Connection({ connection, room, palette }: { connection: CanvasConnection; room: Size; palette: Palette }): JSX.Element {
  const { width, direction } = connection
  const points = connection.points.map((point) => placed(point, room))
  const colour = palette.line(connection.colour)
  return (
    <>
      <polyline
        points={points.map(({ x, y }) => `${x},${y}`).join(' ')}
        fill="none"
        stroke={colour}
        stroke-width={width}
        stroke-dasharray={connection.dashed ? '8 6' : 'none'}
      />
      {(direction === 'forward' || direction === 'both') && (
        <Arrowhead from={points.at(-2)!} to={points.at(-1)!} width={width} colour={colour} />
      )}
      {(direction === 'reverse' || direction === 'both') && <Arrowhead from={points[1]!} to={points[0]!} width={width} colour={colour} />}
    </>
  )
}

/** A scene designed for a larger panel is scaled down to fit. */
function sceneOf(body: CanvasBody, palette: Palette, size: Size, own: ViewTransform): Scene {
  const scale =
    1 / body.elements.reduce((highest, { to }) => Math.max(highest, placed(to, size).x / size.width, placed(to, size).y / size.height), 1)
  const room = { width: size.width / scale, height: size.height / scale }
  const transform = composeTransforms({ x: 0, y: 0, scale }, own)
  return {
    drawing: (
      <Shapes transform={transform}>
        <rect {...room} fill={palette.fill(body.background)} />
        {body.elements.map((element, i) => (
          <Element key={i} index={i} element={element} room={room} backdrop={body.background} palette={palette} />
        ))}
        {body.connections.map((connection, i) => (
          <Connection key={i} connection={connection} room={room} palette={palette} />
        ))}
      </Shapes>
    ),
    hitTargets: body.elements.map((element, row) => {
      const { x, y, width, height } = boxOf(element, room)
      return {
        ...applyTransform(transform, { x: x + width / 2, y: y + height / 2 }),
        width: width * transform.scale,
        height: height * transform.scale,
        row,
        group: 0,
        title: body.data.rows[row]?.[0]?.t ?? '',
        colour: palette.line(element.background),
      }
    }),
  }
}

/** The canvas panel: manually placed shapes and text, with colours and content from data. */
export function CanvasPanel({ body, ...named }: PanelIdentity & { body: CanvasBody }): JSX.Element {
  const palette = usePanels().palette.value
  const scene = useCallback((size: Size, transform: ViewTransform) => sceneOf(body, palette, size, transform), [body, palette])
  return <Figure {...named} data={body.data} scene={scene} />
}
