// Shared list behaviour for editors: adding, moving and removing rows, with focus handling.
import type { JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { moveItem } from '../../editor/json'
import { trackPointer } from '../../editor/pointerdrag'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import chevronDownIcon from 'icon:chevron-down'
import gripIcon from 'icon:grip-vertical'
import xIcon from 'icon:x'

export type Rows<Item> = {
  /** A ref for the element whose `.listed` children are the rows. The focus falls back to its last `.adds` element. */
  box: { current: HTMLDivElement | null }
  add: (item: Item, at?: number) => void
  remove: (at: number) => void
  move: (from: number, to: number) => void
  count: number
}

export function useRows<Item>(items: Item[], onItems: (items: Item[]) => void): Rows<Item> {
  const box = useRef<HTMLDivElement | null>(null)
  const next = useRef<(() => HTMLElement | null | undefined) | null>(null)
  useLayoutEffect(() => {
    next.current?.()?.focus()
    next.current = null
  }, [items])
  const inRow = (at: number, selector: string): HTMLElement | null | undefined =>
    box.current?.querySelectorAll(':scope > .listed')[at]?.querySelector(selector)
  const change = (changed: Item[], focused: typeof next.current): void => {
    next.current = focused
    onItems(changed)
  }
  return {
    box,
    count: items.length,
    add: (item, at = items.length) => change(items.toSpliced(at, 0, item), () => inRow(at, 'input, select, .input') ?? inRow(at, 'button')),
    remove: (at) => change(items.toSpliced(at, 1), () => [...(box.current?.querySelectorAll<HTMLElement>('.adds') ?? [])].at(-1)),
    move: (from, to) => change(moveItem(items, from, to), () => inRow(to, to < from ? '.moves-up' : '.moves-down')),
  }
}

type ActionProps<Item> = { rows: Rows<Item>; at: number; name: string }

type Movable = Pick<Rows<never>, 'move' | 'count'>

function dragRow(rows: Movable, from: number, down: PointerEvent): void {
  const box = (down.target as Element).closest('.listed')?.parentElement
  const all = [...(box?.querySelectorAll<HTMLElement>(':scope > .listed') ?? [])]
  let to = from
  const follow = ({ clientY }: PointerEvent): void => {
    delete all[to]?.dataset['drag']
    to = Math.max(
      0,
      all.findLastIndex((row) => row.getBoundingClientRect().top <= clientY),
    )
    all[to]?.setAttribute('data-drag', to < from ? 'before' : 'after')
    all[from]?.setAttribute('data-drag', 'held')
    all[to]?.scrollIntoView({ block: 'nearest' })
  }
  trackPointer(down, follow, (at) => {
    for (const row of all) delete row.dataset['drag']
    if (at && to !== from) rows.move(from, to)
  })
}

/** For the pointer only. Keyboard users have `MoveButtons`. */
export function DragHandle({ rows, at }: { rows: Movable; at: number }): JSX.Element | null {
  if (rows.count < 2) return null
  return (
    <span class="drag-handle" title={t('option.dragToReorder')} onPointerDown={(event) => event.button === 0 && dragRow(rows, at, event)}>
      <Icon of={gripIcon} />
    </span>
  )
}

export function MoveButtons<Item>({ rows, at, name }: ActionProps<Item>): JSX.Element | null {
  if (rows.count < 2) return null
  return (
    <>
      <Button
        kind="ghost"
        small
        class="moves-up"
        icon={chevronDownIcon}
        name={t('option.moveUp', name)}
        disabledReason={at === 0 ? t('option.itIsFirst') : undefined}
        onClick={() => rows.move(at, at - 1)}
      />
      <Button
        kind="ghost"
        small
        class="moves-down"
        icon={chevronDownIcon}
        name={t('option.moveDown', name)}
        disabledReason={at === rows.count - 1 ? t('option.itIsLast') : undefined}
        onClick={() => rows.move(at, at + 1)}
      />
    </>
  )
}

export function RemoveButton<Item>({ rows, at, name }: ActionProps<Item>): JSX.Element {
  return <Button kind="ghost" small icon={xIcon} name={t('option.remove', name)} onClick={() => rows.remove(at)} />
}
