import type { ComponentChildren, JSX } from 'preact'
import type { Cell, TableColumn as Column, TextNode } from '../../api/panelview'
import { dateTimeText } from '../../dashboards/time/zone'
import { t } from '../../ui/i18n'
import { later } from '../../ui/later'
import { usePanels } from '../environment'
import { isSafe, Linked, LinkList } from '../linked'
import { withAlpha, type Palette } from '../palette'
import { Spark } from '../spark'
import { columnClass } from './tablehead'
import { cellText } from './tablerows'

const useCellSpark = later(() => import('./cellspark'))
const useMarkup = later(async () => {
  const { textElements } = await import('../text')
  return { default: ({ nodes }: { nodes: TextNode[] }) => <div class="md">{textElements(nodes)}</div> }
})

function MarkupCell({ nodes }: { nodes: TextNode[] }): JSX.Element | null {
  const Markup = useMarkup(true)
  return Markup && <Markup nodes={nodes} />
}

function SparkCell({
  cell: { s: values = [], t: text },
  column: { sparkStyle },
  colour,
}: {
  cell: Cell
  column: Column
  colour: string
}): JSX.Element {
  const Styled = useCellSpark(sparkStyle)
  return (
    <span class="cell-spark">
      {Styled && sparkStyle ? (
        <Styled values={values} style={sparkStyle} colour={colour} />
      ) : (
        <Spark x={[...values.keys()]} values={values} colour={colour} />
      )}
      {text}
    </span>
  )
}

function Gauge({ cell, column, palette }: { cell: Cell; column: Column; palette: Palette }): JSX.Element {
  const colour = palette.fill(cell.c ?? cell.b ?? 'series-1')
  const ground = column.cell === 'gauge-gradient' ? `linear-gradient(90deg, ${withAlpha(colour, 0.45)}, ${colour})` : colour
  return (
    <span class="cell-gauge">
      <span class={`bar${column.cell === 'gauge-lcd' ? ' cut' : ''}`}>
        <span style={{ width: `${Math.min(1, Math.max(0, cell.g ?? 0)) * 100}%`, background: ground }} />
      </span>
      <span
        class={column.gaugeValue === 'hidden' ? 'visually-hidden' : undefined}
        style={cell.c && !column.gaugeValue ? { color: palette.text(cell.c) } : {}}
      >
        {cell.t ?? ''}
      </span>
    </span>
  )
}

function content(cell: Cell, column: Column, palette: Palette, zone: string): JSX.Element | string {
  const text = cellText(cell)
  if (column.type === 'time' && !cell.t && typeof cell.v === 'number' && new Date(cell.v).toJSON())
    return dateTimeText(cell.v, zone, cell.v % 1000 ? 'ms' : 'second')
  const pill = ({ text: word, colour }: { text: string; colour: string }) => (
    <span class="cell-pill" style={{ background: palette.fill(colour), color: palette.on(colour) }}>
      {word}
    </span>
  )
  if (cell.p) return <>{cell.p.map(pill)}</>
  if (cell.m) return <MarkupCell nodes={cell.m} />
  if (cell.s) return <SparkCell cell={cell} column={column} colour={palette.line(cell.c ?? 'series-1')} />
  if (cell.g !== undefined) return <Gauge cell={cell} column={column} palette={palette} />
  if (column.cell === 'image' && isSafe(text) && text)
    return <img class="cell-image" src={text} alt={column.imageAlt ?? column.name} title={column.imageTitle} loading="lazy" />
  if (column.cell === 'json') return <code>{text}</code>
  return text
}

/** What the cell's text leaves out: a time's milliseconds, a number's further digits, or the end of a long text. */
function tipOf({ t: text = '', v: value }: Cell, { type }: Column, zone: string): string | undefined {
  if (typeof value === 'number' && Math.abs(value) <= Number.MAX_SAFE_INTEGER) {
    if (type === 'time' && value % 1000 && new Date(value).toJSON()) return dateTimeText(value, zone, 'ms')
    if (type === 'number' && text && text !== String(value)) return String(value)
  }
  return text.length > 40 ? text : undefined
}

type CellProps = { cell: Cell | undefined; column: Column; onOpen?: () => void; children?: ComponentChildren }

export function TableCell({ cell, column, onOpen, children }: CellProps): JSX.Element {
  const panels = usePanels()
  const palette = panels.palette.value
  const align = columnClass(column, column.wrap)
  if (!cell) return <td class={align} />
  if (cell.n !== undefined)
    return (
      <td class={align}>
        <button type="button" class="th-sort" onClick={onOpen}>
          {t('table.nested', Number(cell.v))} <span aria-hidden="true">▸</span>
        </button>
      </td>
    )
  const style =
    cell.b && !cell.p
      ? { background: palette.fill(cell.b), color: palette.on(cell.b) }
      : cell.c && cell.g === undefined
        ? { color: palette.text(cell.c) }
        : {}
  const shown =
    column.showsLinks && cell.l ? (
      <LinkList links={cell.l} />
    ) : (
      <Linked links={cell.l}>{content(cell, column, palette, panels.zone.peek())}</Linked>
    )
  return (
    <td
      class={`${align}${cell.b && !cell.p ? ' filled' : ''}${cell.tip ? ' has-tip' : ''}`}
      style={style}
      title={cell.tip ?? tipOf(cell, column, panels.zone.peek())}
    >
      {column.wrap ? <div class="cell-lines">{shown}</div> : shown}
      {children}
    </td>
  )
}
