import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { createUser, listUsers, type ListedUser } from '../../api/people'
import { navigate } from '../../app/router'
import { TextField } from '../../ui/field'
import { useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { PagedList, usePages } from '../../ui/pagedlist'
import { FormDialog } from '../../ui/saving'
import type { Column } from '../../ui/table'
import type { SpotProps } from '../area'
import { PersonFields } from '../profile/profileform'
import { Adder, personColumns, timeColumn, type Closes } from './cells'

const columns = (): Column<ListedUser>[] => [
  ...personColumns<ListedUser>((one) => one.id),
  { id: 'admin', title: t('admin.serverAdmin'), cell: (one) => (one.isAdmin ? t('admin.yes') : '') },
  timeColumn(t('sessions.seen'), (one) => one.lastSeenAt),
]

/** Everybody who has an account, in whichever organisation. */
export function UserList({ adding }: SpotProps): JSX.Element {
  const acts = (
    <Adder label={t('admin.newUser')} open={adding}>
      {(close) => <NewUser onClose={close} />}
    </Adder>
  )
  return <PagedList label={t('admin.users')} pages={usePages(listUsers)} columns={columns()} keyOf={(one) => String(one.id)} acts={acts} />
}

function NewUser({ onClose }: Closes): JSX.Element {
  const [person, bind] = useRecord({ login: '', name: '', email: '' })
  const [password, onPassword] = useState('')
  return (
    <FormDialog
      narrow
      title={t('admin.newUser')}
      act={t('admin.create')}
      save={() => createUser({ ...person, password })}
      onSaved={({ id }) => navigate(`admin/users/edit/${id}`)}
      onClose={onClose}
    >
      <PersonFields bind={bind} />
      <TextField value={password} onValue={onPassword} type="password" label={t('login.password')} autocomplete="new-password" required />
    </FormDialog>
  )
}
