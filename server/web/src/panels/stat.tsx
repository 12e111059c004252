import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import type { StatItem, StatsBody } from '../api/panelview'
import { usePanels } from './environment'
import { fitText, gridOf, leastUnit, unitShare } from './fit'
import { axisFont, textWidth } from './font'
import { Linked } from './linked'
import { withAlpha, type Palette } from './palette'
import { useSize, type Size } from './size'
import { Spark } from './spark'

const figure = { least: 10, most: 56 }

/** Whether the name stands beside the value: as asked, or when more than one value is shown. */
export const showsName = (body: Pick<StatsBody, 'textMode' | 'items'>) => body.textMode === 'value_and_name' || body.textMode === 'name' || (body.textMode === 'auto' && body.items.length > 1)
export const showsValue = (body: Pick<StatsBody, 'textMode'>) => body.textMode !== 'name' && body.textMode !== 'none'

export const wholeText = (item: StatItem) => `${item.prefix ?? ''}${item.text}${item.suffix ?? ''}`

/** One font size at which every value fits, its unit smaller. */
export function fitFigures(items: Pick<StatItem, 'prefix' | 'text' | 'suffix'>[], palette: Palette, room: Size, limits: { least: number; most: number }): number {
  const widthOf = (text = '') => textWidth(text, `500 ${axisFont(palette, 100)}`) / 100
  return Math.floor(items.reduce((size, item) => Math.min(size, fitText({ value: widthOf(item.text), unit: widthOf(item.prefix) + widthOf(item.suffix) }, room.width, room.height, limits)), limits.most))
}

/** A value with its unit smaller. */
export function Figure({ item, size, colour }: { item: StatItem; size: number; colour: string }): JSX.Element {
  const unit = { fontSize: `${Math.min(size, Math.max(leastUnit, Math.round(size * unitShare)))}px` }
  return (
    <span class="figure" style={{ fontSize: `${size}px`, color: colour }}>
      {item.prefix && <small style={unit}>{item.prefix}</small>}{item.text}{item.suffix && <small style={unit}>{item.suffix}</small>}
    </span>
  )
}

function cellColours(item: StatItem, mode: StatsBody['colourMode'], palette: Palette) {
  if (mode === 'background' || mode === 'background_solid') return { ground: palette.fill(item.colour), text: palette.on(item.colour), spark: withAlpha(palette.on(item.colour), 0.6) }
  return { ground: null, text: mode === 'none' ? palette.token('text') : palette.text(item.colour), spark: palette.line(item.colour) }
}

type Layout = { withSpark: boolean; wide: boolean; fontSize: number }

/** The same for all cells of a panel, so that their values can be compared. */
function layoutOf(body: StatsBody, size: Size, palette: Palette): Layout {
  const [named, valued] = [showsName(body), showsValue(body)]
  const withSpark = body.graphMode === 'area' && size.height >= 60
  const wide = size.width > size.height * 2.5 && named && valued && !body.nameOnTop
  const room = { width: (size.width - 20) * (wide ? 0.6 : 1), height: size.height * (withSpark && body.items.some((item) => item.spark) ? 0.42 : 0.72) - (named && valued && !wide ? 20 : 0) }
  return { withSpark, wide, fontSize: fitFigures(valued ? body.items : body.items.map((item) => ({ text: item.name })), palette, room, { least: figure.least, most: body.valueSize ?? figure.most }) }
}

function Cell({ body, item, layout: { wide, fontSize, ...layout } }: { body: StatsBody; item: StatItem; layout: Layout }): JSX.Element {
  const palette = usePanels().palette.value
  const { ground, text, spark } = cellColours(item, body.colourMode, palette)
  const changeColour = ground ? text : item.changeColour && palette.text(item.changeColour)
  const changeStyle = { color: changeColour, fontSize: body.changeSize && `${body.changeSize}px` }
  const withSpark = layout.withSpark && item.spark !== undefined
  const [named, valued] = [showsName(body), showsValue(body)]
  const nameSize = body.titleSize ?? Math.max(11, Math.min(16, fontSize * 0.45))
  const only = named && !valued
  return (
    <div class={`stat${body.justify === 'center' || (body.justify === 'auto' && body.items.length === 1 && !withSpark) ? ' centred' : ''}${wide ? ' wide' : ''}${ground ? ' filled' : ''}`} style={ground ? { background: ground } : {}}>
      <Linked links={item.links} class="stat-link">
        <div class="stat-words">
          {named && <span class="stat-name clip" style={{ fontSize: `${only ? fontSize : nameSize}px`, color: ground ?? only ? text : undefined }}>{item.name}</span>}
          {valued && <Figure item={item} size={fontSize} colour={text} />}
          {item.change && <span class="stat-change" style={changeStyle}>{item.change}</span>}
        </div>
      </Linked>
      {withSpark && item.spark && <div class="stat-spark"><Spark {...item.spark} colour={spark} fill={ground ? 0.25 : 0.16} /></div>}
    </div>
  )
}

/** Big single values, one or several, with what they were before behind them. */
export function StatPanel({ body }: { body: StatsBody }): JSX.Element {
  const ref = useRef<HTMLDivElement>(null)
  const size = useSize(ref)
  const { columns, rows } = gridOf(body.items.length, size?.width ?? 1, size?.height ?? 1, body.orientation)
  const palette = usePanels().palette.value
  const layout = size && layoutOf(body, { width: size.width / columns, height: size.height / rows }, palette)
  return (
    <div class="stats" ref={ref} style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))`, gridTemplateRows: `repeat(${rows}, minmax(0, 1fr))` }}>
      {layout && body.items.map((item, i) => <Cell key={`${item.name} ${i}`} body={body} item={item} layout={layout} />)}
    </div>
  )
}
