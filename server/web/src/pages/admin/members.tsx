import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { membersOf, removeMember, setMemberRole, type Member, type Membership } from '../../api/people'
import { usagesOf } from '../../api/permissions'
import type { Result } from '../../api/result'
import { url } from '../../app/router'
import { loadSession, may, organisationId, user } from '../../app/session'
import { ask } from '../../ui/ask'
import type { Option } from '../../ui/choiceprops'
import { Dialog } from '../../ui/dialog'
import { t } from '../../ui/i18n'
import { PagedList, usePages } from '../../ui/pagedlist'
import { SearchPicker, type Finder } from '../../ui/picker'
import { FormDialog, reportResult } from '../../ui/saving'
import type { Column } from '../../ui/table'
import {
  actionsColumn,
  AddButton,
  personColumns,
  RoleField,
  roleOptions,
  roleText,
  RowAction,
  timeColumn,
  ValueMenu,
  type CloseProps,
} from './cells'
import { confirmAndRemove } from './deletion'
import { nothingSelected } from './finders'
import { NewMember } from './newmember'
import { AccessOf } from './accessexplanation'

export const OwnMembers = (): JSX.Element => <Members orgId={organisationId.value ?? 0} />

/** The members of an organisation and their roles. */
export function Members({ orgId }: { orgId: number }): JSX.Element {
  const pages = usePages(membersOf(orgId))
  const [explained, setExplained] = useState<Member>()
  const isOwn = orgId === organisationId.value
  const columns: Column<Member>[] = [
    ...personColumns<Member>((one) => one.userId),
    { id: 'role', title: t('admin.role'), cell: (one) => <MemberRole {...one} orgId={orgId} name={one.login} onChanged={pages.again} /> },
    timeColumn(t('sessions.seen'), (one) => one.lastSeenAt),
    actionsColumn((one) => (
      <>
        {isOwn && may('folders.permissions:read') && <RowAction label={t('admin.access')} of={one.login} run={() => setExplained(one)} />}
        <RowAction label={t('admin.remove')} of={one.login} run={() => removeMembership(orgId, one.userId, one.login, pages.again)} />
      </>
    )),
  ]
  const actions = (
    <>
      {isOwn && (
        <a class="btn" href={url('org/users/invite')}>
          {t('admin.invite')}
        </a>
      )}
      {may('users:read') && (
        <AddButton label={t('admin.addMember')}>{(close) => <NewMember orgId={orgId} onSaved={pages.again} onClose={close} />}</AddButton>
      )}
    </>
  )
  return (
    <>
      <PagedList label={t('admin.members')} pages={pages} columns={columns} keyOf={(one) => String(one.userId)} actions={actions} />
      {explained && (
        <Dialog title={t('why.of', explained.login)} onClose={() => setExplained(undefined)}>
          <AccessOf userId={explained.userId} />
        </Dialog>
      )}
    </>
  )
}

type RoleProps = Membership & { userId: number; isExternallySynced: boolean | undefined; onChanged: () => void }

const SyncedRole = ({ role }: { role: string }): JSX.Element => (
  <span class="row nowrap">
    {roleText(role)}
    <span class="badge" data-tip={t('auth.syncedHelp')}>
      {t('auth.synced')}
    </span>
  </span>
)

export function MemberRole({ orgId, userId, name, role, isExternallySynced, onChanged }: RoleProps): JSX.Element {
  if (isExternallySynced) return <SyncedRole role={role} />
  const change = async (newRole: string): Promise<void> => {
    const isOwn = userId === user.value?.id
    const question = { title: t('admin.ownRoleTitle'), effect: t('admin.ownRoleEffect'), act: t('admin.ownRole'), danger: true }
    if (newRole === role || (isOwn && !may('users:write') && !(await ask(question)))) return
    await reportResult(setMemberRole(orgId, userId, newRole), t('admin.saved'), onChanged)
    if (isOwn) await loadSession()
  }
  return <ValueMenu label={t('admin.roleOf', name)} options={roleOptions()} value={role} onValue={(newRole) => void change(newRole)} />
}

export const removeMembership = (orgId: number, userId: number, login: string, onDone: () => void): Promise<void> =>
  confirmAndRemove({
    name: login,
    effect: t('admin.removeMemberEffect'),
    uses: usagesOf(`orgs/${orgId}/users/${userId}`),
    remove: () => removeMember(orgId, userId),
    onDone,
  })

type Props = CloseProps & {
  title: string
  label: string
  find: Finder
  add: (chosen: string, role: string) => Promise<Result<unknown>>
  onSaved: () => void
}

/** Adds a user to the selected organisation. */
export function NewMembership({ label, find, add, ...dialog }: Props): JSX.Element {
  const [chosen, setChosen] = useState<Option>()
  const [role, setRole] = useState('Viewer')
  return (
    <FormDialog {...dialog} narrow submitLabel={t('admin.add')} save={() => (chosen ? add(chosen.value, role) : nothingSelected(label))}>
      <SearchPicker label={label} find={find} value={chosen} onValue={setChosen} />
      <RoleField value={role} onValue={setRole} />
    </FormDialog>
  )
}
