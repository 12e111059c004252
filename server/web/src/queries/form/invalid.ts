import { t } from '../../ui/i18n'
import { toast } from '../../ui/toast'

/** Whether a field in `area` is invalid. If so, focuses the first one and shows a message that names it. */
export function reportInvalidField(area: Element | null | undefined): boolean {
  const field = area?.querySelector<HTMLElement>('[aria-invalid="true"]')
  if (!field) return false
  field.closest('details')?.setAttribute('open', '')
  field.focus()
  const [label, problem] = ['label, .label', '.field-error'].map(
    (part) => field.closest('.field, .code-field')?.querySelector(part)?.textContent ?? '',
  )
  toast(t('option.correctFirst', label ?? '', problem ?? '').trim(), { state: 'warning' })
  return true
}
