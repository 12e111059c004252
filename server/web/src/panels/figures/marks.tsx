// Draws layers of markers on a canvas, with a legend. Shared by XY charts and maps.
import type { ComponentChildren, JSX } from 'preact'
import { useCallback, useLayoutEffect, useRef } from 'preact/hooks'
import type { Legend as LegendOptions, MarkLayer, TableBody } from '../../api/panelview'
import { prepare } from '../canvas'
import { usePanels } from '../environment'
import { axisFont } from '../font'
import { Legend, useShownSeries } from '../legend'
import { withAlpha, type Palette } from '../palette'
import { useSize, type Size } from '../size'
import { Figure, type PanelIdentity, type Scene } from './figure'
import type { ViewTransform, Point, HitTarget } from './viewtransform'

/** The background behind the markers. `paint` may set a clip region for them. */
export type Backdrop = {
  place(layer: MarkLayer, x: number, y: number): Point
  paint(context: CanvasRenderingContext2D): void
  over?: ComponentChildren
}
export type RenderView = { size: Size; transform: ViewTransform; palette: Palette; zone: string; shown: MarkLayer[] }

/** The distances of a shape's corners from its centre, clockwise from the top, and its rotation as a fraction of a turn. */
const rays = [1, 0.2, 1, 0.2, 1, 0.2, 1, 0.2]
const polygons: Record<string, [number[], number]> = {
  square: [[1.3, 1.3, 1.3, 1.3], 1 / 8],
  triangle: [[1.2, 1.2, 1.2], 0],
  star: [[1, 0.4, 1, 0.4, 1, 0.4, 1, 0.4, 1, 0.4], 0],
  cross: [rays, 0],
  x: [rays, 1 / 8],
}

function paintMark(context: CanvasRenderingContext2D, { x, y, width, colour }: HitTarget, layer: MarkLayer) {
  const [corners, rotation] = polygons[layer.shape] ?? [[], 0]
  context.beginPath()
  if (!corners.length) context.arc(x, y, width / 2, 0, 2 * Math.PI)
  corners.forEach((far, i) => {
    const angle = (rotation + i / corners.length) * 2 * Math.PI
    context.lineTo(x + (Math.sin(angle) * far * width) / 2, y - (Math.cos(angle) * far * width) / 2)
  })
  context.closePath()
  context.fillStyle = context.strokeStyle = colour
  if (layer.shape === 'heat') {
    const glow = context.createRadialGradient(x, y, 0, x, y, width / 2)
    glow.addColorStop(0, colour)
    glow.addColorStop(1, withAlpha(colour, 0))
    context.fillStyle = glow
  } else context.stroke()
  context.globalAlpha = layer.shape === 'heat' ? 0.8 : layer.fill
  context.fill()
  context.globalAlpha = 1
}

type Mark = HitTarget & { label: string | undefined }

function paintLine(context: CanvasRenderingContext2D, marks: Mark[], layer: MarkLayer) {
  context.save()
  context.lineWidth = layer.line ?? 1
  context.lineCap = context.lineJoin = 'round'
  context.setLineDash(layer.dash ?? [])
  context.beginPath()
  marks.forEach(({ x, y, colour }, i) => {
    context.lineTo(x, y)
    if (colour === marks[i + 1]?.colour) return
    context.strokeStyle = colour
    context.stroke()
    context.beginPath()
    context.moveTo(x, y)
  })
  context.restore()
}

function paintLayer(context: CanvasRenderingContext2D, marks: Mark[], layer: MarkLayer, palette: Palette) {
  if (layer.line) paintLine(context, marks, layer)
  if (layer.shape !== 'none' || marks.length === 1) for (const mark of marks) paintMark(context, mark, layer)
  context.fillStyle = palette.token('text')
  context.textAlign = 'left'
  for (const { label, x, y, width } of marks) if (label) context.fillText(label, x + width / 2 + 3, y)
}

function PaintedCanvas({ size, paint }: { size: Size; paint(context: CanvasRenderingContext2D): void }): JSX.Element {
  const canvas = useRef<HTMLCanvasElement>(null)
  useLayoutEffect(() => {
    const context = canvas.current && prepare(canvas.current, size)
    if (!context) return
    context.save()
    paint(context)
    context.restore()
  }, [paint])
  return <canvas ref={canvas} />
}

function sceneOf(layers: MarkLayer[], backdrop: Backdrop, { size, palette, shown }: RenderView): Scene {
  let rows = 0
  const marks = layers.map((layer, group) => {
    const first = rows
    rows += layer.x.length
    return (shown.includes(layer) ? layer.x : [])
      .map((along, i): Mark => {
        const { x, y } = backdrop.place(layer, along!, layer.y[i]!)
        const width = layer.sizes[i]!
        return {
          x,
          y,
          width,
          height: width,
          row: first + i,
          group,
          title: layer.name,
          colour: palette.line(layer.colours?.[i] ?? layer.colour),
          quiet: layer.hidden?.tooltip ?? false,
          label: layer.labels?.[i],
        }
      })
      .filter(({ x, y }) => Number.isFinite(x + y))
  })
  const paint = (context: CanvasRenderingContext2D) => {
    context.font = axisFont(palette)
    context.textBaseline = 'middle'
    backdrop.paint(context)
    layers.forEach((layer, i) => paintLayer(context, marks[i]!, layer, palette))
  }
  return {
    hitTargets: marks.flat(),
    drawing: (
      <>
        <PaintedCanvas size={size} paint={paint} />
        {backdrop.over}
      </>
    ),
  }
}

type LayeredBody = { layers: MarkLayer[]; data: TableBody; showZoom?: boolean }

export function Marks<Body extends LayeredBody>({
  body,
  legend,
  backdrop,
  ...named
}: PanelIdentity & { body: Body; legend: LegendOptions; backdrop(body: Body, view: RenderView): Backdrop }): JSX.Element {
  const environment = usePanels()
  const [palette, zone] = [environment.palette.value, environment.zone.value]
  const outer = useRef<HTMLDivElement>(null)
  const space = useSize(outer)
  const { off, ...choice } = useShownSeries(body.layers)
  const scene = useCallback(
    (size: Size, transform: ViewTransform) => {
      const view = { size, transform, palette, zone, shown: body.layers.filter((layer) => !off.has(layer.name)) }
      return sceneOf(body.layers, backdrop(body, view), view)
    },
    [body, off, palette, zone],
  )
  const listed = legend.shown && (space?.height ?? 100) >= 100 ? body.layers.filter((layer) => !layer.hidden?.legend) : []
  const beside = legend.placement === 'right' && (space?.width ?? 0) >= 560
  return (
    <div class={`ts${beside ? ' ts-beside' : ''}`} ref={outer}>
      <Figure
        {...named}
        data={body.data}
        scene={scene}
        colours={listed.flatMap((layer) => layer.key ?? [])}
        showZoom={body.showZoom ?? true}
      />
      <Legend
        isKey
        legend={legend}
        title={named.title}
        beside={beside}
        {...choice}
        items={listed.map((layer) => ({
          name: layer.name,
          colour: palette.line(layer.key ? 'text' : (layer.colours?.[0] ?? layer.colour)),
          dash: layer.dash ?? null,
          texts: layer.legend ?? [],
          numbers: [],
          off: off.has(layer.name),
          axisRight: false,
        }))}
      />
    </div>
  )
}
