import type { ComponentChildren, JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { ok, type Result } from '../api/result'
import { isDeepEqual, type Json } from '../editor/json'
import { Button } from './button'
import { Card } from './card'
import { t } from './i18n'
import { useLeaveGuard } from './leaveguard'
import { confirmMerge, merged } from './merge'
import { focusInvalidField, FormError, useSending } from './saving'
import { toast } from './toast'
import './records.css'

export type Bind<T> = <K extends keyof T>(name: K) => { value: T[K]; onValue: (value: T[K]) => void }

/** Holds a form's value, and returns a function that binds a control to one of its fields. */
export function useRecord<T extends object>(start: T): [T, Bind<T>, (draft: T) => void] {
  const [draft, setDraft] = useState(start)
  return [draft, (name) => ({ value: draft[name], onValue: (value) => setDraft((before) => ({ ...before, [name]: value })) }), setDraft]
}

type Props<T> = {
  title: string
  /** Everything that the user can edit. */
  value?: T
  /** For an object without a version. `load` returns the stored `value`, so that a save cannot undo a change that the form has not shown. */
  shared?: { load: () => Promise<Result<T>>; onValue: (value: T) => void } | undefined
  submitLabel?: string
  done?: string
  save: () => Promise<Result<unknown>> | Result<unknown>
  onSaved?: () => void
  children: ComponentChildren
}

/** An inline form. The input is kept if the server rejects it. */
export function FormCard<T>({
  title,
  value,
  shared,
  submitLabel = t('preferences.save'),
  done = t('admin.saved'),
  save,
  onSaved,
  children,
}: Props<T>): JSX.Element {
  const form = useRef<HTMLFormElement>(null)
  const sending = useSending()
  const [saved, setSaved] = useState(value)
  const known = useRef(value as T)
  const release = useLeaveGuard(!sending.busy && JSON.stringify(value) !== JSON.stringify(saved))
  const saveUnlessChanged = async (): Promise<Result<boolean>> => {
    const stored = await shared?.load()
    if (stored?.ok === false) return stored
    if (stored && !isDeepEqual(stored.value as Json, known.current as Json)) {
      if (!(await confirmMerge())) return ok(false)
      shared?.onValue(merged(known.current, value as T, stored.value))
      known.current = stored.value
      setSaved(stored.value)
      return ok(false)
    }
    const response = await save()
    const after = response.ok ? await shared?.load() : undefined // the server may have normalised the input
    if (after?.ok) known.current = after.value
    return response.ok ? ok(true) : response
  }
  const submit = (event: Event): void => {
    event.preventDefault()
    if (focusInvalidField(form.current)) return
    sending.send(saveUnlessChanged(), (isSaved) => {
      if (!isSaved) return
      setSaved(value)
      release()
      toast(done)
      onSaved?.()
    })
  }
  return (
    <Card title={title}>
      <form ref={form} class="card-body record-form" onSubmit={submit}>
        {children}
        <FormError error={sending.error} />
        <div class="row">
          <Button type="submit" kind="primary" label={submitLabel} busy={sending.busy} />
        </div>
      </form>
    </Card>
  )
}
