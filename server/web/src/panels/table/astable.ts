// Any body as columns and rows: for the table view of a chart, for inspecting data and for CSV.
import type { Cell, PanelView, TableBody, TableColumn as Column } from '../../api/panelview'
import { dateTimeText } from '../../dashboards/time/zone'
import { xValues } from '../timeseries/stacking'
import { formatValue } from '../units'

const column = (name: string, type: Column['type']): Column => ({ name, type, align: type === 'number' ? 'right' : 'left', cell: 'auto', sortable: true, filterable: false })
const text = (value: string): Cell => ({ t: value, v: value })

function made(columns: Column[], rows: Cell[][]): TableBody {
  return { columns, rows, total: rows.length, showHeader: true }
}

function ofSeries(body: NonNullable<PanelView['timeseries']>, along: Column, x: number[], xText: (at: number) => string): TableBody {
  const rows = x.map((at, i): Cell[] => [
    { t: xText(at), v: at },
    ...body.series.map((series): Cell => { const value = series.values[i] ?? null; return { t: formatValue(value, series.unit), v: value } }),
  ])
  return made([along, ...body.series.map((series) => column(series.name, 'number'))], rows)
}

function ofHeatmap(body: NonNullable<PanelView['heatmap']>): TableBody {
  const rows = body.x.map((bucket, i): Cell[] => [
    { t: bucket.text, v: bucket.from },
    ...body.y.map((_, j): Cell => { const value = body.cells[i * body.y.length + j] ?? null; return { t: formatValue(value, body.unit), v: value } }),
  ])
  return made([column('', 'time'), ...body.y.map((bucket) => column(bucket.text, 'number'))], rows)
}

/** Table of what a view shows; null when there is nothing to tabulate. */
export function asTable(view: PanelView, zone: string): TableBody | null {
  if (view.table) return view.table
  if (view.timeseries) return ofSeries(view.timeseries, column('Time', 'time'), xValues(view.timeseries.x), (at) => dateTimeText(at, zone))
  const { trend } = view
  if (trend) return ofSeries(trend.chart, column(trend.axis.label ?? '', 'number'), trend.x.map(Number), (at) => formatValue(at, trend.axis.unit))
  if (view.stats) return made([column('Name', 'string'), column('Value', 'number')], view.stats.items.map((item) => [text(item.name), { t: `${item.prefix ?? ''}${item.text}${item.suffix ?? ''}`, v: item.number }]))
  if (view.slices) return made([column('Name', 'string'), column('Value', 'number')], view.slices.items.map((item) => [text(item.name), { t: item.text, v: item.number }]))
  if (view.bars) {
    const { categories, series } = view.bars
    return made([column('', 'string'), ...series.map((one) => column(one.name, 'number'))], categories.map((name, i) => [text(name), ...series.map((one): Cell => ({ t: one.texts[i] ?? '', v: one.values[i] ?? null }))]))
  }
  if (view.heatmap) return ofHeatmap(view.heatmap)
  if (view.spans) {
    return made([column('Name', 'string'), column('From', 'time'), column('To', 'time'), column('Value', 'string')], view.spans.rows.flatMap((row) =>
      row.spans.map((span): Cell[] => [text(row.name), { t: dateTimeText(span.from, zone), v: span.from }, { t: dateTimeText(span.to, zone), v: span.to }, text(span.text)])))
  }
  if (view.logs) return made([column('Time', 'time'), column('Level', 'string'), column('Line', 'string')], view.logs.lines.map((line) => [{ t: dateTimeText(line.time, zone, 'ms'), v: line.time }, text(line.level), text(line.text)]))
  return (view.xy ?? view.map ?? view.graph ?? view.canvas)?.data ?? null
}

const quoted = (value: string) => (/[",;\t\r\n]/.test(value) ? `"${value.replace(/"/g, '""')}"` : value)
/** An apostrophe wherever a spreadsheet would start a formula, as in shared/base/csvtext.cpp. */
export const harmless = (value: string): string => (/^-\d+(?:\.\d+)?$/.test(value) ? value : value.replace(/(^|[;\t\r\n])(?='*[ "]*[=+@-])/g, "$1'"))

/** RFC 4180, UTF-8: plain numbers where there are numbers, ISO times; or the texts, if `isFormatted`. Yields some lines at a time. */
export function* csvOf(table: TableBody, isFormatted = false): Generator<string> {
  const cell = (one: Cell | undefined, type: Column['type']): string => {
    if (!one) return ''
    if (isFormatted) return harmless(one.t ?? '')
    if (type === 'time' && typeof one.v === 'number') return new Date(one.v).toJSON() ?? String(one.v)
    return typeof one.v === 'number' ? String(one.v) : harmless(one.v ?? one.t ?? '')
  }
  const line = (fields: string[]) => `${fields.map(quoted).join(',') || '""'}\r\n` // readers skip an empty line
  yield line(table.columns.map((one) => harmless(one.name)))
  const step = Math.ceil(10_000 / table.columns.length)
  for (let from = 0; from < table.rows.length; from += step)
    yield table.rows.slice(from, from + step).map((row) => line(table.columns.map((one, i) => cell(row[i], one.type)))).join('')
}
