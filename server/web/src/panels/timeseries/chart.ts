// One uPlot instance and what a reader does with it. Knows elements and pixels, no components.
import uPlot from 'uplot'
import { absent } from '../absent'
import { annotationsWithin, setTip, type PanelEnvironment, type Tip } from '../environment'
import type { Size } from '../size'
import { formatValue } from '../units'
import { momentText } from '../../dashboards/time/zone'
import { linksAt, nearestIndex, tooltipRows } from './nearest'
import { listenToTouch } from './touch'
import { chartOptions, dataOf, isShown, lineWidth, signature, type ChartState } from './options'

export type ChartHost = { element: HTMLElement; key: string; environment: PanelEnvironment; onDraw: (plot: uPlot, body: ChartState['body']) => void }

const annotationReachPx = 6

export class TimeSeriesChart {
  #plot: uPlot | null = null
  #signature = ''
  #size: Size = { width: 0, height: 0 }
  #state: ChartState | null = null
  #data: uPlot.AlignedData = [[]]
  #hot = -1
  #nearest = -1
  #pinned = false
  #tipTime = 0
  /** Ctrl or ⌘ was held when the pointer went down: a click or a drag annotates */
  annotates = false
  readonly #host: ChartHost

  constructor(host: ChartHost) { this.#host = host }

  /** Draws a state. Values alone are set into the chart that is there; anything else builds it anew. */
  update(state: ChartState, size: Size) {
    const next = signature(state)
    const before = this.#state
    if (this.#pinned && (next !== this.#signature || !this.#stillShowsPin(state.body.range))) this.pin(false)
    if (this.#plot && before && next === this.#signature) {
      Object.assign(before, state)
      this.#data = dataOf(before)
      before.body.series.forEach((_, i) => this.#setWidth(i, i === this.#hot))
      if (size.width !== this.#size.width || size.height !== this.#size.height) this.#plot.setSize(size)
      this.#plot.setData(this.#data)
    } else this.#build(state, size, next)
    this.#size = size
  }

  /** A refresh keeps a pinned tip while its moment is in sight; another range does not. */
  #stillShowsPin({ from, to }: ChartState['body']['range']): boolean {
    const before = this.#state!.body.range
    const slack = (to - from) / 4
    return this.#tipTime >= from && this.#tipTime <= to && Math.abs(from - before.from) < slack && Math.abs(to - before.to) < slack
  }

  #build(state: ChartState, size: Size, mark: string) {
    this.#plot?.destroy()
    this.#signature = mark
    this.#state = state
    this.#data = dataOf(state)
    this.#hot = -1
    const options = chartOptions(state, size, {
      select: (from, to) => this.#select(from, to),
      zoomOut: () => this.#host.environment.zoomOut(),
      cursor: (u) => this.#moved(u),
    })
    options.hooks?.draw?.push((u) => this.#host.onDraw(u, state.body))
    state.variant?.adapt(options, state)
    this.#plot = new uPlot(options, this.#data, this.#host.element)
    listenToTouch(this.#plot, (from, to) => this.#select(from, to))
  }

  destroy() {
    this.#plot?.destroy()
    this.#plot = null
    setTip(this.#host.environment, this.#host.key, null)
  }

  /** What was pointed at is somewhere else after a zoom. */
  #select(from: number, to: number) {
    const { environment } = this.#host
    this.#pinned = false
    this.#plot?.setCursor({ left: -10, top: -10 }, false)
    environment.hover.value = null
    environment.tips.value = []
    if (this.annotates) environment.annotate?.(this.#host.key, from, to)
    else environment.select(from, to, this.#host.key)
  }

  /** The pointer is over this chart and has moved. */
  #moved(u: uPlot) {
    const { environment, key } = this.#host
    const { left, top, idx } = u.cursor
    if (left === undefined || top === undefined || left < 0 || absent(idx)) {
      if (this.#pinned) return
      if (environment.hover.peek()?.key === key) environment.hover.value = null
      this.#heat(-1)
      setTip(environment, key, null)
      return
    }
    if (this.#pinned) return
    environment.hover.value = { at: u.posToVal(left, 'x'), key }
    const hot = this.#nearestSeries(u, idx, top)
    this.#nearest = hot
    this.#heat(hot)
    this.#showTip(idx, hot, u.rect.left + left, u.rect.top + top)
  }

  #nearestSeries(u: uPlot, index: number, top: number): number {
    let [best, distance] = [-1, this.#state?.body.tooltip.proximity ?? Infinity]
    this.#state?.body.series.forEach((series, i) => {
      const value = this.#data[i + 1]?.[index]
      if (absent(value) || !isShown(this.#state!, i)) return
      const away = Math.abs(u.valToPos(value, series.axis) - top)
      if (away < distance) [best, distance] = [i, away]
    })
    return best
  }

  #setWidth(index: number, bold: boolean) {
    const [drawn, series] = [this.#plot?.series[index + 1], this.#state?.body.series[index]]
    if (!drawn || !series || !this.#state || series.draw !== 'line' || series.width === 0) return
    const width = lineWidth(series, this.#state.body)
    drawn.width = bold ? Math.max(2.25, width + 0.75) : width
  }

  /** Makes the series under the pointer stronger, the one before as it was. */
  #heat(index: number) {
    const plot = this.#plot
    const series = this.#state?.body.series
    if (!plot || !series || index === this.#hot || series.length < 2 || series.length > 60) return
    this.#setWidth(this.#hot, false)
    this.#setWidth(index, true)
    this.#hot = index
    plot.redraw(false)
  }

  #showTip(index: number, hot: number, x: number, y: number) {
    setTip(this.#host.environment, this.#host.key, this.#tipAt(index, hot, x, y))
  }

  #tipAt(index: number, hot: number, x: number, y: number): Tip | null {
    const state = this.#state
    if (!state || !this.#plot) return null
    const { mode, proximity } = state.body.tooltip
    const isTooFar = hot < 0 && mode === 'single' && proximity !== undefined && this.#host.environment.hover.peek()?.key === this.#host.key
    const found = tooltipRows(state.body.series, isTooFar ? -1 : index, state.body.tooltip, hot, (i) => isShown(state, i))
    const at = this.#data[0]![index]!
    this.#tipTime = at
    const left = x - this.#plot.rect.left // the nearest sample can be far from the pointer
    const [from, to] = [this.#plot.posToVal(left - annotationReachPx, 'x'), this.#plot.posToVal(left + annotationReachPx, 'x')]
    const near = annotationsWithin(state.annotations, from, to)
    if (!found.rows.length && !near.length) return null
    return {
      key: this.#host.key, title: state.variant?.xText?.(at) ?? momentText(found.rows.length ? at : (from + to) / 2, state.body.range, state.zone), total: found.total, x, y, pinned: this.#pinned,
      rows: found.rows.map(({ series, value, nearest }) => ({
        name: series.name, text: formatValue(value, series.unit, { zone: state.zone, now: Date.now() }), colour: state.variant?.swatch?.(state.body.series.indexOf(series), state.off, state.palette).second ? state.palette.token('text-3') : state.palette.line(series.colour),
        dash: series.dash ?? state.dashes?.[state.body.series.indexOf(series) % state.dashes.length] ?? null, strong: nearest && found.rows.length > 1,
      })),
      links: this.#pinned ? linksAt(state.body.series[hot], index, at) : [],
      notes: [], annotations: near, maxWidth: state.body.tooltip.maxWidth,
    }
  }

  /** A click pins the tip or lets it go, or starts an annotation. */
  click(clientX: number) {
    const plot = this.#plot
    if (!this.annotates || !plot) return this.pin(!this.#pinned)
    const at = plot.posToVal(Math.min(Math.max(clientX - plot.rect.left, 0), plot.rect.width), 'x')
    return this.#select(at, at)
  }

  /** Keeps the tip where it is, with its links, or lets it go. */
  pin(pinned: boolean) {
    const { environment, key } = this.#host
    if (pinned === this.#pinned) return
    const tip = environment.tips.peek().find((one) => one.key === key)
    this.#pinned = pinned && tip !== undefined
    if (!pinned) {
      setTip(environment, key, null)
      if (environment.hover.peek()?.key === key) environment.hover.value = null
    } else if (tip) {
      const index = nearestIndex(this.#data[0] as number[], environment.hover.peek()?.at ?? 0)
      this.#showTip(index, this.#nearest, tip.x, tip.y)
    }
  }

  get pinned() { return this.#pinned }

  /** Another panel points at a moment (null: no longer). `withTip`: show what stands here at that moment too. */
  follow(at: number | null, withTip: boolean) {
    const plot = this.#plot
    if (!plot || this.#pinned) return
    if (at === null) {
      plot.setCursor({ left: -10, top: -10 }, false)
      setTip(this.#host.environment, this.#host.key, null)
      return
    }
    const left = plot.valToPos(at, 'x')
    plot.setCursor({ left, top: 0 }, false)
    const index = nearestIndex(this.#data[0] as number[], at)
    if (withTip && index >= 0) this.#showTip(index, -1, plot.rect.left + left, plot.rect.top + plot.rect.height / 3)
  }

  /** Moves the cursor to a sample, as the keyboard does. Says what stands there; null outside the data. */
  place(index: number, series: number): { name: string; at: number; value: number | null; text: string } | null {
    const plot = this.#plot
    const one = this.#state?.body.series[series]
    const at = this.#data[0]?.[index]
    if (!plot || !this.#state || !one || absent(at)) return null
    const drawn = this.#data[series + 1]?.[index]
    const left = plot.valToPos(at, 'x')
    const top = absent(drawn) ? 0 : plot.valToPos(drawn, one.axis)
    plot.setCursor({ left, top }, false)
    this.#host.environment.hover.value = { at, key: this.#host.key }
    this.#nearest = series
    this.#heat(series)
    this.#showTip(index, series, plot.rect.left + left, plot.rect.top + top)
    const value = one.values[index] ?? null
    return { name: one.name, at, value, text: formatValue(value, one.unit, { zone: this.#state.zone, now: Date.now() }) }
  }

  get length() { return this.#data[0]?.length ?? 0 }
  shown(index: number) { return this.#state ? isShown(this.#state, index) : false }
}
