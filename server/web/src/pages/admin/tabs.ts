// The tabs of the administration and dashboards pages. The command palette links to them too.
import { url } from '../../app/router'
import { may } from '../../app/session'
import { msg, t, type PlainId } from '../../ui/i18n'
import type { Tab } from '../../ui/tabs'

/** `needs`: the user must have one of these actions. `add`: the command for adding an item. */
export type AreaTab = { path: string; name: PlainId; needs?: string[]; add?: { path: string; name: PlainId; needs: string } }

export const ADMIN_TABS: AreaTab[] = [
  { path: 'org/users', name: msg('admin.members'), needs: ['org.users:read'] },
  {
    path: 'org/invites',
    name: msg('admin.invitations'),
    needs: ['org.users:add'],
    add: { path: 'org/users/invite', name: msg('admin.invite'), needs: 'org.users:add' },
  },
  {
    path: 'org/teams',
    name: msg('admin.teams'),
    needs: ['teams:read', 'teams:create'],
    add: { path: 'org/teams/new', name: msg('admin.newTeam'), needs: 'teams:create' },
  },
  {
    path: 'org/serviceaccounts',
    name: msg('admin.accounts'),
    needs: ['serviceaccounts:read'],
    add: { path: 'org/serviceaccounts/create', name: msg('admin.newAccount'), needs: 'serviceaccounts:create' },
  },
  { path: 'org', name: msg('admin.thisOrganisation'), needs: ['orgs:write'] },
  {
    path: 'admin/users',
    name: msg('admin.users'),
    needs: ['users:read'],
    add: { path: 'admin/users/create', name: msg('admin.newUser'), needs: 'users:create' },
  },
  {
    path: 'admin/orgs',
    name: msg('admin.organisations'),
    needs: ['orgs:delete'],
    add: { path: 'org/new', name: msg('admin.newOrganisation'), needs: 'orgs:create' },
  },
  { path: 'admin/authentication', name: msg('auth.title'), needs: ['settings:write'] },
  { path: 'api-docs', name: msg('admin.apiDocs') },
]

export const DASHBOARD_TABS: AreaTab[] = [
  { path: 'dashboards', name: msg('collections.browse') },
  {
    path: 'playlists',
    name: msg('collections.playlists'),
    needs: ['playlists:read'],
    add: { path: 'playlists/new', name: msg('collections.newPlaylist'), needs: 'playlists:write' },
  },
  {
    path: 'library-panels',
    name: msg('collections.library'),
    needs: ['library.panels:read'],
    add: { path: 'library-panels/new', name: msg('collections.newPanel'), needs: 'library.panels:create' },
  },
  {
    path: 'reports',
    name: msg('reports.title'),
    needs: ['reports:read'],
    add: { path: 'reports/new', name: msg('reports.new'), needs: 'reports:create' },
  },
  { path: 'dashboard/snapshots', name: msg('collections.snapshots'), needs: ['snapshots:read'] },
  { path: 'dashboard/public', name: msg('collections.public'), needs: ['dashboards.public:write'] },
  { path: 'dashboard/recently-deleted', name: msg('trash.title'), needs: ['dashboards:delete'] },
]

export const PROFILE_TABS: AreaTab[] = [
  { path: 'profile', name: msg('account.preferences') },
  { path: 'profile/password', name: msg('account.password') },
  { path: 'profile/sessions', name: msg('account.sessions') },
  { path: 'profile/select-org', name: msg('account.memberships') },
]

export const tabsOf = (places: AreaTab[]): Tab[] =>
  places
    .filter(({ needs }) => needs?.some((action) => may(action)) ?? true)
    .map(({ path, name }) => ({ id: path, label: t(name), href: url(path) }))
