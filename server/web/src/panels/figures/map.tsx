import type { JSX } from 'preact'
import outline from '../../../../../resources/data/world/outline.json'
import type { Legend, MapBody } from '../../api/panelview'
import { t } from '../../ui/i18n'
import { withAlpha } from '../palette'
import type { PanelIdentity } from './figure'
import { centreOn, composeTransforms, fitPoints, applyTransform, type Point } from './viewtransform'
import { Marks, type Backdrop, type RenderView } from './marks'

const legend: Legend = { shown: true, placement: 'bottom', mode: 'list', columns: [] }

/** Projects at zoom level 0, where the world is 256 px wide. */
function mercator(longitude: number, latitude: number): Point {
  return { x: (longitude / 360) * 256, y: (-Math.asinh(Math.tan((Math.max(-85, Math.min(85, latitude)) * Math.PI) / 180)) / Math.PI) * 128 }
}

const land = new Path2D()
for (const ring of outline) {
  for (let [i, longitude, latitude] = [0, 0, 0]; i < ring.length; i += 2) {
    const { x, y } = mercator((longitude += ring[i]!) / 10, (latitude += ring[i + 1]!) / 10)
    land[i ? 'lineTo' : 'moveTo'](x, y)
  }
  land.closePath()
}

function initialTransform(body: MapBody, { size }: RenderView) {
  if (body.zoom !== undefined) return centreOn(mercator(body.longitude, body.latitude), 2 ** body.zoom, size)
  const points = body.layers.flatMap((layer) => layer.x.map((x, i) => mercator(x!, layer.y[i]!)))
  const isOnePlace = points.every(({ x, y }) => x === points[0]!.x && y === points[0]!.y)
  return fitPoints(points, size, 0.75, 2 ** (isOnePlace ? 3 : 14))
}

function worldOf(body: MapBody, view: RenderView): Backdrop {
  const transform = composeTransforms(initialTransform(body, view), view.transform)
  return {
    place: (_layer, x, y) => applyTransform(transform, mercator(x, y)),
    over: <span class="figure-credit caption muted">{t('figure.mapCredit')}</span>,
    paint(context) {
      context.save()
      context.transform(transform.scale, 0, 0, transform.scale, transform.x, transform.y)
      context.fillStyle = withAlpha(view.palette.token('text'), 0.09)
      context.strokeStyle = withAlpha(view.palette.token('text'), 0.22)
      context.lineWidth = 0.7 / transform.scale
      // oxlint-disable-next-line unicorn/no-array-fill-with-reference-type -- a canvas, not an array
      context.fill(land)
      context.stroke(land)
      context.restore()
    },
  }
}

/** The geomap panel. It uses built-in country outlines, so no request goes to a tile server. */
export function MapPanel({ body, ...named }: PanelIdentity & { body: MapBody }): JSX.Element {
  return <Marks {...named} body={body} legend={legend} backdrop={worldOf} />
}
