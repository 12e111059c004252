// Converts data frames to the panel formats for time series and tables.
import type { Frame, Field } from '../api/queries'
import type { Series, TableBody, TimeSeriesBody } from '../api/panelview'

const UNIT = { id: 'short', kernel: 'short' }
const SERIES_COLOURS = 14
const MAX_SERIES = 200

/** The name of a series: the name from the data source, or else its labels in query notation, or else the field name. */
export function seriesName(frame: Frame, field: Field): string {
  const displayName = field.config?.displayName ?? field.config?.displayNameFromDS
  if (displayName) return displayName
  const { __name__: metric = '', ...labels } = field.labels ?? {}
  const pairs = Object.entries(labels)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(', ')
  return pairs ? `${metric}{${pairs}}` : metric || frame.schema.name || field.name
}

type Line = { name: string; times: number[]; values: (number | null)[] }

const finite = (value: unknown): number | null => (typeof value === 'number' && Number.isFinite(value) ? value : null)

/** A long number comes as a string. */
const drawn = (value: unknown): number | null => finite(typeof value === 'string' ? Number(value) : value)

/** Pairs every numeric field with the time field of its frame. */
export function linesOf(frames: Frame[]): Line[] {
  return frames.flatMap((frame) => {
    const { fields } = frame.schema
    const time = fields.findIndex((field) => field.type === 'time')
    const times = time < 0 ? [] : (frame.data.values[time] ?? []).map(Number)
    return fields.flatMap((field, index) =>
      time >= 0 && field.type === 'number'
        ? [{ name: seriesName(frame, field), times, values: (frame.data.values[index] ?? []).map(drawn) }]
        : [],
    )
  })
}

function oneSeries(line: Line, index: number, at: Map<number, number>): Series {
  const values = Array.from<number | null>({ length: at.size }).fill(null)
  line.times.forEach((time, place) => {
    values[at.get(time) ?? 0] = line.values[place] ?? null
  })
  return {
    name: line.name,
    colour: `series-${(index % SERIES_COLOURS) + 1}`,
    axis: 'y',
    unit: UNIT,
    values,
    draw: 'line',
    width: 1.5,
    fill: 0,
    interpolation: 'linear',
    points: 'auto',
    legend: [],
  }
}

/** Aligns all series on one time axis. */
export function graphOfLines(all: Line[], range: { from: number; to: number }): TimeSeriesBody | undefined {
  const lines = all.slice(0, MAX_SERIES)
  if (lines.every((line) => line.values.every((value) => value === null))) return undefined
  const times = [...new Set(lines.flatMap((line) => line.times))].toSorted((a, b) => a - b)
  const at = new Map(times.map((time, index) => [time, index]))
  return {
    x: { t: times },
    range,
    series: lines.map((line, index) => oneSeries(line, index, at)),
    axes: [{ id: 'y', side: 'left', unit: UNIT, scale: { kind: 'linear', base: 10 }, grid: true }],
    legend: { shown: true, placement: 'bottom', mode: 'list', columns: [] },
    tooltip: { mode: 'multi', sort: 'desc' },
  }
}

export const graphOf = (frames: Frame[], range: { from: number; to: number }): TimeSeriesBody | undefined =>
  graphOfLines(linesOf(frames), range)

/** The name that transformations and overrides use for the field. */
export const fieldName = (field: Field): string => field.config?.displayName ?? field.name

const columnType = (field: Field): 'time' | 'number' | 'string' =>
  field.type === 'time' || field.type === 'number' ? field.type : 'string'

/** Converts a frame to a table without transforming it. */
export function tableOf(frame: Frame, timeText: (time: number) => string): TableBody {
  const { fields } = frame.schema
  const count = frame.data.values[0]?.length ?? 0
  const text = (field: Field, value: unknown): string =>
    value === null || value === undefined
      ? ''
      : field.type === 'time'
        ? timeText(Number(value))
        : typeof value === 'object'
          ? JSON.stringify(value)
          : String(value)
  return {
    columns: fields.map((field) => ({
      name: fieldName(field),
      type: columnType(field),
      align: field.type === 'number' ? 'right' : 'left',
      cell: 'auto',
      sortable: true,
      filterable: false,
    })),
    rows: Array.from({ length: count }, (_, row) =>
      fields.map((field, index) => ({
        t: text(field, frame.data.values[index]?.[row]),
        v: finite(frame.data.values[index]?.[row]) ?? text(field, frame.data.values[index]?.[row]),
      })),
    ),
    total: count,
    showHeader: true,
  }
}
