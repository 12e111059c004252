import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { mapResult } from '../../api/lists'
import {
  addMember,
  deleteUser,
  getUser,
  membershipsOf,
  setDisabled,
  setPassword,
  setServerAdmin,
  type Membership,
  type Profile,
} from '../../api/people'
import { usagesOf, type Usage } from '../../api/permissions'
import type { Result } from '../../api/result'
import { navigate } from '../../app/router'
import { loadSession, may, organisationId } from '../../app/session'
import { ask } from '../../ui/ask'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { FormCard } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { NewPasswordField } from '../../ui/newpasswordfield'
import { Loaded } from '../../ui/loaded'
import { reportResult, showWarnings } from '../../ui/saving'
import { Table, type Column } from '../../ui/table'
import { useData, type Data } from '../../ui/usedata'
import type { SubpageParams } from '../area'
import { ExternalProfile } from '../profile/externalprofile'
import { TeamsCard } from '../profile/memberships'
import { ProfileForm } from '../profile/profileform'
import { Sessions } from '../profile/sessions'
import { actionsColumn, AddButton, EntryHeader, NameCell, RowAction } from './cells'
import { confirmAndDelete, namedUsage } from './deletion'
import { findOrganisations } from './finders'
import { removeMembership, MemberRole, NewMembership } from './members'
import { AccessOf } from './accessexplanation'

export function UserPage({ params }: SubpageParams): JSX.Element {
  const stored = useData('user', (signal) => getUser(params['id'] ?? '', signal))
  const changed = (): void => {
    stored.again()
    void loadSession()
  }
  return <Loaded data={stored}>{(profile) => <UserDetails profile={profile} onChanged={changed} />}</Loaded>
}

type Props = { profile: Profile; onChanged: () => void }

function UserDetails({ profile, onChanged }: Props): JSX.Element {
  const { id, login, isDisabled } = profile
  const memberships = useData('memberships', (signal) => membershipsOf(id, signal))
  const [passwords, setPasswords] = useState(0)
  const isHere = memberships.value?.some((one) => one.orgId === organisationId.value)
  return (
    <>
      <EntryHeader
        name={login}
        labels={profile.authLabels}
        badge={isDisabled ? t('admin.disabled') : profile.isGrafanaAdmin && t('admin.serverAdmin')}
      >
        {memberships.value && <UserActions profile={profile} memberships={memberships.value} onChanged={onChanged} />}
      </EntryHeader>
      <div class="record-columns">
        <div class="stack">
          {profile.isExternal ? <ExternalProfile profile={profile} /> : <ProfileForm userId={id} person={profile} onSaved={onChanged} />}
          {!profile.isExternal && <NewPassword key={passwords} id={id} onSaved={() => setPasswords(passwords + 1)} />}
        </div>
        <div class="stack">
          <Memberships profile={profile} memberships={memberships} />
          {isHere && <TeamsCard userId={id} />}
          {isHere && may('folders.permissions:read') && (
            <Card title={t('why.title')}>
              <div class="card-body">
                <AccessOf userId={id} reloadKey={[profile, memberships.value]} />
              </div>
            </Card>
          )}
          <Sessions key={`${passwords} ${isDisabled}`} userId={id} />
        </div>
      </div>
    </>
  )
}

function UserActions({
  profile: { id, login, isDisabled, isGrafanaAdmin, isGrafanaAdminExternallySynced },
  memberships,
  onChanged,
}: Props & { memberships: Membership[] }): JSX.Element {
  const promotion = isGrafanaAdmin ? t('admin.demote') : t('admin.promote')
  const promote = async (): Promise<void> => {
    const effect = t('admin.promoteEffect')
    if (await ask({ title: login, effect, act: promotion }))
      await reportResult(setServerAdmin(id, !isGrafanaAdmin), t('admin.saved'), onChanged)
  }
  const disable = async (): Promise<void> => {
    const question = { title: login, effect: t('admin.disableEffect'), act: t('admin.disable'), danger: true }
    if (isDisabled || (await ask(question))) await reportResult(setDisabled(id, !isDisabled), t('admin.saved'), onChanged)
  }
  const uses = async (): Promise<Result<Usage[]>> =>
    mapResult(await usagesOf(`users/${id}`), (found) => [
      namedUsage(
        'organisations',
        memberships.map((one) => one.name),
      ),
      ...found,
    ])
  const remove = (): Promise<void> =>
    confirmAndDelete({
      name: login,
      effect: t('admin.deleteUserEffect'),
      uses: uses(),
      remove: () => deleteUser(id),
      onDone: () => navigate('admin/users'),
    })
  return (
    <>
      <Button
        label={promotion}
        disabledReason={isGrafanaAdminExternallySynced ? t('auth.syncedHelp') : undefined}
        onClick={() => void promote()}
      />
      <Button label={isDisabled ? t('admin.enable') : t('admin.disable')} onClick={() => void disable()} />
      <Button kind="danger" label={t('browse.deleteAsk')} onClick={() => void remove()} />
    </>
  )
}

function NewPassword({ id, onSaved }: { id: number; onSaved: () => void }): JSX.Element {
  const [password, onValue] = useState('')
  return (
    <FormCard
      title={t('account.password')}
      value={password}
      submitLabel={t('password.change')}
      done={t('password.changed')}
      save={() => setPassword(id, password)}
      onSaved={onSaved}
    >
      <NewPasswordField label={t('password.new')} value={password} onValue={onValue} help={t('admin.passwordHelp')} />
    </FormCard>
  )
}

function Memberships({
  profile: { id, login, isExternallySynced },
  memberships,
}: {
  profile: Profile
  memberships: Data<Membership[]>
}): JSX.Element {
  const columns: Column<Membership>[] = [
    { id: 'name', title: t('table.name'), cell: (one) => <NameCell name={one.name} path={`admin/orgs/edit/${one.orgId}`} /> },
    {
      id: 'role',
      title: t('admin.role'),
      cell: (one) => <MemberRole {...one} userId={id} isExternallySynced={isExternallySynced} onChanged={memberships.again} />,
    },
    actionsColumn((one) => (
      <RowAction label={t('admin.remove')} of={one.name} run={() => removeMembership(one.orgId, id, login, memberships.again)} />
    )),
  ]
  const adder = !isExternallySynced && (
    <AddButton small label={t('admin.join')}>
      {(close) => (
        <NewMembership
          title={t('admin.join')}
          label={t('datasources.organization')}
          find={findOrganisations}
          add={(orgId, role) => addMember(Number(orgId), login, role).then(showWarnings)}
          onSaved={memberships.again}
          onClose={close}
        />
      )}
    </AddButton>
  )
  return (
    <Card title={t('admin.organisations')} aside={adder} class="records">
      <Loaded data={memberships}>
        {(rows) => <Table label={t('admin.organisations')} columns={columns} rows={rows} keyOf={(one) => String(one.orgId)} />}
      </Loaded>
    </Card>
  )
}
