// Submits forms and actions, and reports the result.
import type { ComponentChildren, JSX } from 'preact'
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { fail, type ApiError, type Result } from '../api/result'
import { ask } from './ask'
import { Button } from './button'
import { Dialog } from './dialog'
import { errorSentence } from './errors'
import { Glyph } from './glyph'
import { t } from './i18n'
import { confirmDiscard, useLeaveGuard } from './leaveguard'
import { toast } from './toast'

export const validationFailure = (message: string): Result<never> => fail({ kind: 'refused', status: 0, message })

export function FormError({ error }: { error: ApiError | undefined }): JSX.Element | null {
  return error ? (
    <p class="field-error" role="alert">
      <Glyph state="down" />
      {errorSentence(error)}
    </p>
  ) : null
}

/** Focuses the first invalid field. Returns false if there is none. */
export function focusInvalidField(form: HTMLElement | null): boolean {
  const field = form?.querySelector<HTMLElement>('[aria-invalid="true"]')
  field?.closest('details')?.setAttribute('open', '')
  field?.focus()
  return Boolean(field)
}

export function useSending(): {
  busy: boolean
  error: ApiError | undefined
  send: <T>(request: Promise<Result<T>> | Result<T>, onDone: (value: T) => void) => void
} {
  const [state, setState] = useState<{ busy: boolean; error: ApiError | undefined }>({ busy: false, error: undefined })
  return {
    ...state,
    send: async (request, onDone) => {
      setState({ busy: true, error: undefined })
      const response = await request
      setState({ busy: false, error: response.ok ? undefined : response.error })
      if (response.ok) onDone(response.value)
    },
  }
}

/** Reports the result of an action in a toast. */
export async function reportResult<T>(request: Promise<Result<T>>, done: string, onDone: () => void = () => {}): Promise<void> {
  const response = await request
  if (!response.ok) return toast(errorSentence(response.error), { state: 'warning' })
  toast(done)
  return onDone()
}

export const confirmDelete = (name: string, effect: string): Promise<boolean> =>
  ask({ title: t('alerting.deleteTitle', name), effect, act: t('alerting.delete'), danger: true })
export { confirmDiscard }

type Props<T> = {
  title: string
  submitLabel?: string
  narrow?: boolean
  beside?: ComponentChildren
  save: () => Promise<Result<T>> | Result<T>
  onSaved?: (value: T) => void
  onClose: () => void
  children: ComponentChildren
}

/** The input is kept if the server rejects it, and closing the dialog asks before it discards the input. */
export function FormDialog<T>({
  title,
  submitLabel = t('alerting.save'),
  narrow,
  beside,
  save,
  onSaved,
  onClose,
  children,
}: Props<T>): JSX.Element {
  const id = useId()
  const form = useRef<HTMLFormElement>(null)
  const [isTouched, setTouched] = useState(false)
  const { busy, error, send } = useSending()
  const release = useLeaveGuard(isTouched && !busy)
  const close = (): void => {
    release()
    onClose()
  }
  const submit = (event: Event): void => {
    event.preventDefault()
    if (!focusInvalidField(form.current))
      send(save(), (value) => {
        close()
        onSaved?.(value)
      })
  }
  const leave = async (): Promise<void> => {
    if (!isTouched || (await confirmDiscard())) close()
  }

  useEscape(form, leave)
  return (
    <Dialog
      wide={!narrow}
      class="form-dialog"
      title={title}
      onClose={() => void leave()}
      buttons={
        <>
          <FormError error={error} />
          <Button label={t('dialog.cancel')} onClick={() => void leave()} />
          {beside}
          <Button kind="primary" type="submit" form={id} busy={busy} label={submitLabel} />
        </>
      }
    >
      <form id={id} ref={form} class="stack" onSubmit={submit} onInput={() => setTouched(true)}>
        {children}
      </form>
    </Dialog>
  )
}

/** Browsers close a dialog on a repeated Esc even if its cancel event is prevented, so the key event itself is handled. */
function useEscape(form: { current: HTMLElement | null }, leave: () => Promise<void>): void {
  useLayoutEffect(() => {
    const dialog = form.current?.closest('dialog')
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || dialog?.querySelector('dialog')) return
      event.preventDefault()
      void leave()
    }
    dialog?.addEventListener('keydown', onKey)
    return () => dialog?.removeEventListener('keydown', onKey)
  })
}

/** Shows the warnings of a successful response, and returns it. */
export function showWarnings<T extends { warnings: string[] }>(response: Result<T>): Result<T> {
  if (response.ok) for (const warning of response.value.warnings) toast(warning, { state: 'warning' })
  return response
}
