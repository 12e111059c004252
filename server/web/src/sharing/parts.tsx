// Components shared by the tabs of the share dialog.
import type { ComponentChildren, JSX } from 'preact'
import { url } from '../app/router'
import type { DashboardModel } from '../dashboards/dashboardmodel'
import { Button } from '../ui/button'
import { copyText } from '../ui/clipboard'
import { SelectField, TextField } from '../ui/field'
import { t } from '../ui/i18n'
import { toast } from '../ui/toast'
import copyIcon from 'icon:copy'

export type ShareProps = { model: DashboardModel; onClose: () => void }

export const absoluteUrl = (path: string): string => location.origin + url(path)

export function ShownText({ label, text }: { label: string; text: string }): JSX.Element {
  return (
    <TextField
      label={label}
      value={text}
      onValue={() => {}}
      readOnly
      onFocus={(event) => event.currentTarget.setSelectionRange(0, text.length, 'backward')}
    />
  )
}

export function Footer({ children }: { children: ComponentChildren }): JSX.Element {
  return <footer class="row wrap">{children}</footer>
}

export function CopyButton({
  text,
  label = t('share.copy'),
  onCopied,
}: {
  text: string
  label?: string
  onCopied: () => void
}): JSX.Element {
  const copy = async (): Promise<void> => {
    if (!(await copyText(text))) return
    toast(t('share.copied'))
    onCopied()
  }
  return <Button kind="primary" icon={copyIcon} label={label} onClick={() => void copy()} />
}

/** Selects one panel by its key. An empty key means the whole dashboard. */
export function PanelChoice({
  model,
  value,
  onValue,
}: {
  model: DashboardModel
  value: string
  onValue: (key: string) => void
}): JSX.Element {
  const panels = model.session.cells.value.filter((cell) => !['row', 'tab'].includes(cell.placed.value.type))
  const options = panels.map((cell) => ({ value: cell.key, text: cell.placed.value.title || t('sharing.untitled', cell.key) }))
  return (
    <SelectField
      label={t('sharing.what')}
      value={value}
      onValue={onValue}
      options={[{ value: '', text: t('sharing.whole') }, ...options]}
    />
  )
}
