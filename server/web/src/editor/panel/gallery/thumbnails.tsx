import type { JSX } from 'preact'

/** SVG paths in a 64 × 40 box: muted lines, areas in two colours, and a line in the first colour. */
type Paths = { grid?: string; first?: string; second?: string; line?: string }

const AXES = 'M4 3V36H61'
const dots = (radius: number, ...centres: [number, number][]): string =>
  centres
    .map(([x, y]) => `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0 ${-2 * radius} 0`)
    .join('')
const boxes = (...all: [x: number, y: number, w: number, h: number][]): string =>
  all.map(([x, y, w, h]) => `M${x} ${y}h${w}v${h}h${-w}z`).join('')
const columns = (width: number, ...all: [x: number, height: number][]): string =>
  all.map(([x, height]) => boxes([x, 35 - height, width, height])).join('')
/** Draws a cell wherever `rows` contains the character `mark`. */
const cells = (mark: string, width: number, height: number, rows: string[]): string =>
  rows
    .flatMap((row, y) =>
      [...row].map((cell, x) => (cell === mark ? boxes([5 + x * width, 5 + y * height, width - 1.5, height - 1.5]) : '')),
    )
    .join('')
const tiles = (width: number, height: number, ...rows: string[]): Paths => ({
  first: cells('a', width, height, rows),
  second: cells('b', width, height, rows),
})
const LIST = 'M16 9H56M16 20H46M16 31H52'

const THUMBNAILS: Record<string, Paths> = {
  timeseries: { grid: AXES, line: 'M8 24l8-9 8 5 9-13 8 10 9-5 9 3', second: 'M8 35v-4l10-4 10 3 11-6 10 4 10-3v10z' },
  barchart: { grid: AXES, first: columns(6, [9, 18], [27, 28], [45, 14]), second: columns(6, [16, 12], [34, 20], [52, 23]) },
  histogram: { grid: AXES, first: columns(6, [9, 5], [16, 13], [23, 25], [30, 30], [37, 20], [44, 10], [51, 4]) },
  heatmap: tiles(7, 6.3, '  a   a ', ' aba aba', 'abbbabba', 'aabaaaba', 'a aa  aa'),
  'state-timeline': {
    first: boxes([5, 6, 24, 7], [41, 6, 18, 7], [5, 17, 40, 7], [17, 28, 42, 7]),
    second: boxes([30, 6, 10, 7], [46, 17, 13, 7], [5, 28, 11, 7]),
  },
  'status-history': tiles(9.3, 10.5, 'aabaaa', 'aaaabb', 'baaaaa'),
  trend: { grid: AXES, line: 'M8 32C24 31 28 10 58 7', second: dots(2.5, [9, 32], [30, 20], [57, 7]) },
  xychart: {
    grid: AXES,
    first: dots(2.5, [12, 28], [21, 22], [30, 25], [38, 14], [52, 9]),
    second: dots(2.5, [17, 12], [44, 27], [55, 21]),
  },
  candlestick: {
    grid: 'M12 14V36M25 8V30M38 10V33M51 3V25',
    first: boxes([8, 19, 8, 12], [47, 7, 8, 14], [21, 12, 8, 11]),
    second: boxes([34, 14, 8, 13]),
  },
  stat: { line: 'M26 21V5L17 16H29M35 9c0-6 10-6 10 0 0 4-10 8-10 12H46', second: 'M5 37v-5l12-3 11 3 12-5 9 3 10-4v11z' },
  gauge: { grid: 'M13 35A22 22 0 1 1 51 35', first: 'M16 33A18.5 18.5 0 0 1 41 8l-3.5 6A11.5 11.5 0 0 0 22 29.5z', line: 'M27 27H37' },
  bargauge: {
    grid: boxes([5, 6, 54, 6], [5, 17, 54, 6], [5, 28, 54, 6]),
    first: boxes([5, 6, 34, 6], [5, 28, 20, 6]),
    second: boxes([5, 17, 47, 6]),
  },
  piechart: { first: 'M31 21V5A16 16 0 1 0 47 21z', second: 'M34 18V2A16 16 0 0 1 50 18z' },
  table: { grid: 'M5 12V35H59V12M5 20H59M5 27.5H59M23 12V35M41 12V35', first: boxes([4.5, 5, 55, 7]) },
  logs: {
    grid: 'M12 7H22M26 7H58M12 16H22M26 16H46M12 25H22M26 25H54M12 34H22M26 34H40',
    first: boxes([5, 4, 3, 15], [5, 31, 3, 6]),
    second: boxes([5, 22, 3, 6]),
  },
  geomap: {
    grid: 'M6 9l13-4 9 3-9 9 7 7-5 12-5-12 1-5zM33 10l10-5 16 4-6 12-8-2-3 13-4-2-5-12 5-3z',
    first: dots(4, [16, 11], [49, 13]),
    second: dots(3, [39, 23]),
  },
  traces: { first: 'M6 6h52v5H6zM10 14h16v5H10z', second: 'M28 22h26v5H28zM33 30h14v5H33z' },
  nodeGraph: { grid: 'M12 20L32 9 52 20 32 31zM32 9V31', first: dots(5, [12, 20], [32, 9], [52, 20]), second: dots(5, [32, 31]) },
  canvas: { grid: 'M24 12H47V20M15 19V31H38', first: boxes([6, 5, 19, 14]), second: dots(9, [47, 28]) },
  text: { grid: 'M30 9H58M30 18H58M7 27H58M7 35H42', line: 'M7 6H23M15 6V20' },
  dashlist: { grid: LIST, first: boxes([6, 6, 6, 6], [6, 17, 6, 6], [6, 28, 6, 6]) },
  alertlist: { grid: LIST, first: dots(3, [9, 20], [9, 31]), second: 'M9 4l5 9H4z' },
  annolist: { grid: LIST, first: 'M6 5h6v9l-3-3-3 3zM6 16h6v9l-3-3-3 3zM6 27h6v9l-3-3-3 3z' },
}

/** A decorative thumbnail of a visualization. Its name is always shown next to it. */
export function Thumbnail({ type }: { type: string }): JSX.Element {
  return (
    <svg class="viz-picture" viewBox="0 0 64 40" aria-hidden="true">
      {Object.entries(THUMBNAILS[type] ?? { grid: AXES }).map(([role, path]) => (
        <path key={role} class={`viz-${role}`} d={path} />
      ))}
    </svg>
  )
}
