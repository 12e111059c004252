// The arc or circle of one gauge. Places run from 0 to 1 along it.
import type { JSX } from 'preact'
import type { StatItem, StatsBody } from '../api/panelview'
import { usePanels } from './environment'
import { Spark } from './spark'
import { wholeText } from './stat'

const [CENTRE, BAR_EDGE, STEP_RADIUS] = [100, 82.5, 88]
const STEP_GAP = 0.006

/** In the units of the drawing. `top` is the height above the centre, and `inner` the radius inside the bar. */
export function dialSize({ gauge, showThresholdLabels }: StatsBody): { width: number; height: number; top: number; inner: number } {
  const top = showThresholdLabels ? 106 : 94
  return {
    width: showThresholdLabels ? 250 : 192,
    height: top + (gauge?.circle ? top : 56),
    top,
    inner: BAR_EDGE - 34 * (gauge?.barWidth ?? 0.5),
  }
}

function pointAt(place: number, radius: number, isCircle?: boolean): [x: number, y: number] {
  const angle = ((isCircle ? 359.9 * place - 90 : 240 * place - 210) * Math.PI) / 180
  return [CENTRE + radius * Math.cos(angle), CENTRE + radius * Math.sin(angle)]
}

export function arcPath(from: number, to: number, radius: number, isCircle?: boolean): string {
  const [start, end] = [from, to].map((place) => pointAt(place, radius, isCircle).join(' '))
  return `M${start}A${radius} ${radius} 0 ${to - from > (isCircle ? 0.5 : 0.75) ? 1 : 0} 1 ${end}`
}

type Props = { body: StatsBody; item: StatItem }

function Steps({ body, item: { steps = [] } }: Props): JSX.Element {
  const palette = usePanels().palette.value
  const drawn = steps.map(({ at, colour, text }, i) => {
    const [from, to] = [i ? at + STEP_GAP : at, (steps[i + 1]?.at ?? 1 + STEP_GAP) - STEP_GAP]
    const [x, y] = pointAt(at, STEP_RADIUS + 9, body.gauge?.circle)
    const anchor = Math.abs(x - CENTRE) < 25 ? 'middle' : x < CENTRE ? 'end' : 'start'
    return (
      <g key={i}>
        {body.showThresholdMarkers && to > from && (
          <path d={arcPath(from, to, STEP_RADIUS, body.gauge?.circle)} stroke={palette.fill(colour)} stroke-width="4" />
        )}
        {text && (
          <text x={x} y={y + 3} text-anchor={anchor} font-size="10" fill={palette.token('text-2')}>
            {text}
          </text>
        )}
      </g>
    )
  })
  return <>{drawn}</>
}

export function Dial({ body, item }: Props): JSX.Element {
  const palette = usePanels().palette.value
  const { circle, rounded, marker, barGlow, centreGlow } = body.gauge ?? {}
  const { width, height, top, inner } = dialSize(body)
  const [thickness, middle, colour] = [BAR_EDGE - inner, (BAR_EDGE + inner) / 2, palette.fill(item.colour)]
  const arcs = item.arcs ?? []
  const paths = (isBar: boolean): JSX.Element[] =>
    arcs
      .filter((arc) => Boolean(arc.colour) === isBar)
      .map((arc, i) => (
        <path
          key={i}
          d={arcPath(arc.from, arc.to, middle, circle)}
          stroke={arc.colour ? palette.fill(arc.colour) : palette.token('sunken')}
        />
      ))
  const [cx, cy] = pointAt(item.ratio ?? 0, middle, circle)
  return (
    <svg
      class="gauge-arc"
      viewBox={`${CENTRE - width / 2} ${CENTRE - top} ${width} ${height}`}
      fill="none"
      role="img"
      aria-label={`${item.name} ${wholeText(item)}`.trim()}
    >
      {centreGlow && <circle cx={CENTRE} cy={CENTRE} r={inner * 0.6} fill={colour} opacity="0.2" style={{ filter: 'blur(10px)' }} />}
      <Steps body={body} item={item} />
      <g stroke-width={thickness} stroke-linecap={rounded ? 'round' : 'butt'}>
        {paths(false)}
        <g style={barGlow ? { filter: `drop-shadow(0 0 3px ${colour})` } : {}}>{paths(true)}</g>
      </g>
      {marker === 'point' && item.number !== null && (
        <circle cx={cx} cy={cy} r={thickness / 5} fill={palette.on(item.colour)} opacity="0.5" />
      )}
      {marker === 'glow' && item.number !== null && (
        <circle cx={cx} cy={cy} r={thickness / 3} fill={colour} style={{ filter: 'brightness(3) blur(3px)' }} />
      )}
      {item.spark && (
        <svg x={CENTRE - inner * 0.6} y={CENTRE + inner * 0.4} width={inner * 1.2} height={inner * 0.3}>
          <Spark {...item.spark} colour={palette.line(item.colour)} />
        </svg>
      )}
    </svg>
  )
}
