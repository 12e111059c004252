// Nested rows and tabs of schema v2. The server sends only the cells of open sections, and each cell names its parent section.
import type { JSX } from 'preact'
import { useId, useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import type { Placed } from '../api/panelview'
import { kiosk } from '../app/kiosk'
import { t } from '../ui/i18n'
import { Variables } from './bar/variables'
import { keyOf, type PanelCell, type PanelKey } from './cell'
import { useDashboard } from './context'
import { Panel } from './panel'
import { Row } from './row'
import '../ui/tabs.css'
import './sections.css'

/** Cells by the key of their section. The empty key is the dashboard itself. */
type Tree = Map<PanelKey, PanelCell[]>

function treeOf(cells: PanelCell[]): Tree {
  const tree: Tree = new Map()
  for (const cell of cells) {
    const { row } = cell.placed.peek()
    const key = row ? keyOf(row.id, row.repeatIndex) : ''
    if (!tree.get(key)?.push(cell)) tree.set(key, [cell])
  }
  return tree
}

function Panels({ cells, section }: { cells: PanelCell[]; section: Placed | undefined }): JSX.Element {
  const auto = section?.autoGrid
  const style = auto
    ? { '--columns': auto.columns, '--least': `${auto.minWidth}px`, '--height': `${auto.rowHeight}px` }
    : { '--top': Math.min(...cells.map((cell) => cell.placed.value.y)) }
  return (
    <div class={auto ? 'auto-grid' : 'grid'} style={style}>
      {cells.map((cell) => (
        <Panel key={cell.serial} cell={cell} />
      ))}
    </div>
  )
}

function Tabs({ tabs, tree, label }: { tabs: PanelCell[]; tree: Tree; label: string }): JSX.Element {
  const { change } = useDashboard()
  const id = useId()
  const list = useRef<HTMLDivElement>(null)
  const open = tabs.find((tab) => !tab.placed.value.collapsed)
  useLayoutEffect(() => {
    const chosen = list.current?.querySelector<HTMLElement>('[aria-selected=true]')
    if (chosen) list.current?.scrollTo({ left: chosen.offsetLeft - chosen.offsetWidth })
  }, [open])
  const choose = (index: number, replace: boolean): void => {
    const tab = tabs[index]?.placed.peek().tab
    if (tab) change({ tab }, { replace })
    list.current?.querySelectorAll('button')[index]?.focus()
  }
  const onKey = (event: KeyboardEvent, index: number): void => {
    const next = { ArrowRight: index + 1, ArrowLeft: index - 1, Home: 0, End: -1 }[event.key]
    if (next === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    choose((next + tabs.length) % tabs.length, true)
  }
  return (
    <>
      <div class="tabs" role="tablist" aria-label={label} ref={list}>
        {tabs.map((tab, index) => (
          <button
            key={tab.serial}
            type="button"
            role="tab"
            id={`${id}-${tab.key}`}
            aria-selected={tab === open}
            aria-controls={tab === open ? id : undefined}
            tabIndex={tab === open ? 0 : -1}
            onClick={() => choose(index, false)}
            onKeyDown={(event) => onKey(event, index)}
          >
            <span class="clip">{tab.placed.value.title || t('tab.untitled', index + 1)}</span>
          </button>
        ))}
      </div>
      {open && (
        <div key={open.serial} id={id} role="tabpanel" aria-labelledby={`${id}-${open.key}`} class={classOf(open.placed.value)}>
          <SectionContent section={open} tree={tree} />
          {!tree.has(open.key) && <p class="muted">{t('tab.empty')}</p>}
        </div>
      )}
    </>
  )
}

const classOf = (placed: Placed): string => (placed.fillScreen && !placed.collapsed ? 'dash-section fills' : 'dash-section')

function RowSection({ cell, tree }: { cell: PanelCell; tree: Tree }): JSX.Element {
  const placed = cell.placed.value
  return (
    <div class={classOf(placed)}>
      {placed.h > 0 && <Row cell={cell} />}
      {!placed.collapsed && <SectionContent section={cell} tree={tree} />}
    </div>
  )
}

function SectionContent({ section, tree }: { section?: PanelCell; tree: Tree }): JSX.Element {
  const placed = section?.placed.value
  const cells = tree.get(section?.key ?? '') ?? []
  const first = cells[0]?.placed.value
  return (
    <>
      {placed && kiosk.value === 'off' && <Variables section={placed.id} />}
      {first?.tab && <Tabs tabs={cells} tree={tree} label={placed?.title || t('tab.list')} />}
      {first?.type === 'row' && !first.tab && cells.map((cell) => <RowSection key={cell.serial} cell={cell} tree={tree} />)}
      {first && first.type !== 'row' && <Panels cells={cells} section={placed} />}
    </>
  )
}

export default function Sections({ cells }: { cells: PanelCell[] }): JSX.Element {
  return <SectionContent tree={useMemo(() => treeOf(cells), [cells])} />
}
