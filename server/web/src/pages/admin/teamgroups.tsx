import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { addTeamGroup, removeTeamGroup, teamGroupsOf, type TeamGroup } from '../../api/people'
import { may } from '../../app/session'
import { Card } from '../../ui/card'
import { TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { FormDialog } from '../../ui/saving'
import { Table, type Column } from '../../ui/table'
import { useData } from '../../ui/usedata'
import { actionsColumn, AddButton, RowAction, type CloseProps } from './cells'
import { confirmAndRemove } from './deletion'

/** Team sync: the groups at an identity provider whose members belong to the team. */
export function TeamGroups({ teamId }: { teamId: number }): JSX.Element {
  const groups = useData('groups', (signal) => teamGroupsOf(teamId, signal))
  const mayEdit = may('teams.permissions:write')
  const remove = (name: string): Promise<void> =>
    confirmAndRemove({ name, effect: t('auth.removeGroupEffect'), remove: () => removeTeamGroup(teamId, name), onDone: groups.again })
  const columns: Column<TeamGroup>[] = [
    { id: 'group', title: t('auth.group'), cell: (one) => one.groupId },
    actionsColumn(({ groupId }) => mayEdit && <RowAction label={t('admin.remove')} of={groupId} run={() => remove(groupId)} />),
  ]
  const addButton = mayEdit && (
    <AddButton small label={t('auth.addGroup')}>
      {(close) => <NewGroup teamId={teamId} onSaved={groups.again} onClose={close} />}
    </AddButton>
  )
  return (
    <Card title={t('auth.teamGroups')} aside={addButton} class="records">
      <p class="card-body soft">{t('auth.teamGroupsAbout')}</p>
      <Loaded data={groups}>
        {(rows) => rows.length > 0 && <Table label={t('auth.teamGroups')} columns={columns} rows={rows} keyOf={(one) => one.groupId} />}
      </Loaded>
    </Card>
  )
}

function NewGroup({ teamId, ...dialog }: CloseProps & { teamId: number; onSaved: () => void }): JSX.Element {
  const [group, setGroup] = useState('')
  return (
    <FormDialog {...dialog} narrow title={t('auth.addGroup')} submitLabel={t('admin.add')} save={() => addTeamGroup(teamId, group.trim())}>
      <TextField
        label={t('auth.group')}
        help={t('auth.groupHelp')}
        value={group}
        onValue={setGroup}
        required
        autocomplete="off"
        spellcheck={false}
      />
    </FormDialog>
  )
}
