import type { ComponentChildren, JSX } from 'preact'
import { getUser, type Profile } from '../../api/people'
import { Card } from '../../ui/card'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { useData } from '../../ui/usedata'

/** The read-only profile of a user who signs in through an identity provider. */
export function ExternalProfile({ profile }: { profile: Profile }): JSX.Element {
  return (
    <Card title={t('account.profile')}>
      <div class="card-body stack">
        <dl class="record-facts">
          <dt>{t('admin.login')}</dt>
          <dd>{profile.login}</dd>
          <dt>{t('table.name')}</dt>
          <dd>{profile.name}</dd>
          <dt>{t('admin.email')}</dt>
          <dd>{profile.email}</dd>
        </dl>
        <p class="soft">{t('auth.managedProfile', profile.authLabels.join(', '))}</p>
      </div>
    </Card>
  )
}

/** Replaces its children with the read-only profile if the signed-in user is external. */
export function LocalUserOnly({ children }: { children: ComponentChildren }): JSX.Element {
  const own = useData('profile', (signal) => getUser(undefined, signal))
  return <Loaded data={own}>{(profile) => (profile.isExternal ? <ExternalProfile profile={profile} /> : children)}</Loaded>
}
