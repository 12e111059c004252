// What a cursor finds: the sample nearest to a time, and the rows of a tooltip.
import type { Link, Series, TimeSeriesBody } from '../../api/panelview'
import { chooseTipRows } from '../tiprows'
import { formatValue } from '../units'

/** Index of the value nearest to `at` in ascending `x`; -1 when there is none. */
export function nearestIndex(x: number[], at: number): number {
  if (!x.length) return -1
  let [low, high] = [0, x.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (x[middle]! < at) low = middle + 1
    else high = middle
  }
  return low > 0 && at - x[low - 1]! <= x[low]! - at ? low - 1 : low
}

/** Index near `index` at which the series has a value, within `reach` samples; -1 if none. */
export function nearValue(values: (number | null)[], index: number, reach: number): number {
  for (let i = 0; i <= reach; i += 1) {
    if (values[index - i] !== null && values[index - i] !== undefined) return index - i
    if (values[index + i] !== null && values[index + i] !== undefined) return index + i
  }
  return -1
}

export type TooltipRow = { series: Series; index: number; value: number; nearest: boolean }
export type Tooltip = { rows: TooltipRow[]; /** Rows there would be without the limit */ total: number }

/** Rows of a tooltip at sample `index`. `nearest` is the series under the pointer (index into `all`), -1 for none. */
export function tooltipRows(all: Series[], index: number, options: TimeSeriesBody['tooltip'], nearest: number, shown: (series: number) => boolean): Tooltip {
  if (options.mode === 'none' || index < 0) return { rows: [], total: 0 }
  const rows: TooltipRow[] = []
  all.forEach((series, i) => {
    if (!shown(i) || series.hidden?.tooltip || (options.mode === 'single' && nearest >= 0 && i !== nearest)) return
    const at = nearValue(series.values, index, typeof series.spanNulls === 'boolean' && series.spanNulls ? 3 : 0)
    if (at >= 0) rows.push({ series, index: at, value: series.values[at]!, nearest: i === nearest })
  })
  if (options.mode === 'single') return { rows: rows.slice(0, 1), total: Math.min(rows.length, 1) }
  return chooseTipRows(rows, options)
}

/** Links of a series for one of its samples: `${__value.time}` and the like stand for that one. */
export function linksAt(series: Series | undefined, index: number, at: number): Link[] {
  const value = series?.values[index] ?? null
  const forms: Record<string, string> = { time: String(at), text: series ? formatValue(value, series.unit) : '' }
  const fill = (text: string, written: (part: string) => string) => text.replace(/\$\{__value\.?(\w*)\}/g, (_, form: string) => written(forms[form || 'text'] ?? String(value ?? '')))
  return (series?.links ?? []).map((link) => ({ ...link, text: fill(link.text, String), url: fill(link.url, encodeURIComponent) }))
}
