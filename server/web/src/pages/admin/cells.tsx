// Table cells and headers shared by the administration lists.
import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Person } from '../../api/people'
import { url } from '../../app/router'
import { may, timeZone } from '../../app/session'
import { Button } from '../../ui/button'
import type { Option } from '../../ui/choiceprops'
import { copyText } from '../../ui/clipboard'
import { SelectField, TextField } from '../../ui/field'
import { clockText, exactText, sinceText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { Menu } from '../../ui/menu'
import type { Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import type { ValueProps } from '../alerting/forms/fields'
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

export const RoleField = (edits: ValueProps<string>): JSX.Element => (
  <SelectField {...edits} label={t('admin.role')} options={roleOptions()} help={t('admin.roleHelp')} />
)

export const NameField = (edits: ValueProps<string>): JSX.Element => (
  <TextField {...edits} label={t('table.name')} required maxLength={190} autocomplete="off" />
)

/** Edits a value inline. A select would save every value that the arrow keys pass through. */
export function ValueMenu({ label, options, value, onValue }: ValueProps<string> & { label: string; options: Option[] }): JSX.Element {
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

/** The API represents "never" as a time ten years in the past or fifty years in the future. */
const NEVER_MS = 9.9 * 365 * 86_400_000

export function Timestamp({ at }: { at: string | undefined }): JSX.Element {
  const time = Date.parse(at ?? '')
  const ahead = time - Date.now()
  if (Number.isNaN(time) || Math.abs(ahead) > NEVER_MS) return <span class="soft">{t('admin.never')}</span>
  const text = ahead > 0 ? clockText(time, Date.now(), timeZone.value) : sinceText(time, Date.now())
  return (
    <span class="soft" title={exactText(time, timeZone.value)}>
      {text}
    </span>
  )
}

type NameProps = { name: string; badge?: string | false; /** A user's external sign-in methods. */ labels?: string[] | undefined }

const Badges = ({ badge, labels = [] }: Omit<NameProps, 'name'>): JSX.Element => (
  <>
    {[...labels, badge].map(
      (text) =>
        text && (
          <span key={text} class="badge">
            {text}
          </span>
        ),
    )}
  </>
)

export function NameCell({ name, path, ...badges }: NameProps & { path?: string | false }): JSX.Element {
  return (
    <span class="row">
      {path ? (
        <a class="strong" href={url(path)}>
          {name}
        </a>
      ) : (
        <b class="strong">{name}</b>
      )}
      <Badges {...badges} />
    </span>
  )
}

export const personColumns = <Row extends Person & { isDisabled?: boolean; authLabels?: string[] | undefined; labels?: string[] }>(
  idOf: (row: Row) => number,
): Column<Row>[] => [
  {
    id: 'login',
    title: t('admin.login'),
    cell: (row) => (
      <NameCell
        name={row.login}
        path={may('users:read') && `admin/users/edit/${idOf(row)}`}
        labels={row.authLabels ?? row.labels}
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
  cell: (row) => <Timestamp at={timeOf(row)} />,
})

export const actionsColumn = <Row,>(cell: (row: Row) => ComponentChildren): Column<Row> => ({
  id: 'acts',
  title: t('palette.acts'),
  quiet: true,
  number: true,
  cell: (row) => <span class="row">{cell(row)}</span>,
})

/** A row button whose accessible name includes the row's name. */
export const RowAction = ({ label, of, run }: { label: string; of: string; run: () => unknown }): JSX.Element => (
  <Button small kind="ghost" label={label} name={`${label}: ${of}`} onClick={() => void run()} />
)

export async function copyWithToast(text: string): Promise<void> {
  if (await copyText(text)) toast(t('admin.copied'))
}

export const CopyLink = ({ of, href }: { of: string; href: string }): JSX.Element => (
  <RowAction label={t('admin.copyLink')} of={of} run={() => copyWithToast(new URL(href, location.href).href)} />
)

export type CloseProps = { onClose: () => void }

/** A button that opens a dialog for adding an item. */
export function AddButton({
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

export function EntryHeader({ name, children, ...badges }: NameProps & { children?: ComponentChildren }): JSX.Element {
  return (
    <div class="row wrap">
      <h2 class="record-title">{name}</h2>
      <Badges {...badges} />
      <span class="grow" />
      {children}
    </div>
  )
}
