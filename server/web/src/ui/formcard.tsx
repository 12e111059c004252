import type { ComponentChildren, JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { Result } from '../api/result'
import { Button } from './button'
import { Card } from './card'
import { t } from './i18n'
import { focusComplaint, FormError, useSending } from './saving'
import { toast } from './toast'
import './records.css'

export type Bind<T> = <K extends keyof T>(name: K) => { value: T[K]; onValue: (value: T[K]) => void }

/** What a form edits, and for each of its members what a field needs. */
export function useRecord<T extends object>(start: T): [T, Bind<T>] {
  const [draft, setDraft] = useState(start)
  return [draft, (name) => ({ value: draft[name], onValue: (value) => setDraft((before) => ({ ...before, [name]: value })) })]
}

type Props = {
  title: string
  act?: string
  done?: string
  save: () => Promise<Result<unknown>> | Result<unknown>
  onSaved?: () => void
  children: ComponentChildren
}

/** A form on a page. What was typed stays when the node refuses it. */
export function FormCard({ title, act = t('preferences.save'), done = t('admin.saved'), save, onSaved, children }: Props): JSX.Element {
  const form = useRef<HTMLFormElement>(null)
  const sending = useSending()
  const submit = (event: Event): void => {
    event.preventDefault()
    if (focusComplaint(form.current)) return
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
          <Button type="submit" kind="primary" label={act} busy={sending.busy} />
        </div>
      </form>
    </Card>
  )
}
