import type { JSX } from 'preact'
import { useCallback, useMemo, useState } from 'preact/hooks'
import type { SpansBody } from '../api/panelview'
import { dateTimeText } from '../dashboards/time/zone'
import { lengthText } from '../ui/format'
import { t } from '../ui/i18n'
import { cutText, drawTimeAxis, timeToX, type Area } from './canvas'
import { usePanels } from './environment'
import { axisFont } from './font'
import { WithKey } from './keyed'
import { Pages } from './pages'
import { withAlpha, type Palette } from './palette'
import { drawRowAxis } from './rowaxis'
import { tipContent } from './shapetip'
import type { Size } from './size'
import { TimeCanvas, type Pointed } from './timecanvas'

type Row = SpansBody['rows'][number]

function drawRow(context: CanvasRenderingContext2D, row: Row, body: SpansBody, place: { top: number; height: number }, area: Area, palette: Palette) {
  for (const span of row.spans) {
    const left = Math.max(area.left, timeToX(span.from, body.range, area))
    const width = Math.max(1, Math.min(area.left + area.width, timeToX(span.to, body.range, area)) - left - 1)
    if (span.colour === 'transparent' || left > area.left + area.width) continue
    const ground = withAlpha(palette.fill(span.colour), row.fill ?? 0.7)
    const line = Math.min(row.lineWidth ?? 0, width / 2, place.height / 2)
    context.fillStyle = ground
    context.fillRect(left, place.top, width, place.height)
    if (line > 0) {
      Object.assign(context, { strokeStyle: palette.fill(span.colour), lineWidth: line })
      context.strokeRect(left + line / 2, place.top + line / 2, width - line, place.height - line)
    }
    if (body.showValue === 'never' || place.height < 11) continue
    context.fillStyle = palette.on(ground)
    const [inset, align] = [line + 4, body.style?.align]
    const x = left + (align === 'center' ? width / 2 : align ? width - inset : inset)
    context.fillText(cutText(context, span.text, width - 2 * inset), x, place.top + place.height / 2 + 0.5)
  }
}

function drawSpans(context: CanvasRenderingContext2D, size: Size, body: SpansBody, palette: Palette, zone: string): Area {
  const area = drawRowAxis(context, size, body.rows.map((row) => row.name), { ...body.style?.axis, reversed: true }, palette)
  const lane = area.height / Math.max(1, body.rows.length)
  body.rows.forEach((row, i) => {
    const height = Math.max(2, lane * Math.min(1, body.rowHeight ?? 0.85))
    const top = area.top + i * lane + (lane - height) / 2
    context.font = axisFont(palette)
    context.textAlign = body.style?.align ?? 'left'
    context.textBaseline = 'middle'
    drawRow(context, row, body, { top, height }, area, palette)
  })
  drawTimeAxis(context, body.range, area, palette, zone)
  return area
}

function spansTip({ rows, style }: SpansBody, at: number, height: number, palette: Palette, zone: string): Pointed {
  const spans = rows.map((row) => row.spans.find((one) => at >= one.from && at < one.to))
  const own = spans[Math.min(rows.length - 1, Math.floor(height * rows.length))]
  const shapes = rows.flatMap(({ name, hidden }, i) => {
    const span = spans[i]
    if (!span || hidden?.tooltip) return []
    return { name, text: span.text, colour: palette.fill(span.colour), value: span.value ?? Infinity, nearest: span === own }
  })
  const period = own && `${dateTimeText(own.from, zone)} – ${dateTimeText(own.to, zone)} (${lengthText(own.to - own.from)})`
  return { title: (style?.tooltip?.mode !== 'multi' && period) || dateTimeText(at, zone), ...tipContent(shapes, style?.tooltip), links: own?.links }
}

/** States over time, one lane each. */
export function SpansPanel({ body: all, title, panelKey }: { body: SpansBody; title: string; panelKey: string }): JSX.Element {
  const environment = usePanels()
  const [palette, zone] = [environment.palette.value, environment.zone.value]
  const [wantedPage, setPage] = useState(0)
  const perPage = all.style?.perPage ?? all.rows.length
  const pages = Math.ceil(all.rows.length / perPage)
  const page = Math.min(wantedPage, pages - 1)
  const body = useMemo(() => ({ ...all, rows: all.rows.slice(page * perPage, (page + 1) * perPage) }), [all, page])
  const draw = useCallback((context: CanvasRenderingContext2D, size: Size) => drawSpans(context, size, body, palette, zone), [body, palette, zone])
  const pointed = (at: number, height: number) => spansTip(body, at, height, palette, zone)
  return (
    <div class="ts">
      <WithKey legend={{ ...body.legend, columns: [] }} items={body.legend.items} title={title}>
        <TimeCanvas panelKey={panelKey} title={title} range={body.range} draw={draw} pointed={pointed} lanes={body.rows.length}
          step={(body.range.to - body.range.from) / 100} annotationStyle={body.style?.annotationStyle}
          summary={t('spans.summary', body.rows.length,
            body.rows.slice(0, 5).map((row) => `${row.name}: ${row.spans.at(-1)?.text ?? '–'}`).join(', '))} />
      </WithKey>
      {pages > 1 && <footer class="row caption muted"><Pages page={page} pages={pages} onPage={setPage} /></footer>}
    </div>
  )
}
