// How forms and buttons send, and say what came of it.
import type { ComponentChildren, JSX } from 'preact'
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { fail, type ApiError, type Result } from '../api/result'
import { ask } from './ask'
import { Button } from './button'
import { Dialog } from './dialog'
import { errorSentence } from './errors'
import { Glyph } from './glyph'
import { t } from './i18n'
import { toast } from './toast'

export const refusal = (message: string): Result<never> => fail({ kind: 'refused', status: 0, message })

export function FormError({ error }: { error: ApiError | undefined }): JSX.Element | null {
  return error ? (
    <p class="field-error" role="alert">
      <Glyph state="down" />
      {errorSentence(error)}
    </p>
  ) : null
}

/** Puts the focus on the first field that complains; false if none does. */
export function focusComplaint(form: HTMLElement | null): boolean {
  const field = form?.querySelector<HTMLElement>('[aria-invalid="true"]')
  field?.closest('details')?.setAttribute('open', '')
  field?.focus()
  return Boolean(field)
}

export function useSending(): {
  busy: boolean
  error: ApiError | undefined
  send: <T>(asked: Promise<Result<T>> | Result<T>, onDone: (value: T) => void) => void
} {
  const [state, setState] = useState<{ busy: boolean; error: ApiError | undefined }>({ busy: false, error: undefined })
  return {
    ...state,
    send: async (asked, onDone) => {
      setState({ busy: true, error: undefined })
      const answer = await asked
      setState({ busy: false, error: answer.ok ? undefined : answer.error })
      if (answer.ok) onDone(answer.value)
    },
  }
}

/** Says in a toast how an act without a form went. */
export async function told<T>(asked: Promise<Result<T>>, done: string, onDone: () => void = () => {}): Promise<void> {
  const answer = await asked
  if (!answer.ok) return toast(errorSentence(answer.error), { state: 'warning' })
  toast(done)
  return onDone()
}

export const askToDelete = (name: string, effect: string): Promise<boolean> =>
  ask({ title: t('alerting.deleteTitle', name), effect, act: t('alerting.delete'), danger: true })
export const askToDiscard = (): Promise<boolean> =>
  ask({ title: t('alerting.discardTitle'), effect: t('alerting.discardEffect'), act: t('alerting.discard'), danger: true })

type Props<T> = {
  title: string
  act?: string
  narrow?: boolean
  beside?: ComponentChildren
  save: () => Promise<Result<T>> | Result<T>
  onSaved?: (value: T) => void
  onClose: () => void
  children: ComponentChildren
}

/** What was typed stays when the node refuses it, and is not lost to a stray Esc or click. */
export function FormDialog<T>({
  title,
  act = t('alerting.save'),
  narrow,
  beside,
  save,
  onSaved,
  onClose,
  children,
}: Props<T>): JSX.Element {
  const id = useId()
  const form = useRef<HTMLFormElement>(null)
  const isTouched = useRef(false)
  const { busy, error, send } = useSending()
  const submit = (event: Event): void => {
    event.preventDefault()
    if (!focusComplaint(form.current))
      send(save(), (value) => {
        onClose()
        onSaved?.(value)
      })
  }
  const leave = async (): Promise<void> => {
    if (!isTouched.current || (await askToDiscard())) onClose()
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
          <Button label={t('dialog.cancel')} onClick={onClose} />
          {beside}
          <Button kind="primary" type="submit" form={id} busy={busy} label={act} />
        </>
      }
    >
      <form
        id={id}
        ref={form}
        class="stack"
        onSubmit={submit}
        onInput={() => {
          isTouched.current = true
        }}
      >
        {children}
      </form>
    </Dialog>
  )
}

/** Browsers close a dialogue at a repeated Esc, whatever its page says, unless the key itself is taken. */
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
