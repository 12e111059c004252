import type { JSX } from 'preact'
import { useId, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Trace, TraceSpan } from '../../api/panelview'
import { Glyph } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { usePanels } from '../environment'
import { textWidth } from '../font'
import { useSize } from '../size'
import { DEFECTS } from './details'
import { Divider } from './divider'
import { handleTreeKey, type SpanSelection } from './selection'
import { hasChildren, millisText, type SpanRow } from './spans'
import openIcon from 'icon:chevron-down'
import closedIcon from 'icon:chevron-right'

const ROW_HEIGHT = 26
const EXTRA_ROWS = 12
const MAX_INDENT = 14
/** In px, with the durations. */
const MIN_TIMELINE = 320
/** In px. On a narrow screen, the timeline gives way to the names. */
const MIN_NAMES = 220
const MEASURED_SPANS = 2000
/** In px: the arrow, the service's stripe, a glyph and the gaps. */
const NAME_EXTRAS = 72

const indentOf = ({ depth }: TraceSpan): number => Math.min(depth, MAX_INDENT) * 12

/** The width in px that shows every name whole, in the font of `element`. */
function namesWidth({ spans, services }: Trace, element: Element): number {
  const { fontSize, fontFamily } = getComputedStyle(element)
  const font = `${fontSize} ${fontFamily}`
  const ofService = services.map(({ name }) => textWidth(name, `bold ${font}`))
  const widths = spans.slice(0, MEASURED_SPANS).map((span) => indentOf(span) + (ofService[span.service] ?? 0) + textWidth(span.name, font))
  return Math.max(...widths) + NAME_EXTRAS
}

type TreeProps = { trace: Trace; selection: SpanSelection; matches: ReadonlySet<number>; showsPath: boolean }

function Timeline({ row: { span }, total, showsPath }: { row: SpanRow; total: number; showsPath: boolean }): JSX.Element {
  const at = (start: number, end: number): { left: string; width: string } => ({
    left: `${(start / total) * 100}%`,
    width: `${((end - start) / total) * 100}%`,
  })
  // A span with thousands of children has as many parts, so they are one shape.
  const path = useMemo(
    () => span.critical?.map((time, index) => (index % 2 ? `H${(time / total) * 1000}` : `M${(time / total) * 1000} 1`)).join(''),
    [span, total],
  )
  return (
    <span class="span-time">
      <span class="span-bar" style={at(span.start, span.start + span.duration)} />
      {showsPath && path && (
        <svg class="span-path" viewBox="0 0 1000 2" preserveAspectRatio="none" aria-hidden="true">
          <path d={path} />
        </svg>
      )}
    </span>
  )
}

function Row({
  row,
  id,
  position,
  trace,
  selection,
  matches,
  showsPath,
}: TreeProps & { row: SpanRow; id: string; position: number }): JSX.Element {
  const { index, span, hidesError } = row
  const service = trace.services[span.service]
  const colour = usePanels().palette.value.line(service?.colour ?? 'text')
  const isOpen = hasChildren(trace.spans, index) ? !selection.collapsed.has(index) : undefined
  const problem = span.isError ? t('alerting.error') : hidesError ? t('trace.hiddenError') : undefined
  const notes = [problem, span.defect && t(DEFECTS[span.defect])].filter(Boolean).join(', ')
  return (
    <div
      id={id}
      role="treeitem"
      class={`span-row${matches.has(index) ? ' match' : ''}`}
      style={{ top: `${position * ROW_HEIGHT}px`, height: `${ROW_HEIGHT}px`, '--service': colour }}
      data-index={index}
      aria-level={span.depth + 1}
      aria-expanded={isOpen}
      aria-selected={index === selection.selected}
      title={`${service?.name}: ${span.name}\n${notes}`.trim()}
    >
      <span class="span-name" style={{ paddingLeft: `${indentOf(span)}px` }}>
        {isOpen === undefined ? (
          <span />
        ) : (
          <span class="span-toggle">
            <Icon of={isOpen ? openIcon : closedIcon} />
          </span>
        )}
        {span.depth > MAX_INDENT && <span class="soft">{span.depth}</span>}
        <b>{service?.name}</b>
        {problem && <Glyph state="down" />}
        {span.defect && <Glyph state="warning" />}
        <span>{span.name}</span>
      </span>
      <span class="span-duration">{millisText(span.duration)}</span>
      {notes && <span class="visually-hidden">{notes}</span>}
      <Timeline row={row} total={trace.duration || 1} showsPath={showsPath} />
    </div>
  )
}

const TimeAxis = ({ duration }: { duration: number }): JSX.Element => (
  <div class="span-axis" aria-hidden="true">
    <span class="clip">{t('trace.serviceAndSpan')}</span>
    <span class="span-duration">{t('trace.duration')}</span>
    <span>
      {[0, 0.5, 1].map((share) => (
        <span key={share}>{millisText(share * duration)}</span>
      ))}
    </span>
  </div>
)

/** Only the rows in view are in the page. */
export function SpanTree(props: TreeProps): JSX.Element {
  const { trace, selection } = props
  const { rows, selected } = selection
  const [id, box] = [useId(), useRef<HTMLDivElement>(null)]
  const [top, setTop] = useState(0)
  const { width, height } = useSize(box) ?? { width: 1000, height: 600 }
  const [dragged, setDragged] = useState<number>()
  const needed = useMemo(() => (box.current ? namesWidth(trace, box.current) : 0), [trace, box.current])
  const percent = dragged ?? Math.max(25, Math.min(60, (Math.min(needed, Math.max(MIN_NAMES, width - MIN_TIMELINE)) / width) * 100))
  const pageSize = Math.ceil(height / ROW_HEIGHT)
  useLayoutEffect(() => {
    const y = rows.findIndex(({ index }) => index === selected) * ROW_HEIGHT
    if (box.current && y >= 0) box.current.scrollTop = Math.min(y, Math.max(box.current.scrollTop, y + ROW_HEIGHT - height))
  }, [selected, height])
  const first = Math.max(0, Math.min(Math.floor(top / ROW_HEIGHT), rows.length - pageSize) - EXTRA_ROWS)
  const shown = rows.slice(first, first + pageSize + 2 * EXTRA_ROWS)
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.altKey || event.ctrlKey || event.metaKey || !handleTreeKey(event.key, trace, selection, pageSize - 1)) return
    event.preventDefault()
    event.stopPropagation()
  }
  const onClick = ({ target }: MouseEvent): void => {
    const index = (target as Element).closest<HTMLElement>('.span-row')?.dataset['index']
    if (index) selection[(target as Element).closest('.span-toggle') ? 'toggle' : 'select'](Number(index))
  }
  return (
    <div class="span-list" style={{ '--names': `${percent}cqw`, '--rows': `${(rows.length + 1) * ROW_HEIGHT}px` }}>
      <TimeAxis duration={trace.duration} />
      <Divider percent={percent} onPercent={setDragged} />
      <div
        ref={box}
        class="span-tree"
        role="tree"
        tabIndex={0}
        aria-label={t('trace.spans')}
        aria-activedescendant={shown.some(({ index }) => index === selected) ? `${id}-${selected}` : undefined}
        onKeyDown={onKeyDown}
        onClick={onClick}
        onScroll={(event) => setTop(event.currentTarget.scrollTop)}
      >
        <div role="none" style={{ height: `${rows.length * ROW_HEIGHT}px` }}>
          {shown.map((row, at) => (
            <Row key={row.index} {...props} row={row} id={`${id}-${row.index}`} position={first + at} />
          ))}
        </div>
      </div>
    </div>
  )
}
