import type { JSX } from 'preact'
import type uPlot from 'uplot'
import type { Candles, TimeSeriesBody } from '../api/panelview'
import { absent } from './absent'
import { withAlpha } from './palette'
import { isShown, type ChartState, type Variant } from './timeseries/options'
import { clipped } from './timeseries/overlay'
import { TimeSeriesPanel } from './timeseries/panel'

const pricesOf = (candles: Candles) => [candles.open, candles.high, candles.low, candles.close]

/** `heights` are the positions of open, high, low and close, in device pixels. */
function drawCandle(context: CanvasRenderingContext2D, x: number, width: number, heights: number[], style: 'bar' | 'hollow' | 'filled') {
  const [open = 0, high = 0, low = 0, close = 0] = heights
  const [top, bottom, line, left] = [Math.min(open, close), Math.max(open, close), context.lineWidth, x - (width - context.lineWidth) / 2]
  context.fillRect(x, high, line, top - high)
  context.fillRect(x, bottom, line, low - bottom)
  if (style === 'bar') {
    context.fillRect(x, top, line, bottom - top)
    context.fillRect(left, open, width / 2, line)
    context.fillRect(x, close, width / 2, line)
  } else context[style === 'hollow' ? 'strokeRect' : 'fillRect'](left, top, width, Math.max(line, bottom - top))
}

function drawCandles(u: uPlot, context: CanvasRenderingContext2D, state: ChartState, candles: Candles) {
  const { series } = state.body
  const places = Array.from(u.data[0], (at) => u.valToPos(at, 'x', true))
  const width = Math.max(
    1,
    0.7 * places.reduce((smallest, x, i) => (i ? Math.min(smallest, x - places[i - 1]!) : smallest), 40 * devicePixelRatio),
  )
  const heightOf = (part: number, row: number) => Math.round(u.valToPos(series[part]!.values[row] ?? NaN, series[part]!.axis, true))
  const prices = pricesOf(candles)
  context.lineWidth = Math.max(1, Math.round(devicePixelRatio))
  context.setLineDash([])
  places.forEach((x, row) => {
    const [open, close, before] = [
      series[candles.open]!.values[row],
      series[candles.close]!.values[row],
      series[candles.close]!.values[row - 1],
    ]
    if (absent(open) || absent(close)) return
    const colour = state.palette.line(close >= (candles.sincePrevious ? (before ?? open) : open) ? candles.up : candles.down)
    if (candles.volume !== undefined && isShown(state, candles.volume)) {
      context.fillStyle = withAlpha(colour, 0.4)
      context.fillRect(x - width / 2, heightOf(candles.volume, row), width, u.bbox.height)
    }
    if (!prices.every((part) => isShown(state, part))) return
    context.fillStyle = context.strokeStyle = colour
    const hollow = close >= open && (candles.sincePrevious || state.dashes !== null)
    drawCandle(
      context,
      Math.round(x),
      width,
      prices.map((part) => heightOf(part, row)),
      candles.style === 'ohlcbars' ? 'bar' : hollow ? 'hollow' : 'filled',
    )
  })
}

/** The candlestick panel. While one of the four prices is hidden in the legend, the others are drawn as lines. */
export function CandlesPanel({ body, title, panelKey }: { body: TimeSeriesBody; title: string; panelKey: string }): JSX.Element {
  const candles = body.candles!
  const adapt: Variant['adapt'] = (options, state) => {
    const replaced = pricesOf(candles).every((part) => isShown(state, part)) ? pricesOf(candles) : []
    for (const part of replaced.concat(candles.volume ?? []))
      Object.assign(options.series[part + 1]!, { paths: () => null, points: { show: false } })
    options.hooks!.drawAxes!.push((u) => clipped(u, (context) => drawCandles(u, context, state, candles)))
  }
  const swatch: NonNullable<Variant['swatch']> = (part, off, palette) => {
    const isCandle = pricesOf(candles).includes(part) && pricesOf(candles).every((price) => !off.has(body.series[price]!.name))
    if (!isCandle && part !== candles.volume) return {}
    const colourOf = (name: string): string => withAlpha(palette.line(name), isCandle ? 1 : 0.4)
    return { colour: colourOf(candles.up), second: colourOf(candles.down), dash: null }
  }
  return <TimeSeriesPanel body={body} title={title} panelKey={panelKey} variant={{ key: candles, adapt, swatch }} />
}
