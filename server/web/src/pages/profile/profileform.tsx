import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { mapResult } from '../../api/lists'
import { changeProfile, confirmAddress, getUser, type Person, type Profile } from '../../api/people'
import { navigate, place } from '../../app/router'
import { loadSession } from '../../app/session'
import { Banner } from '../../ui/banner'
import { TextField } from '../../ui/field'
import { FormCard, useRecord, type Bind } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { reportResult } from '../../ui/saving'
import { useData } from '../../ui/usedata'
import { ExternalProfile } from './externalprofile'

export const PersonFields = ({ bind }: { bind: Bind<Person> }): JSX.Element => (
  <>
    <TextField {...bind('login')} label={t('admin.login')} required maxLength={190} autocomplete="off" spellcheck={false} />
    <TextField {...bind('name')} label={t('table.name')} maxLength={190} autocomplete="off" />
    <TextField {...bind('email')} label={t('admin.email')} maxLength={190} inputMode="email" autocomplete="off" />
  </>
)

const personOf = ({ login, name, email }: Person): Person => ({ login, name, email })

/** Without `userId`, edits the signed-in user. */
export function ProfileForm({ userId, person, onSaved }: { userId?: number; person: Profile; onSaved: () => void }): JSX.Element {
  const [draft, bind, onValue] = useRecord(personOf(person))
  return (
    <FormCard
      title={t('account.profile')}
      value={draft}
      shared={{ load: async () => mapResult(await getUser(userId?.toString()), personOf), onValue }}
      submitLabel={t('account.changeProfile')}
      save={() => changeProfile(userId, draft)}
      onSaved={onSaved}
    >
      <UnconfirmedNames profile={person} isOwn={userId === undefined} />
      <PersonFields bind={bind} />
    </FormCard>
  )
}

function UnconfirmedNames({ profile, isOwn }: { profile: Profile; isOwn: boolean }): JSX.Element | null {
  const fields = profile.unconfirmed ?? []
  if (fields.length === 0) return null
  const names = new Set(fields.map((field) => (field === 'login' ? profile.login : profile.email)))
  const isMailed = fields.includes('email') && document.querySelector<HTMLMetaElement>('meta[name=mail]')?.content === 'on'
  const ownAdvice = isMailed ? t('unconfirmed.byMail') : t('unconfirmed.byAdministrator')
  return (
    <Banner state="warning" word={t('unconfirmed.word', [...names].join(', '))}>
      {t('unconfirmed.effect')} {isOwn ? ownAdvice : t('unconfirmed.bySaving')}
    </Banner>
  )
}

/** The signed-in user's profile. The link that confirms an address leads here. */
export function OwnProfile(): JSX.Element {
  const own = useData('profile', (signal) => getUser(undefined, signal))
  const changed = (): void => {
    own.again()
    void loadSession()
  }
  const code = place.value.query.get('confirm')
  useEffect(() => {
    if (code)
      void reportResult(confirmAddress(code), t('unconfirmed.confirmed'), changed).then(() => navigate('profile', { replace: true }))
  }, [code])
  return (
    <Loaded data={own}>
      {(profile) => (profile.isExternal ? <ExternalProfile profile={profile} /> : <ProfileForm person={profile} onSaved={changed} />)}
    </Loaded>
  )
}
