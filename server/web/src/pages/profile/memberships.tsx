import type { JSX } from 'preact'
import { membershipsOf, switchOrganisation, teamsOf, type Membership, type Team } from '../../api/people'
import { url } from '../../app/router'
import { organisationId } from '../../app/session'
import { Card } from '../../ui/card'
import { countText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { reportResult } from '../../ui/saving'
import { Table, type Column } from '../../ui/table'
import { useData } from '../../ui/usedata'
import { actionsColumn, NameCell, roleText, RowAction } from '../admin/cells'

export const teamColumns = (): Column<Team>[] => [
  { id: 'name', title: t('table.name'), cell: (one) => <NameCell name={one.name} path={`org/teams/edit/${one.id}`} /> },
  { id: 'email', title: t('admin.email'), hide: 'phone', cell: (one) => <span class="soft">{one.email}</span> },
  { id: 'members', title: t('admin.members'), number: true, cell: (one) => countText(one.memberCount) },
]

/** Teams in the current organisation. Without `userId`, those of the signed-in user. */
export function TeamsCard({ userId }: { userId?: number }): JSX.Element {
  const teams = useData('teams', (signal) => teamsOf(userId, signal))
  return (
    <Card title={t('admin.teams')} class="records">
      <Loaded data={teams}>
        {(rows) =>
          rows.length === 0 ? (
            <p class="card-body soft">{t('paged.none')}</p>
          ) : (
            <Table label={t('admin.teams')} columns={teamColumns()} rows={rows} keyOf={(one) => String(one.id)} />
          )
        }
      </Loaded>
    </Card>
  )
}

/** Reloads the page, so that no data of the previous organisation remains. */
const switchTo = ({ orgId, name }: Membership): Promise<void> =>
  reportResult(switchOrganisation(orgId), name, () => location.assign(url('')))

export function OwnMemberships(): JSX.Element {
  const memberships = useData('memberships', (signal) => membershipsOf(undefined, signal))
  const columns: Column<Membership>[] = [
    {
      id: 'name',
      title: t('table.name'),
      cell: (one) => <NameCell name={one.name} badge={one.orgId === organisationId.value && t('admin.current')} />,
    },
    { id: 'role', title: t('admin.role'), cell: (one) => roleText(one.role) },
    actionsColumn(
      (one) => one.orgId !== organisationId.value && <RowAction label={t('account.switch')} of={one.name} run={() => switchTo(one)} />,
    ),
  ]
  return (
    <div class="record-columns">
      <Card title={t('admin.organisations')} class="records">
        <Loaded data={memberships}>
          {(rows) => <Table label={t('admin.organisations')} columns={columns} rows={rows} keyOf={(one) => String(one.orgId)} />}
        </Loaded>
      </Card>
      <TeamsCard />
    </div>
  )
}
