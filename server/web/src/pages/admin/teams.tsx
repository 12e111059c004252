import type { JSX } from 'preact'
import { mapResult } from '../../api/lists'
import type { PageLoader } from '../../api/lists'
import { changeTeam, createTeam, deleteTeam, getTeam, listTeams, teamMembersOf, type Team, type TeamMember } from '../../api/people'
import { usagesOf, type SecuredResource } from '../../api/permissions'
import { ok } from '../../api/result'
import { navigate } from '../../app/router'
import { loadSession, may } from '../../app/session'
import { Button } from '../../ui/button'
import { TextField } from '../../ui/field'
import { FormCard, useRecord, type Bind } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { PagedList, usePages } from '../../ui/pagedlist'
import { FormDialog } from '../../ui/saving'
import { useData } from '../../ui/usedata'
import type { SubpageParams } from '../area'
import { teamColumns } from '../profile/memberships'
import { PreferencesCard } from '../profile/preferencesform'
import { AddButton, EntryHeader, NameField, personColumns, type CloseProps } from './cells'
import { confirmAndDelete } from './deletion'
import { grantColumns, NewGrant, type GrantEntry } from './grants'
import { TeamGroups } from './teamgroups'

const TEAM_ADMIN = 4
const noTeams: PageLoader<Team> = () => Promise.resolve(ok({ rows: [], total: 0 }))

export function TeamList({ adding }: SubpageParams): JSX.Element {
  const pages = usePages(may('teams:read') ? listTeams : noTeams)
  const actions = may('teams:create') && (
    <AddButton label={t('admin.newTeam')} open={adding}>
      {(close) => <NewTeam onClose={close} />}
    </AddButton>
  )
  const about = t('admin.teamsAbout')
  return (
    <PagedList
      label={t('admin.teams')}
      pages={pages}
      columns={teamColumns()}
      keyOf={(one) => String(one.id)}
      actions={actions}
      about={about}
    />
  )
}

const TeamFields = ({ bind }: { bind: Bind<{ name: string; email: string }> }): JSX.Element => (
  <>
    <NameField {...bind('name')} />
    <TextField {...bind('email')} label={t('admin.email')} inputMode="email" autocomplete="off" />
  </>
)

async function openNew({ teamId }: { teamId: number }): Promise<void> {
  await loadSession() // the creator of a team becomes its admin
  navigate(`org/teams/edit/${teamId}`)
}

function NewTeam({ onClose }: CloseProps): JSX.Element {
  const [draft, bind] = useRecord({ name: '', email: '' })
  return (
    <FormDialog
      narrow
      title={t('admin.newTeam')}
      submitLabel={t('admin.create')}
      save={() => createTeam(draft)}
      onSaved={(created) => void openNew(created)}
      onClose={onClose}
    >
      <TeamFields bind={bind} />
    </FormDialog>
  )
}

const remove = ({ id, name }: Team): Promise<void> =>
  confirmAndDelete({
    name,
    effect: t('admin.deleteTeamEffect'),
    uses: usagesOf(`teams/${id}`),
    remove: () => deleteTeam(id),
    onDone: () => navigate('org/teams'),
  })

export function TeamPage({ params }: SubpageParams): JSX.Element {
  const stored = useData('team', (signal) => getTeam(params['id'] ?? '', signal))
  return (
    <Loaded data={stored}>
      {(team) => (
        <>
          <EntryHeader name={team.name}>
            {may('teams:delete') && <Button kind="danger" label={t('browse.deleteAsk')} onClick={() => void remove(team)} />}
          </EntryHeader>
          <div class="record-columns">
            <div class="stack">
              <TeamMembers id={team.id} />
              {may('teams.permissions:read') && <TeamGroups teamId={team.id} />}
            </div>
            {may('teams:write') && <TeamSettings team={team} onSaved={stored.again} />}
          </div>
        </>
      )}
    </Loaded>
  )
}

function TeamSettings({ team, onSaved }: { team: Team; onSaved: () => void }): JSX.Element {
  const [draft, bind, onValue] = useRecord({ name: team.name, email: team.email })
  const load = async () => mapResult(await getTeam(String(team.id)), ({ name, email }) => ({ name, email }))
  return (
    <div class="stack">
      <FormCard title={t('admin.team')} value={draft} shared={{ load, onValue }} save={() => changeTeam(team.id, draft)} onSaved={onSaved}>
        <TeamFields bind={bind} />
      </FormCard>
      <PreferencesCard owner={`teams/${team.id}`} title={t('admin.defaults')} />
    </div>
  )
}

function TeamMembers({ id }: { id: number }): JSX.Element {
  const pages = usePages(teamMembersOf(id))
  const resource: SecuredResource = { kind: 'teams', uid: String(id) }
  const isManaged = may('teams.permissions:write')
  const entryOf = ({ userId, login, permission }: TeamMember): GrantEntry => ({
    grantee: { userId },
    name: login,
    permission: permission === TEAM_ADMIN ? 'Admin' : 'Member',
    isManaged,
  })
  const columns = [...personColumns<TeamMember>((one) => one.userId).slice(0, 2), ...grantColumns(resource, entryOf, pages.again)]
  const actions = isManaged && (
    <AddButton label={t('admin.addMember')}>
      {(close) => <NewGrant title={t('admin.addMember')} resource={resource} onSaved={pages.again} onClose={close} />}
    </AddButton>
  )
  return <PagedList label={t('admin.members')} pages={pages} columns={columns} keyOf={(one) => String(one.userId)} actions={actions} />
}
