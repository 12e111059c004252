import type { JSX } from 'preact'
import { changeProfile, type Person } from '../../api/people'
import { TextField } from '../../ui/field'
import { FormCard, useRecord, type Bind } from '../../ui/formcard'
import { t } from '../../ui/i18n'

export const PersonFields = ({ bind }: { bind: Bind<Person> }): JSX.Element => (
  <>
    <TextField {...bind('login')} label={t('admin.login')} required maxLength={190} autocomplete="off" spellcheck={false} />
    <TextField {...bind('name')} label={t('table.name')} maxLength={190} autocomplete="off" />
    <TextField {...bind('email')} label={t('admin.email')} maxLength={190} inputMode="email" autocomplete="off" />
  </>
)

/** Without `userId`, edits the signed-in user. */
export function ProfileForm({ userId, person, onSaved }: { userId?: number; person: Person; onSaved: () => void }): JSX.Element {
  const [draft, bind] = useRecord(person)
  return (
    <FormCard
      title={t('account.profile')}
      submitLabel={t('account.changeProfile')}
      save={() => changeProfile(userId, draft)}
      onSaved={onSaved}
    >
      <PersonFields bind={bind} />
    </FormCard>
  )
}
