// Tooltip, keyboard handling, zoom and legend, shared by XY charts, maps, node graphs and canvases.
import plus from 'icon:plus'
import reset from 'icon:rotate-ccw'
import zoomOut from 'icon:zoom-out'
import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useId, useMemo, useRef, useState } from 'preact/hooks'
import type { LegendItem, TableBody } from '../../api/panelview'
import { announce } from '../../ui/announce'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { setTip, usePanels, type TipRow } from '../environment'
import { Swatch } from '../legend'
import { useSize, type Size } from '../size'
import { chartKey } from '../timeseries/keys'
import {
  centreOf,
  isInside,
  panBy,
  IDENTITY_TRANSFORM,
  hitTargetAt,
  zoomAt,
  type ViewTransform,
  type Point,
  type HitTarget,
} from './viewtransform'
import './figure.css'

export type Scene = { drawing: ComponentChildren; hitTargets: HitTarget[] }
export type PanelIdentity = { title: string; panelKey: string }
type Cursor = { row: number; pinned: boolean } | null
type InteractionState = {
  hitTargets: HitTarget[]
  size: Size
  data: TableBody
  hit: HitTarget | undefined
  pinned: boolean
  setCursor(cursor: Cursor): void
  setTransform(change: (transform: ViewTransform) => ViewTransform): void
}

function factsOf(hit: HitTarget, data: TableBody): TipRow[] {
  return (data.rows[hit.row] ?? [])
    .map((cell, i) => ({ name: data.columns[i]!.name, text: cell.t ?? '' }))
    .filter(({ text }, i) => text && (i > 0 || text !== hit.title))
    .map((fact, i) => ({ ...fact, colour: i ? 'transparent' : hit.colour, dash: null, strong: false }))
}

function stepTo(hit: HitTarget, { size, data, setCursor, setTransform }: InteractionState) {
  if (!isInside(hit, size)) setTransform((transform) => panBy(transform, size.width / 2 - hit.x, size.height / 2 - hit.y))
  setCursor({ row: hit.row, pinned: false })
  announce([hit.title, ...factsOf(hit, data).map(({ name, text }) => `${name} ${text}`)].join(', '))
}

const shifts: Record<string, [number, number]> = { ArrowLeft: [60, 0], ArrowRight: [-60, 0], ArrowUp: [0, 60], ArrowDown: [0, -60] }

/** Uses the same keys as charts. With Shift, the arrow keys pan. */
function onKey(event: KeyboardEvent, stage: InteractionState) {
  const { hitTargets, hit } = stage
  const place = { index: hit ? hitTargets.indexOf(hit) : -1, series: hit?.group ?? -1 }
  const firstOf = (group: number) => hitTargets.find((one) => one.group === group)
  const key = chartKey(event.key, place, hitTargets.length, (hitTargets.at(-1)?.group ?? 0) + 1, (group) => Boolean(firstOf(group)))
  if (!key || event.ctrlKey || event.metaKey || event.altKey || (key.kind === 'leave' && !hit)) return
  event.preventDefault()
  event.stopPropagation()
  const shift = event.shiftKey && shifts[event.key]
  if (shift) stage.setTransform((transform) => panBy(transform, ...shift))
  else if (key.kind === 'zoom') stage.setTransform((transform) => zoomAt(transform, 2 ** key.direction, hit ?? centreOf(stage.size)))
  else if (key.kind === 'move') {
    const next = key.place.series === place.series ? hitTargets[key.place.index] : firstOf(key.place.series)
    if (next) stepTo(next, stage)
  } else stage.setCursor(key.kind === 'pin' && hit ? { row: hit.row, pinned: !stage.pinned } : null)
}

function pointOf(event: MouseEvent): Point {
  const box = (event.currentTarget as HTMLElement).getBoundingClientRect()
  return { x: event.clientX - box.left, y: event.clientY - box.top }
}

