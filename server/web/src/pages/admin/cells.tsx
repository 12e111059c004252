// What the tables and heads of several lists show alike.
import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Person } from '../../api/people'
import { url } from '../../app/router'
import { may, timeZone } from '../../app/session'
import { Button } from '../../ui/button'
import type { Option } from '../../ui/choice'
import { copyText } from '../../ui/clipboard'
import { SelectField, TextField } from '../../ui/field'
import { clockText, exactText, sinceText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { Menu } from '../../ui/menu'
import type { Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import type { Edits } from '../alerting/forms/fields'
import chevron from 'icon:chevron-down'
import plus from 'icon:plus'
import '../../ui/records.css'

export const roleOptions = (): Option[] => [
  { value: 'Viewer', text: t('role.viewer') },
  { value: 'Editor', text: t('role.editor') },
  { value: 'Admin', text: t('role.admin') },
  { value: 'None', text: t('role.none') },
]
export const optionText = (options: Option[], value: string): string => options.find((one) => one.value === value)?.text ?? value
export const roleText = (role: string): string => optionText(roleOptions(), role)

export const RoleField = (edits: Edits<string>): JSX.Element => (
  <SelectField {...edits} label={t('admin.role')} options={roleOptions()} help={t('admin.roleHelp')} />
)

export const NameField = (edits: Edits<string>): JSX.Element => (
  <TextField {...edits} label={t('table.name')} required maxLength={190} autocomplete="off" />
)

/** A value that is changed where it stands. Not a select, which would save each value that the arrow keys pass. */
export function ValueMenu({ label, options, value, onValue }: Edits<string> & { label: string; options: Option[] }): JSX.Element {
  const shown = optionText(options, value)
  const items = options.map((one) => ({ label: one.text, checked: one.value === value, run: () => onValue(one.value) }))
  return (
    <Menu
      label={label}
      items={items}
      trigger={(button) => <Button {...button} small label={shown} name={`${label}: ${shown}`} after={chevron} />}
    />
  )
}

/** The API says "never" by a time that is ten years ago, or fifty ahead. */
const NEVER_MS = 9.9 * 365 * 86_400_000

export function Moment({ at }: { at: string | undefined }): JSX.Element {
  const time = Date.parse(at ?? '')
  const ahead = time - Date.now()
  if (Number.isNaN(time) || Math.abs(ahead) > NEVER_MS) return <span class="soft">{t('admin.never')}</span>
  const text = ahead > 60_000 ? clockText(time, Date.now(), timeZone.value) : sinceText(time, Date.now())
  return (
    <span class="soft" title={exactText(time, timeZone.value)}>
      {text}
    </span>
  )
}

export function Named({ name, path, badge }: { name: string; path?: string | false; badge?: string | false }): JSX.Element {
  return (
    <span class="row">
      {path ? (
        <a class="strong" href={url(path)}>
          {name}
        </a>
      ) : (
        <b class="strong">{name}</b>
      )}
      {badge && <span class="badge">{badge}</span>}
    </span>
  )
}

export const personColumns = <Row extends Person & { isDisabled?: boolean }>(idOf: (row: Row) => number): Column<Row>[] => [
  {
    id: 'login',
    title: t('admin.login'),
    cell: (row) => (
      <Named
        name={row.login}
        path={may('users:read') && `admin/users/edit/${idOf(row)}`}
        badge={row.isDisabled === true && t('admin.disabled')}
      />
    ),
  },
  { id: 'name', title: t('table.name'), hide: 'phone', cell: (row) => row.name },
  { id: 'email', title: t('admin.email'), hide: 'phone', cell: (row) => <span class="soft">{row.email}</span> },
]

export const timeColumn = <Row,>(title: string, timeOf: (row: Row) => string | undefined): Column<Row> => ({
  id: title,
  title,
  number: true,
  hide: 'phone',
  cell: (row) => <Moment at={timeOf(row)} />,
})

export const actsColumn = <Row,>(cell: (row: Row) => ComponentChildren): Column<Row> => ({
  id: 'acts',
  title: t('palette.acts'),
  quiet: true,
  number: true,
  cell: (row) => <span class="row">{cell(row)}</span>,
})

/** A button of a row; assistive software hears which row it is of. */
export const RowAct = ({ label, of, run }: { label: string; of: string; run: () => unknown }): JSX.Element => (
  <Button small kind="ghost" label={label} name={`${label}: ${of}`} onClick={() => void run()} />
)

export async function copyAndTell(text: string): Promise<void> {
  if (await copyText(text)) toast(t('admin.copied'))
}

export const CopyLink = ({ of, href }: { of: string; href: string }): JSX.Element => (
  <RowAct label={t('admin.copyLink')} of={of} run={() => copyAndTell(new URL(href, location.href).href)} />
)

export type Closes = { onClose: () => void }

/** A button that opens the dialogue of adding something. */
export function Adder({
  label,
  open = false,
  small = false,
  children,
}: {
  label: string
  open?: boolean
  small?: boolean
  children: (close: () => void) => ComponentChildren
}): JSX.Element {
  const [isOpen, setOpen] = useState(open)
  return (
    <>
      <Button kind={small ? 'plain' : 'primary'} small={small} icon={plus} label={label} onClick={() => setOpen(true)} />
      {isOpen && children(() => setOpen(false))}
    </>
  )
}

export function EntryHead({ name, badge, children }: { name: string; badge?: string | false; children?: ComponentChildren }): JSX.Element {
  return (
    <div class="row wrap">
      <h2 class="record-title">{name}</h2>
      {badge && <span class="badge">{badge}</span>}
      <span class="grow" />
      {children}
    </div>
  )
}
