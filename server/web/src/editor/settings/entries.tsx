// Edits a list in the draft, such as its variables. One entry is open at a time.
import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { MoveButtons, RemoveButton, useRows, type Rows } from '../../queries/form/rows'
import type { Editing as Edited } from '../../queries/form/settingfields'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import type { Listing } from '../document/dashboarddraft'
import { useEditing } from '../editing'
import { objectsAt, textAt, withValue, type JsonObject } from '../json'
import closedIcon from 'icon:chevron-right'
import copyIcon from 'icon:copy'
import openIcon from 'icon:chevron-down'
import plusIcon from 'icon:plus'

type Props = {
  listing: Listing
  /** The label of the undo step. */
  undoLabel: string
  add: string
  /** Creates a new entry, or a copy of `like`. */
  create: (like?: JsonObject) => JsonObject
  hint: (entry: JsonObject) => string
  mayRemove?: (entry: JsonObject) => Promise<boolean>
  children: (entry: Edited, at: number) => ComponentChildren
}

export function Entries({ listing: { steps, lens }, undoLabel, add, create, hint, mayRemove, children }: Props): JSX.Element {
  const editing = useEditing()
  const [open, setOpen] = useState(-1)
  const stored = objectsAt(editing.draft.value, steps)
  const write = (list: JsonObject[], key?: string): void => editing.change(undoLabel, (draft) => withValue(draft, steps, list), { key })
  const all = useRows(stored, (list) => {
    setOpen(list.findIndex((entry) => (list.length > stored.length ? !stored.includes(entry) : entry === stored[open])))
    write(list)
  })
  const rows: Rows<JsonObject> = {
    ...all,
    remove: async (at) => (!mayRemove || (await mayRemove(lens.read(stored[at] ?? {})))) && all.remove(at),
  }
  return (
    <div ref={rows.box} class="stack edit-entries">
      {stored.map((own, at) => {
        const value = lens.read(own)
        const name = textAt(value, 'name') || textAt(value, 'title') || t('edit.untitled')
        return (
          <div key={at} class="listed" role="group" aria-label={name}>
            <div class="row">
              <Button
                kind="ghost"
                class="edit-entry"
                icon={at === open ? openIcon : closedIcon}
                label={<span class="clip">{name}</span>}
                aria-expanded={at === open}
                onClick={() => setOpen(at === open ? -1 : at)}
              />
              <span class="edit-hint clip caption muted">{hint(value)}</span>
              <MoveButtons rows={rows} at={at} name={name} />
              <Button
                kind="ghost"
                small
                icon={copyIcon}
                name={t('edit.duplicateNamed', name)}
                onClick={() => rows.add(lens.write(create(value), own), at + 1)}
              />
              <RemoveButton rows={rows} at={at} name={name} />
            </div>
            {at === open && (
              <div class="stack">
                {children(
                  {
                    value,
                    onValue: (next, typedAt) => write(stored.with(at, lens.write(next, own)), typedAt && `${undoLabel} ${at} ${typedAt}`),
                  },
                  at,
                )}
              </div>
            )}
          </div>
        )
      })}
      <Button class="adds" icon={plusIcon} label={add} onClick={() => rows.add(lens.write(create()))} />
    </div>
  )
}
