// The legend and the tooltip of a heatmap.
import type { JSX } from 'preact'
import type { HeatmapBody } from '../api/panelview'
import { tipContent } from './shapetip'
import type { Pointed } from './timecanvas'
import { formatValue } from './units'

export function ColourScale({
  scale,
  colours,
  marked = -1,
}: {
  scale: HeatmapBody['scale']
  colours: string[]
  marked?: number
}): JSX.Element {
  const bands = colours.map((colour, i) => `${colour} 0 ${((i + 1) * 100) / colours.length}%`)
  return (
    <div class="heat-scale caption">
      <span>{scale.minText}</span>
      <i style={{ background: `linear-gradient(var(--angle), ${bands.join()})` }}>
        {marked >= 0 && <b style={{ left: `${((marked + 0.5) * 100) / colours.length}%` }} />}
      </i>
      <span>{scale.maxText}</span>
    </div>
  )
}

function bucketName({ y, axis }: HeatmapBody, row: number): string {
  const [below, own, above] = [row - 1, row, row + 1].map((at) => y[at]?.text)
  if (axis?.bound === 'upper') return below ? `${below} – ${own}` : `≤ ${own}`
  if (axis?.bound === 'lower') return above ? `${own} – ${above}` : `≥ ${own}`
  return own ?? ''
}

function ColumnHistogram({ cells, row }: { cells: (number | null)[]; row: number }): JSX.Element {
  const highest = Math.max(...cells.map(Number)) || 1
  return (
    <div class="heat-histogram">
      {cells.map((value, at) => (
        <i key={at} class={at === row ? 'hot' : undefined} style={{ height: `${(100 * Number(value)) / highest}%` }} />
      ))}
    </div>
  )
}

export function heatmapTip(
  body: HeatmapBody,
  column: number,
  row: number,
  colours: string[],
  colourOf: (value: number | null) => string,
): Omit<Pointed, 'title'> {
  const cells = body.cells.slice(column * body.y.length, (column + 1) * body.y.length)
  const shapes = cells.map((value, at) => ({
    name: bucketName(body, at),
    text: (body.valueName ? `${body.valueName}: ` : '') + formatValue(value, body.unit),
    colour: colourOf(value),
    value: value ?? 0,
    nearest: at === row,
  }))
  const figure = (
    <>
      {body.tipHistogram && <ColumnHistogram cells={cells} row={row} />}
      {body.tipScale && <ColourScale scale={body.scale} colours={colours} marked={colours.indexOf(shapes[row]!.colour)} />}
    </>
  )
  return {
    ...tipContent(
      shapes.filter(({ value, nearest }) => value || nearest),
      body.tooltip,
    ),
    figure,
  }
}