function usePointer(stage: InteractionState) {
  const drag = useRef({ x: 0, y: 0, began: false })
  const point = (event: MouseEvent, pinned: boolean) => {
    const hit = hitTargetAt(stage.hitTargets, pointOf(event))
    if (hit !== stage.hit || pinned !== stage.pinned) stage.setCursor(hit ? { row: hit.row, pinned } : null)
  }
  const leave = () => {
    if (!stage.pinned) stage.setCursor(null)
  }
  return {
    onPointerDown(event: PointerEvent) {
      drag.current = { ...pointOf(event), began: false }
      ;(event.currentTarget as HTMLElement).setPointerCapture(event.pointerId)
    },
    onPointerMove(event: PointerEvent) {
      const [from, to] = [drag.current, pointOf(event)]
      if (
        (event.currentTarget as HTMLElement).hasPointerCapture(event.pointerId) &&
        (from.began || Math.hypot(to.x - from.x, to.y - from.y) > 4)
      ) {
        drag.current = { ...to, began: true }
        stage.setTransform((transform) => panBy(transform, to.x - from.x, to.y - from.y))
      } else if (!stage.pinned) point(event, false)
    },
    onClick(event: MouseEvent) {
      if (!drag.current.began) point(event, !stage.pinned)
    },
    onWheel(event: WheelEvent) {
      if (!event.ctrlKey && !event.metaKey) return // let the page scroll
      event.preventDefault()
      const around = pointOf(event)
      stage.setTransform((transform) => zoomAt(transform, event.deltaY < 0 ? 1.25 : 0.8, around))
    },
    onPointerLeave: leave,
    onBlur: leave,
  }
}

function useTip({ hit, pinned, data }: InteractionState, room: { current: HTMLElement | null }, key: string) {
  const environment = usePanels()
  useEffect(() => {
    if (!hit || hit.quiet || !room.current) return undefined
    const box = room.current.getBoundingClientRect()
    const links = new Map((pinned ? (data.rows[hit.row] ?? []) : []).flatMap((cell) => cell.l ?? []).map((link) => [link.url, link]))
    setTip(environment, key, {
      key,
      title: hit.title,
      rows: factsOf(hit, data),
      total: 0,
      x: box.left + hit.x + hit.width / 2,
      y: box.top + hit.y,
      pinned,
      links: [...links.values()],
      notes: [],
    })
    return () => setTip(environment, key, null)
  }, [hit, pinned])
}

function ColourKey({ items, title }: { items: LegendItem[]; title: string }): JSX.Element {
  const palette = usePanels().palette.value
  const distinct = new Map(items.map((item) => [item.name + item.colour, item]))
  return (
    <ul class="legend-list figure-key" aria-label={t('figure.colours', title)}>
      {[...distinct].map(([key, item]) => (
        <li key={key}>
          <Swatch colour={palette.line(item.colour)} dash={null} />
          {item.name}
        </li>
      ))}
    </ul>
  )
}

type FigureProps = PanelIdentity & {
  data: TableBody
  scene(size: Size, transform: ViewTransform): Scene
  colours?: LegendItem[]
  showZoom?: boolean
}

/** `scene` is called again whenever its identity changes. */
export function Figure({ title, panelKey, data, scene, colours = [], showZoom = true }: FigureProps): JSX.Element {
  const room = useRef<HTMLDivElement>(null)
  const size = useSize(room) ?? { width: 0, height: 0 }
  const [transform, setTransform] = useState(IDENTITY_TRANSFORM)
  const [cursor, setCursor] = useState<Cursor>(null)
  const { drawing, hitTargets } = useMemo(
    (): Scene => (size.width && size.height ? scene(size, transform) : { drawing: null, hitTargets: [] }),
    [scene, size, transform],
  )
  const hit = cursor ? hitTargets.find(({ row }) => row === cursor.row) : undefined
  const stage = { hitTargets, size, data, hit, pinned: Boolean(hit && cursor?.pinned), setCursor, setTransform }
  const pointer = usePointer(stage)
  const summaryId = useId()
  useTip(stage, room, panelKey)
  return (
    <div class="ts">
      <div class="figure-room" ref={room}>
        <div
          class="figure-stage"
          tabIndex={0}
          role="application"
          aria-roledescription={t('chart.role')}
          aria-label={title}
          aria-describedby={summaryId}
          onKeyDown={(event) => onKey(event, stage)}
          {...pointer}
        >
          {drawing}
          {hit && (
            <span
              class="figure-cursor"
              style={{ left: `${hit.x}px`, top: `${hit.y}px`, width: `${hit.width + 10}px`, height: `${hit.height + 10}px` }}
            />
          )}
        </div>
        {(showZoom || transform !== IDENTITY_TRANSFORM) && (
          <div class="figure-zoom">
            <Button small icon={plus} name={t('figure.zoomIn', title)} onClick={() => setTransform(zoomAt(transform, 2, centreOf(size)))} />
            <Button
              small
              icon={zoomOut}
              name={t('figure.zoomOut', title)}
              onClick={() => setTransform(zoomAt(transform, 0.5, centreOf(size)))}
            />
            <Button small icon={reset} name={t('figure.reset', title)} onClick={() => setTransform(IDENTITY_TRANSFORM)} />
          </div>
        )}
      </div>
      <p id={summaryId} hidden>
        {t('figure.summary', hitTargets.length)}
      </p>
      {colours.length > 0 && <ColourKey items={colours} title={title} />}
    </div>
  )
}
