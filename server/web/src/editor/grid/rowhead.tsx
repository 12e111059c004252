// Moves and renames a row where it stands.
import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { DragHandle } from '../../queries/form/rows'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { showSection } from '../actions'
import { moveSection } from '../document/arranging'
import { childrenOf, type Steps } from '../document/layout'
import { useEditing } from '../editing'
import { objectAt, textAt, valueAt, withValue } from '../json'
import pencilIcon from 'icon:pencil'
import '../../queries/form/form.css'

export function RowHandle({ steps, at }: { steps: Steps; at: number }): JSX.Element {
  const editing = useEditing()
  const rows = childrenOf(objectAt(editing.draft.value, steps))
  // In the classic schema, panels outside a row must come first.
  const first = Number(!editing.draft.value.isV2 && Boolean(valueAt(rows[0], 'spec.hideHeader')))
  const move = (_: number, to: number): void => {
    editing.change(t('edit.moveNamed', textAt(rows[at], 'spec.title')), (draft) => moveSection(draft, steps, at, first + to))
    editing.openRows.value = {}
    showSection(editing, steps, first + to)
  }
  return <DragHandle rows={{ move, count: rows.length - first }} at={at - first} />
}

/** Shows `children`, or a field for the title of the row at `own`. */
export function RowTitle({ own, children }: { own: Steps; children: ComponentChildren }): JSX.Element {
  const editing = useEditing()
  const title = textAt(editing.draft.value, [...own, 'title'])
  const [isRenaming, setRenaming] = useState(false)
  const input = useRef<HTMLInputElement>(null)
  useLayoutEffect(() => input.current?.select(), [isRenaming])
  const label = t('edit.rename', title)
  const finish = (next: string): void => {
    setRenaming(false)
    if (next !== title) editing.change(label, (draft) => withValue(draft, [...own, 'title'], next))
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!input.current || event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return
    event.preventDefault()
    if (event.key === 'Escape') input.current.value = title
    input.current.blur()
    editing.wantsFocus.value = own.join('.')
  }
  if (isRenaming)
    return (
      <input
        ref={input}
        class="input small"
        aria-label={label}
        defaultValue={title}
        onKeyDown={onKeyDown}
        onBlur={(event) => finish(event.currentTarget.value.trim())}
      />
    )
  return (
    <>
      {children}
      <Button kind="ghost" small icon={pencilIcon} name={label} onClick={() => setRenaming(true)} />
    </>
  )
}
