// What XY charts, maps, node graphs and canvases share: tooltip, keyboard, zoom and legend around a scene.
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
import { centreOf, isInside, moved, plainLens, spotAt, zoomed, type Lens, type Point, type Spot } from './lens'
import './figure.css'

export type Scene = { drawing: ComponentChildren; spots: Spot[] }
export type Named = { title: string; panelKey: string }
type Cursor = { row: number; pinned: boolean } | null
type Stage = {
  spots: Spot[]
  size: Size
  data: TableBody
  spot: Spot | undefined
  pinned: boolean
  setCursor(cursor: Cursor): void
  setLens(change: (lens: Lens) => Lens): void
}

function factsOf(spot: Spot, data: TableBody): TipRow[] {
  return (data.rows[spot.row] ?? [])
    .map((cell, i) => ({ name: data.columns[i]!.name, text: cell.t ?? '' }))
    .filter(({ text }, i) => text && (i > 0 || text !== spot.title))
    .map((fact, i) => ({ ...fact, colour: i ? 'transparent' : spot.colour, dash: null, strong: false }))
}

function stepTo(spot: Spot, { size, data, setCursor, setLens }: Stage) {
  if (!isInside(spot, size)) setLens((lens) => moved(lens, size.width / 2 - spot.x, size.height / 2 - spot.y))
  setCursor({ row: spot.row, pinned: false })
  announce([spot.title, ...factsOf(spot, data).map(({ name, text }) => `${name} ${text}`)].join(', '))
}

const shifts: Record<string, [number, number]> = { ArrowLeft: [60, 0], ArrowRight: [-60, 0], ArrowUp: [0, 60], ArrowDown: [0, -60] }

/** The keys of a chart; with Shift the arrows move the figure. */
function onKey(event: KeyboardEvent, stage: Stage) {
  const { spots, spot } = stage
  const place = { index: spot ? spots.indexOf(spot) : -1, series: spot?.group ?? -1 }
  const firstOf = (group: number) => spots.find((one) => one.group === group)
  const key = chartKey(event.key, place, spots.length, (spots.at(-1)?.group ?? 0) + 1, (group) => Boolean(firstOf(group)))
  if (!key || event.ctrlKey || event.metaKey || event.altKey || (key.kind === 'leave' && !spot)) return
  event.preventDefault()
  event.stopPropagation()
  const shift = event.shiftKey && shifts[event.key]
  if (shift) stage.setLens((lens) => moved(lens, ...shift))
  else if (key.kind === 'zoom') stage.setLens((lens) => zoomed(lens, 2 ** key.direction, spot ?? centreOf(stage.size)))
  else if (key.kind === 'move') {
    const next = key.place.series === place.series ? spots[key.place.index] : firstOf(key.place.series)
    if (next) stepTo(next, stage)
  } else stage.setCursor(key.kind === 'pin' && spot ? { row: spot.row, pinned: !stage.pinned } : null)
}

function pointOf(event: MouseEvent): Point {
  const box = (event.currentTarget as HTMLElement).getBoundingClientRect()
  return { x: event.clientX - box.left, y: event.clientY - box.top }
}

function usePointer(stage: Stage) {
  const drag = useRef({ x: 0, y: 0, began: false })
  const point = (event: MouseEvent, pinned: boolean) => {
    const spot = spotAt(stage.spots, pointOf(event))
    if (spot !== stage.spot || pinned !== stage.pinned) stage.setCursor(spot ? { row: spot.row, pinned } : null)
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
        stage.setLens((lens) => moved(lens, to.x - from.x, to.y - from.y))
      } else if (!stage.pinned) point(event, false)
    },
    onClick(event: MouseEvent) {
      if (!drag.current.began) point(event, !stage.pinned)
    },
    onWheel(event: WheelEvent) {
      if (!event.ctrlKey && !event.metaKey) return // the page scrolls
      event.preventDefault()
      const around = pointOf(event)
      stage.setLens((lens) => zoomed(lens, event.deltaY < 0 ? 1.25 : 0.8, around))
    },
    onPointerLeave: leave,
    onBlur: leave,
  }
}

function useTip({ spot, pinned, data }: Stage, room: { current: HTMLElement | null }, key: string) {
  const environment = usePanels()
  useEffect(() => {
    if (!spot || spot.quiet || !room.current) return undefined
    const box = room.current.getBoundingClientRect()
    const links = new Map((pinned ? (data.rows[spot.row] ?? []) : []).flatMap((cell) => cell.l ?? []).map((link) => [link.url, link]))
    setTip(environment, key, {
      key,
      title: spot.title,
      rows: factsOf(spot, data),
      total: 0,
      x: box.left + spot.x + spot.width / 2,
      y: box.top + spot.y,
      pinned,
      links: [...links.values()],
      notes: [],
    })
    return () => setTip(environment, key, null)
  }, [spot, pinned])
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

type FigureProps = Named & { data: TableBody; scene(size: Size, lens: Lens): Scene; colours?: LegendItem[]; showZoom?: boolean }

/** `scene` is asked anew when it is another function. */
export function Figure({ title, panelKey, data, scene, colours = [], showZoom = true }: FigureProps): JSX.Element {
  const room = useRef<HTMLDivElement>(null)
  const size = useSize(room) ?? { width: 0, height: 0 }
  const [lens, setLens] = useState(plainLens)
  const [cursor, setCursor] = useState<Cursor>(null)
  const { drawing, spots } = useMemo(
    (): Scene => (size.width && size.height ? scene(size, lens) : { drawing: null, spots: [] }),
    [scene, size, lens],
  )
  const spot = cursor ? spots.find(({ row }) => row === cursor.row) : undefined
  const stage = { spots, size, data, spot, pinned: Boolean(spot && cursor?.pinned), setCursor, setLens }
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
          {spot && (
            <span
              class="figure-cursor"
              style={{ left: `${spot.x}px`, top: `${spot.y}px`, width: `${spot.width + 10}px`, height: `${spot.height + 10}px` }}
            />
          )}
        </div>
        {(showZoom || lens !== plainLens) && (
          <div class="figure-zoom">
            <Button small icon={plus} name={t('figure.zoomIn', title)} onClick={() => setLens(zoomed(lens, 2, centreOf(size)))} />
            <Button small icon={zoomOut} name={t('figure.zoomOut', title)} onClick={() => setLens(zoomed(lens, 0.5, centreOf(size)))} />
            <Button small icon={reset} name={t('figure.reset', title)} onClick={() => setLens(plainLens)} />
          </div>
        )}
      </div>
      <p id={summaryId} hidden>
        {t('figure.summary', spots.length)}
      </p>
      {colours.length > 0 && <ColourKey items={colours} title={title} />}
    </div>
  )
}
