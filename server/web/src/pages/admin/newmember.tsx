import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { addMember, createUser, setMemberRole } from '../../api/people'
import type { Result } from '../../api/result'
import { may } from '../../app/session'
import { Button } from '../../ui/button'
import type { Option } from '../../ui/choiceprops'
import { errorSentence } from '../../ui/errors'
import { useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { NewPasswordField } from '../../ui/newpasswordfield'
import { SearchPicker } from '../../ui/picker'
import { FormDialog, showWarnings } from '../../ui/saving'
import { toast } from '../../ui/toast'
import { PersonFields } from '../profile/profileform'
import { RoleField, type CloseProps } from './cells'
import { findUsers, nothingSelected } from './finders'

/** Adds an existing user to an organisation, or creates a new user in it. */
export function NewMember({ orgId, ...dialog }: CloseProps & { orgId: number; onSaved: () => void }): JSX.Element {
  const [isNew, setNew] = useState(false)
  const [chosen, setChosen] = useState<Option>()
  const [person, bind] = useRecord({ login: '', name: '', email: '' })
  const [password, setPassword] = useState('')
  const [role, setRole] = useState('Viewer')
  const create = async (): Promise<Result<unknown>> => {
    const created = await createUser({ ...person, password, orgId })
    const assigned = created.ok && (await setMemberRole(orgId, created.value.id, role))
    if (assigned && !assigned.ok) toast(t('admin.roleNotSet', person.login, errorSentence(assigned.error)), { state: 'warning' })
    return created
  }
  const add = (): Promise<Result<unknown>> | Result<unknown> =>
    chosen ? addMember(orgId, chosen.value, role).then(showWarnings) : nothingSelected(t('admin.user'))
  return (
    <FormDialog
      {...dialog}
      narrow
      title={t('admin.addMember')}
      submitLabel={isNew ? t('admin.create') : t('admin.add')}
      save={isNew ? create : add}
    >
      {may('users:create') && (
        <span class="group">
          <Button label={t('admin.existingUser')} aria-pressed={!isNew} onClick={() => setNew(false)} />
          <Button label={t('admin.newUser')} aria-pressed={isNew} onClick={() => setNew(true)} />
        </span>
      )}
      {isNew ? (
        <>
          <PersonFields bind={bind} />
          <NewPasswordField label={t('login.password')} value={password} onValue={setPassword} />
        </>
      ) : (
        <SearchPicker label={t('admin.user')} find={findUsers} value={chosen} onValue={setChosen} />
      )}
      <RoleField value={role} onValue={setRole} />
    </FormDialog>
  )
}
