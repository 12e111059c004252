import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import type { StatItem, StatsBody } from '../api/panelview'
import { Dial, dialSize } from './dial'
import { usePanels } from './environment'
import { gridOf } from './fit'
import { Linked } from './linked'
import { useSize, type Size } from './size'
import { Figure, fitFigures, showsName, showsValue } from './stat'

function Cell({ body, item, size }: { body: StatsBody; item: StatItem; size: Size }): JSX.Element {
  const palette = usePanels().palette.value
  const named = showsName(body)
  const dial = dialSize(body)
  const scale = Math.min(size.width / dial.width, (size.height - (named ? (body.titleSize ?? 12) * 1.5 : 0)) / dial.height)
  const fontSize = fitFigures([item], palette, { width: dial.inner * 1.8 * scale, height: 34 * scale },
    { least: 9, most: body.valueSize ?? 60 })
  return (
    <div class="gauge">
      <div class="gauge-body" style={{ height: `${dial.height * scale}px` }}>
        <Dial body={body} item={item} />
        <div class="gauge-value" style={{ top: `${dial.top * scale}px`, display: showsValue(body) ? undefined : 'none' }}>
          <Linked links={item.links}><Figure item={item} size={fontSize} colour={body.colourMode === 'none' ? palette.token('text') : palette.text(item.colour)} /></Linked>
        </div>
      </div>
      {named && <span class="gauge-name clip" style={body.titleSize ? { fontSize: `${body.titleSize}px`, lineHeight: 1.5 } : {}} title={item.name}>{item.name}</span>}
    </div>
  )
}

/** Values on an arc, with the thresholds outside it. */
export function GaugePanel({ body }: { body: StatsBody }): JSX.Element {
  const ref = useRef<HTMLDivElement>(null)
  const size = useSize(ref)
  const { columns, rows } = gridOf(body.items.length, size?.width ?? 1, size?.height ?? 1, body.orientation, 1.2)
  const width = (body.orientation === 'vertical' && body.minBarWidth) || 0
  const height = (body.orientation === 'horizontal' && body.minBarHeight) || 0
  const cell = size && { width: Math.max(width, size.width / columns), height: Math.max(height, size.height / rows) }
  const gridTemplate = `repeat(${rows}, minmax(${height}px, 1fr)) / repeat(${columns}, minmax(${width}px, 1fr))`
  return (
    <div class="stats gauges" ref={ref} style={{ gridTemplate, overflow: width || height ? 'auto' : undefined }}>
      {cell && body.items.map((item, i) => <Cell key={`${item.name} ${i}`} body={body} item={item} size={cell} />)}
    </div>
  )
}
