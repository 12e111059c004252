import type { JSX } from 'preact'
import { user } from '../../app/session'
import { t } from '../../ui/i18n'
import { PROFILE_TABS } from '../admin/tabs'
import { Area, type SubpageRoute } from '../area'
import { LocalUserOnly } from './externalprofile'
import { OwnMemberships } from './memberships'
import { PasswordForm } from './passwordform'
import { PreferencesForm } from './preferencesform'
import { Sessions } from './sessions'

const SPOTS: SubpageRoute[] = [
  { pattern: 'profile/password', tab: 'profile/password', component: () => <LocalUserOnly><PasswordForm /></LocalUserOnly> },
  { pattern: 'profile/sessions', tab: 'profile/sessions', component: () => <Sessions /> },
  { pattern: 'profile/select-org', tab: 'profile/select-org', component: OwnMemberships },
  { pattern: 'profile/*', tab: 'profile', component: PreferencesForm },
]

/** The signed-in person's own page. */
export default function ProfilePage(): JSX.Element {
  return <Area name="profile" title={user.value?.name || user.value?.login || t('account.menu')} tabs={PROFILE_TABS} routes={SPOTS} />
}
