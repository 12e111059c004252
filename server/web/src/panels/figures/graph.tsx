import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import type { GraphBody, GraphEdge, GraphNode } from '../../api/panelview'
import { usePanels } from '../environment'
import { withAlpha, type Palette } from '../palette'
import type { Size } from '../size'
import { Figure, type PanelIdentity, type Scene } from './figure'
import { composeTransforms, fitPoints, applyTransform, type ViewTransform, type Point } from './viewtransform'
import { Arrowhead, Shapes } from './shapes'

const truncate = (text: string, letters: number) => (text.length > letters ? `${text.slice(0, Math.max(0, letters - 1))}…` : text)
const labelledEdges = 40

/** A quadratic curve. */
type EdgeCurve = { from: Point; bend: Point; to: Point; middle: Point }

function borderPoint(node: GraphNode, towards: Point): Point {
  const angle = Math.atan2(towards.y - node.y, towards.x - node.x)
  return { x: node.x + Math.cos(angle) * (node.radius + 4), y: node.y + Math.sin(angle) * (node.radius + 4) }
}

/** Backward and long edges are curved, so that they cover neither the reverse edge nor the nodes in between. */
function edgeCurve(source: GraphNode, target: GraphNode): EdgeCurve {
  const [x, y] = [target.x - source.x, target.y - source.y]
  const bow = x <= 0 || x > 8 * source.radius ? 0.3 : 0
  const loop = source === target ? source.radius : 0
  const bend = { x: source.x + x / 2 + y * bow, y: source.y + y / 2 - x * bow - 2.4 * loop }
  const [from, to] = [borderPoint(source, { ...bend, x: bend.x - loop }), borderPoint(target, { ...bend, x: bend.x + loop })]
  return { from, bend, to, middle: { x: (from.x + 2 * bend.x + to.x) / 4, y: (from.y + 2 * bend.y + to.y) / 4 } }
}

function Edge({
  edge,
  course: { from, bend, to, middle },
  colour,
  labelled,
}: {
  edge: GraphEdge
  course: EdgeCurve
  colour: string
  labelled: boolean
}): JSX.Element {
  return (
    <>
      <path
        d={`M${from.x} ${from.y}Q${bend.x} ${bend.y} ${to.x} ${to.y}`}
        fill="none"
        stroke={colour}
        stroke-width={edge.width}
        stroke-dasharray={edge.dashed ? '6 4' : 'none'}
      />
      <Arrowhead from={bend} to={to} width={edge.width} colour={colour} />
      {labelled && (
        <text class="graph-words second" {...middle}>
          {truncate(edge.text ?? '', 16)}
        </text>
      )}
    </>
  )
}

function Node({ node, palette }: { node: GraphNode; palette: Palette }): JSX.Element {
  const { radius, arcs = [], stats = [] } = node
  const colour = palette.line(node.colour)
  const startOf = (arc: number) => arcs.slice(0, arc).reduce((sum, { ratio }) => sum + ratio, 0)
  return (
    <g transform={`translate(${node.x} ${node.y})`}>
      <circle
        r={radius}
        fill={node.highlighted ? withAlpha(colour, 0.3) : palette.token('surface')}
        stroke={arcs.length ? palette.token('border') : colour}
        stroke-width="2"
      />
      {arcs.map((arc, i) => (
        <circle
          key={i}
          r={radius}
          fill="none"
          stroke={palette.line(arc.colour)}
          stroke-width="4"
          stroke-dasharray={`${arc.ratio * 2 * Math.PI * radius} ${7 * radius}`}
          transform={`rotate(${startOf(i) * 360 - 90})`}
        />
      ))}
      {stats.map((stat, i) => (
        <text key={i} class={`graph-words${i ? ' second' : ''}`} y={(i - (stats.length - 1) / 2) * 15}>
          {truncate(stat, Math.floor(radius / 3.5))}
        </text>
      ))}
      <text class="graph-words" y={radius + 14}>
        {truncate(node.title, 22)}
      </text>
      <text class="graph-words second" y={radius + 29}>
        {truncate(node.subtitle ?? '', 22)}
      </text>
    </g>
  )
}

function scenesOf({ nodes, edges, data }: GraphBody, palette: Palette): (size: Size, transform: ViewTransform) => Scene {
  const lines = edges.map((edge) => ({
    edge,
    course: edgeCurve(nodes[edge.source]!, nodes[edge.target]!),
    colour: edge.colour ? palette.line(edge.colour) : palette.token('text-3'),
  }))
  const shapes = (
    <g>
      {lines.map((line, i) => (
        <Edge key={i} {...line} labelled={edges.length <= labelledEdges} />
      ))}
      {nodes.map((node, i) => (
        <Node key={i} node={node} palette={palette} />
      ))}
    </g>
  )
  const parts = [
    ...nodes.map((node) => ({ at: node, width: 2 * node.radius, group: 0, colour: palette.line(node.colour) })),
    ...lines.map(({ course, colour }) => ({ at: course.middle, width: 20, group: 1, colour })),
  ]
  const corners = parts.flatMap(({ at, width }) => [
    { x: at.x - width, y: at.y - width / 2 },
    { x: at.x + width, y: at.y + width / 2 + 36 },
  ])
  return (size, own) => {
    const transform = composeTransforms(fitPoints(corners, size, 0.96, 1), own)
    return {
      drawing: <Shapes transform={transform}>{shapes}</Shapes>,
      hitTargets: parts.map(({ at, width, group, colour }, row) => ({
        ...applyTransform(transform, at),
        width: width * transform.scale,
        height: width * transform.scale,
        row,
        group,
        colour,
        title: data.rows[row]?.[0]?.t ?? '',
      })),
    }
  }
}

/** The node graph panel. The server computes the layout. */
export function GraphPanel({ body, ...named }: PanelIdentity & { body: GraphBody }): JSX.Element {
  const palette = usePanels().palette.value
  const scene = useMemo(() => scenesOf(body, palette), [body, palette])
  return <Figure {...named} data={body.data} scene={scene} colours={body.key} />
}
