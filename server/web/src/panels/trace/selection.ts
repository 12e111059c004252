import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import type { Trace } from '../../api/panelview'
import { place } from '../../app/router'
import { ancestorsOf, hasChildren, visibleRows, type SpanRow } from './spans'

export type SpanSelection = {
  rows: SpanRow[]
  /** The index of a span, or -1. */
  selected: number
  collapsed: ReadonlySet<number>
  /** Also opens the span's ancestors. */
  select: (index: number | undefined) => void
  toggle: (index: number) => void
  collapseAll: (isCollapsed: boolean) => void
}

const withoutZeros = (id = ''): string => id.replace(/^0+/, '').toLowerCase()

/** Starts at the span that the address of Explore names. */
export function useSpanSelection({ id, spans }: Trace): SpanSelection {
  const [selected, setSelected] = useState(-1)
  const [collapsed, setCollapsed] = useState<ReadonlySet<number>>(new Set())
  const linked = [...[...place.value.query.values()].join().matchAll(/"spanId": ?"(\w+)"/g)].map(([, spanId]) => withoutZeros(spanId))
  useLayoutEffect(() => {
    setCollapsed(new Set())
    setSelected(linked.length > 0 ? spans.findIndex((span) => linked.includes(withoutZeros(span.id))) : -1)
  }, [id, spans.length, linked.join()])
  const open = (indexes: Set<number>): void => setCollapsed(new Set([...collapsed].filter((index) => !indexes.has(index))))
  return {
    rows: useMemo(() => visibleRows(spans, collapsed), [spans, collapsed]),
    selected,
    collapsed,
    select(index = selected) {
      const closed = ancestorsOf(spans, index).filter((ancestor) => collapsed.has(ancestor))
      if (closed.length > 0) open(new Set(closed))
      setSelected(index)
    },
    toggle: (index) => (collapsed.has(index) ? open(new Set([index])) : setCollapsed(new Set([...collapsed, index]))),
    collapseAll: (isCollapsed) => setCollapsed(new Set([...spans.keys()].filter((index) => isCollapsed && hasChildren(spans, index)))),
  }
}

/** The keys of a tree, as WAI-ARIA describes them. Returns false for any other. */
export function handleTreeKey(
  key: string,
  { spans }: Trace,
  { rows, selected, collapsed, select, toggle }: SpanSelection,
  pageSize: number,
): boolean {
  const isParent = hasChildren(spans, selected)
  const steps: Record<string, number> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: pageSize,
    PageUp: -pageSize,
    Home: -Infinity,
    End: Infinity,
    ArrowRight: Number(isParent),
  }
  const step = steps[key]
  if (isParent && ['Enter', ' ', collapsed.has(selected) ? 'ArrowRight' : 'ArrowLeft'].includes(key)) toggle(selected)
  else if (key === 'ArrowLeft') select(ancestorsOf(spans, selected)[0])
  else if (key === 'Escape' && selected >= 0) select(-1)
  else if (step === undefined) return false
  else select(rows[Math.max(0, Math.min(rows.findLastIndex(({ index }) => index <= selected) + step, rows.length - 1))]?.index)
  return true
}
