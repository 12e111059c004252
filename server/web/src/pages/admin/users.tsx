import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { createUser, listUsers, type ListedUser } from '../../api/people'
import { navigate } from '../../app/router'
import { useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { NewPasswordField } from '../../ui/newpasswordfield'
import { PagedList, usePages } from '../../ui/pagedlist'
import { FormDialog } from '../../ui/saving'
import type { Column } from '../../ui/table'
import type { SubpageParams } from '../area'
import { PersonFields } from '../profile/profileform'
import { AddButton, personColumns, timeColumn, type CloseProps } from './cells'

const columns = (): Column<ListedUser>[] => [
  ...personColumns<ListedUser>((one) => one.id),
  { id: 'admin', title: t('admin.serverAdmin'), cell: (one) => (one.isAdmin ? t('admin.yes') : '') },
  timeColumn(t('sessions.seen'), (one) => one.lastSeenAt),
]

/** All users of all organisations. */
export function UserList({ adding }: SubpageParams): JSX.Element {
  const actions = (
    <AddButton label={t('admin.newUser')} open={adding}>
      {(close) => <NewUser onClose={close} />}
    </AddButton>
  )
  return (
    <PagedList label={t('admin.users')} pages={usePages(listUsers)} columns={columns()} keyOf={(one) => String(one.id)} actions={actions} />
  )
}

function NewUser({ onClose }: CloseProps): JSX.Element {
  const [person, bind] = useRecord({ login: '', name: '', email: '' })
  const [password, onPassword] = useState('')
  return (
    <FormDialog
      narrow
      title={t('admin.newUser')}
      submitLabel={t('admin.create')}
      save={() => createUser({ ...person, password })}
      onSaved={({ id }) => navigate(`admin/users/edit/${id}`)}
      onClose={onClose}
    >
      <PersonFields bind={bind} />
      <NewPasswordField label={t('login.password')} value={password} onValue={onPassword} />
    </FormDialog>
  )
}
