import type { JSX } from 'preact'
import { t } from '../../ui/i18n'
import { Area, type SubpageRoute } from '../area'
import { Invitations } from './invitations'
import { OwnMembers } from './members'
import { OrganisationList, OrganisationPage, OwnOrganisation } from './organisations'
import { ADMIN_TABS, tabsOf } from './tabs'
import { AccountList, AccountPage } from './serviceaccounts'
import { TeamList, TeamPage } from './teams'
import { UserPage } from './user'
import { UserList } from './users'

const ROUTES: SubpageRoute[] = [
  { pattern: 'org', tab: 'org', component: OwnOrganisation },
  { pattern: 'org/users', tab: 'org/users', component: OwnMembers },
  { pattern: 'org/users/invite', tab: 'org/invites', component: Invitations, adding: true },
  { pattern: 'org/invites', tab: 'org/invites', component: Invitations },
  { pattern: 'org/teams', tab: 'org/teams', component: TeamList },
  { pattern: 'org/teams/new', tab: 'org/teams', component: TeamList, adding: true },
  { pattern: 'org/teams/edit/:id/:tab?', tab: 'org/teams', component: TeamPage },
  { pattern: 'org/serviceaccounts', tab: 'org/serviceaccounts', component: AccountList },
  { pattern: 'org/serviceaccounts/create', tab: 'org/serviceaccounts', component: AccountList, adding: true },
  { pattern: 'org/serviceaccounts/:id', tab: 'org/serviceaccounts', component: AccountPage },
  { pattern: 'admin/users', tab: 'admin/users', component: UserList },
  { pattern: 'admin/users/create', tab: 'admin/users', component: UserList, adding: true },
  { pattern: 'admin/users/edit/:id', tab: 'admin/users', component: UserPage },
  { pattern: 'admin/orgs', tab: 'admin/orgs', component: OrganisationList },
  { pattern: 'org/new', tab: 'admin/orgs', component: OrganisationList, adding: true },
  { pattern: 'admin/orgs/edit/:id', tab: 'admin/orgs', component: OrganisationPage },
]

/** Users, teams, service accounts and organisations. The path `admin` shows the first list that the user may see. */
export default function AdministrationPage(): JSX.Element {
  const first = ROUTES.find((route) => route.pattern === tabsOf(ADMIN_TABS)[0]?.id) ?? { tab: 'org/users', component: OwnMembers }
  return <Area name="admin" title={t('nav.admin')} tabs={ADMIN_TABS} routes={[...ROUTES, { ...first, pattern: 'admin' }]} />
}
