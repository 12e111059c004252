import type { ComponentChildren, JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { Result } from '../api/result'
import { Button } from './button'
import { Card } from './card'
import { t } from './i18n'
import { focusInvalidField, FormError, useSending } from './saving'
import { toast } from './toast'
import './records.css'

export type Bind<T> = <K extends keyof T>(name: K) => { value: T[K]; onValue: (value: T[K]) => void }

/** Holds a form's value, and returns a function that binds a control to one of its fields. */
export function useRecord<T extends object>(start: T): [T, Bind<T>] {
  const [draft, setDraft] = useState(start)
  return [draft, (name) => ({ value: draft[name], onValue: (value) => setDraft((before) => ({ ...before, [name]: value })) })]
}

type Props = {
  title: string
  submitLabel?: string
  done?: string
  save: () => Promise<Result<unknown>> | Result<unknown>
  onSaved?: () => void
  children: ComponentChildren
}

/** An inline form. The input is kept if the server rejects it. */
export function FormCard({
  title,
  submitLabel = t('preferences.save'),
  done = t('admin.saved'),
  save,
  onSaved,
  children,
}: Props): JSX.Element {
  const form = useRef<HTMLFormElement>(null)
  const sending = useSending()
  const submit = (event: Event): void => {
    event.preventDefault()
    if (focusInvalidField(form.current)) return
    sending.send(save(), () => {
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
