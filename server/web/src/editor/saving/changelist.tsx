import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { msg, t } from '../../ui/i18n'
import type { Change } from '../document/changes'
import { textAt, type Json } from '../json'

const VERBS = {
  added: ['ok', msg('edit.added')],
  removed: ['down', msg('edit.removed')],
  changed: ['info', msg('edit.changed')],
  moved: ['', msg('edit.moved')],
} as const
const MAX_VALUE_LENGTH = 2000
/** Up to this many changes are expanded initially. */
const MAX_EXPANDED = 6

export function valueText(value: Json | undefined): string {
  const text = textAt(value) || JSON.stringify(value ?? null).replace(/"\uFDD0([-.\d]+)"/g, '$1')
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text
}

function Entry({ change, startsOpen }: { change: Change; startsOpen: boolean }): JSX.Element {
  const [isOpen, setOpen] = useState(startsOpen)
  const [state, verb] = VERBS[change.verb]
  return (
    <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <span class={`badge ${state}`}>{t(verb)}</span> {t(change.noun)} <b>{change.title}</b>
      </summary>
      {isOpen && (
        <dl>
          {change.differences.map(({ path, before, after }, at) => (
            <div key={at}>
              <dt>{path}</dt>
              <dd class="mono">
                {before !== undefined && <del>{valueText(before)}</del>}
                {after !== undefined && <ins>{valueText(after)}</ins>}
              </dd>
            </div>
          ))}
        </dl>
      )}
    </details>
  )
}

export function ChangeList({ title, changes }: { title: string; changes: Change[] }): JSX.Element {
  return (
    <section class="edit-changes" aria-label={title}>
      <h3>{title}</h3>
      {changes.length === 0 && <p class="soft">{t('edit.noDifference')}</p>}
      {changes.map((change, at) => (
        <Entry key={`${at} ${change.title}`} change={change} startsOpen={change.verb === 'changed' && changes.length <= MAX_EXPANDED} />
      ))}
    </section>
  )
}
