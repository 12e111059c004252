import type { JSX } from 'preact'
import { t } from '../../ui/i18n'
import { Area, type Spot } from '../area'
import { Invitations } from './invitations'
import { OwnMembers } from './members'
import { OrganisationList, OrganisationPage, OwnOrganisation } from './organisations'
import { ADMIN_PLACES, tabsOf } from './places'
import { AccountList, AccountPage } from './serviceaccounts'
import { TeamList, TeamPage } from './teams'
import { UserPage } from './user'
import { UserList } from './users'

const SPOTS: Spot[] = [
  { pattern: 'org', tab: 'org', part: OwnOrganisation },
  { pattern: 'org/users', tab: 'org/users', part: OwnMembers },
  { pattern: 'org/users/invite', tab: 'org/invites', part: Invitations, adding: true },
  { pattern: 'org/invites', tab: 'org/invites', part: Invitations },
  { pattern: 'org/teams', tab: 'org/teams', part: TeamList },
  { pattern: 'org/teams/new', tab: 'org/teams', part: TeamList, adding: true },
  { pattern: 'org/teams/edit/:id/:tab?', tab: 'org/teams', part: TeamPage },
  { pattern: 'org/serviceaccounts', tab: 'org/serviceaccounts', part: AccountList },
  { pattern: 'org/serviceaccounts/create', tab: 'org/serviceaccounts', part: AccountList, adding: true },
  { pattern: 'org/serviceaccounts/:id', tab: 'org/serviceaccounts', part: AccountPage },
  { pattern: 'admin/users', tab: 'admin/users', part: UserList },
  { pattern: 'admin/users/create', tab: 'admin/users', part: UserList, adding: true },
  { pattern: 'admin/users/edit/:id', tab: 'admin/users', part: UserPage },
  { pattern: 'admin/orgs', tab: 'admin/orgs', part: OrganisationList },
  { pattern: 'org/new', tab: 'admin/orgs', part: OrganisationList, adding: true },
  { pattern: 'admin/orgs/edit/:id', tab: 'admin/orgs', part: OrganisationPage },
]

/** People and programs, and what they belong to. `admin` itself shows the first list that one may see. */
export default function AdministrationPage(): JSX.Element {
  const first = SPOTS.find((spot) => spot.pattern === tabsOf(ADMIN_PLACES)[0]?.id) ?? { tab: 'org/users', part: OwnMembers }
  return <Area name="admin" title={t('nav.admin')} places={ADMIN_PLACES} spots={[...SPOTS, { ...first, pattern: 'admin' }]} />
}
