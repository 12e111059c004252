import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { Axis, Range, TrendBody } from '../api/panelview'
import { PanelContext, usePanels, type PanelEnvironment } from './environment'
import { scaleOf, valueAxis, type Variant } from './timeseries/options'
import { TimeSeriesPanel } from './timeseries/panel'
import { formatValue } from './units'

function numericAxisVariant(axis: Axis): Variant {
  return {
    key: axis,
    xText: (at) => formatValue(at, axis.unit),
    adapt(options, state) {
      options.axes![0] = { ...valueAxis(axis, state), side: 2, size: state.fontSize + 10, space: 80 }
      options.scales!['x'] = { ...scaleOf(axis, state), ...options.scales!['x'] }
      options.padding![1] = 24
    },
  }
}

function wholeRange({ x, axis }: TrendBody): Range {
  const from = x.find((at) => axis.scale.kind !== 'log' || at! > 0) ?? 1
  return { from, to: x.at(-1)! > from ? x.at(-1)! : from + 1 }
}

/** The trend panel: series over a numeric axis. It has its own cursor and zoom, because the dashboard's are time-based. */
export function TrendPanel({ body, title, panelKey }: { body: TrendBody; title: string; panelKey: string }): JSX.Element {
  const outer = usePanels()
  const [zoomed, setZoomed] = useState<Range | null>(null)
  const chart = useMemo(() => ({ ...body.chart, x: { t: body.x.map(Number) }, range: zoomed ?? wholeRange(body) }), [body, zoomed])
  const own = useMemo(
    (): PanelEnvironment => ({
      ...outer,
      hover: signal(null),
      sharing: signal(0),
      annotations: signal([]),
      select: (from, to) => setZoomed({ from, to }),
      zoomOut: () => setZoomed(null),
    }),
    [outer],
  )
  const zoomIn = (at: number) => setZoomed({ from: (chart.range.from + at) / 2, to: (chart.range.to + at) / 2 })
  return (
    <PanelContext.Provider value={{ ...own, zoomIn }}>
      <TimeSeriesPanel body={chart} title={title} panelKey={panelKey} variant={numericAxisVariant(body.axis)} />
    </PanelContext.Provider>
  )
}
