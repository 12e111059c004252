import type { JSX } from 'preact'
import outline from '../../../../../resources/world/outline.json'
import type { Legend, MapBody } from '../../api/panelview'
import { t } from '../../ui/i18n'
import { withAlpha } from '../palette'
import type { Named } from './figure'
import { centredOn, chained, fitted, through, type Point } from './lens'
import { Marks, type Ground, type Sight } from './marks'

const legend: Legend = { shown: true, placement: 'bottom', mode: 'list', columns: [] }

/** At zoom 0, where the world is 256 px wide. */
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

function firstSight(body: MapBody, { size }: Sight) {
  if (body.zoom !== undefined) return centredOn(mercator(body.longitude, body.latitude), 2 ** body.zoom, size)
  const points = body.layers.flatMap((layer) => layer.x.map((x, i) => mercator(x!, layer.y[i]!)))
  const isOnePlace = points.every(({ x, y }) => x === points[0]!.x && y === points[0]!.y)
  return fitted(points, size, 0.75, 2 ** (isOnePlace ? 3 : 14))
}

function worldOf(body: MapBody, sight: Sight): Ground {
  const lens = chained(firstSight(body, sight), sight.lens)
  return {
    place: (_layer, x, y) => through(lens, mercator(x, y)),
    over: <span class="figure-credit caption muted">{t('figure.mapCredit')}</span>,
    paint(context) {
      context.save()
      context.transform(lens.scale, 0, 0, lens.scale, lens.x, lens.y)
      context.fillStyle = withAlpha(sight.palette.token('text'), 0.09)
      context.strokeStyle = withAlpha(sight.palette.token('text'), 0.22)
      context.lineWidth = 0.7 / lens.scale
      // oxlint-disable-next-line unicorn/no-array-fill-with-reference-type -- a canvas, not an array
      context.fill(land)
      context.stroke(land)
      context.restore()
    },
  }
}

/** Places on the built-in outline of the countries: no tile server learns who looks at what. */
export function MapPanel({ body, ...named }: Named & { body: MapBody }): JSX.Element {
  return <Marks {...named} body={body} legend={legend} ground={worldOf} />
}
