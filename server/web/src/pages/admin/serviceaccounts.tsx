import type { JSX } from 'preact'
import { mapResult } from '../../api/lists'
import { changeAccount, createAccount, deleteAccount, getAccount, listAccounts, type ServiceAccount } from '../../api/people'
import { usagesOf } from '../../api/permissions'
import { ok, type Result } from '../../api/result'
import { navigate } from '../../app/router'
import { may } from '../../app/session'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { Check } from '../../ui/field'
import { countText } from '../../ui/format'
import { FormCard, useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { PagedList, usePages } from '../../ui/pagedlist'
import { FormDialog } from '../../ui/saving'
import type { Column } from '../../ui/table'
import { useData } from '../../ui/usedata'
import type { SubpageParams } from '../area'
import { AddButton, EntryHeader, NameCell, NameField, RoleField, roleText, type CloseProps } from './cells'
import { confirmAndDelete } from './deletion'
import { Permissions } from './permissions'
import { Tokens } from './tokens'
import { AccessOf } from './accessexplanation'

export function AccountList({ adding }: SubpageParams): JSX.Element {
  const columns: Column<ServiceAccount>[] = [
    {
      id: 'name',
      title: t('table.name'),
      cell: (one) => <NameCell name={one.name} path={`org/serviceaccounts/${one.id}`} badge={one.isDisabled && t('admin.disabled')} />,
    },
    { id: 'login', title: t('admin.login'), hide: 'phone', cell: (one) => <span class="soft">{one.login}</span> },
    { id: 'role', title: t('admin.role'), cell: (one) => roleText(one.role) },
    { id: 'tokens', title: t('admin.tokens'), number: true, cell: (one) => countText(one.tokens) },
  ]
  const actions = may('serviceaccounts:create') && (
    <AddButton label={t('admin.newAccount')} open={adding}>
      {(close) => <NewAccount onClose={close} />}
    </AddButton>
  )
  const about = t('admin.accountsAbout')
  return (
    <PagedList
      label={t('admin.accounts')}
      pages={usePages(listAccounts)}
      columns={columns}
      keyOf={(one) => String(one.id)}
      actions={actions}
      about={about}
    />
  )
}

function NewAccount({ onClose }: CloseProps): JSX.Element {
  const [draft, bind] = useRecord({ name: '', role: 'Viewer' })
  return (
    <FormDialog
      narrow
      title={t('admin.newAccount')}
      submitLabel={t('admin.create')}
      save={() => createAccount(draft)}
      onSaved={({ id }) => navigate(`org/serviceaccounts/${id}`)}
      onClose={onClose}
    >
      <NameField {...bind('name')} />
      <RoleField {...bind('role')} />
    </FormDialog>
  )
}

export function AccountPage({ params }: SubpageParams): JSX.Element {
  const stored = useData('account', (signal) => getAccount(params['id'] ?? '', signal))
  return <Loaded data={stored}>{(account) => <AccountDetails account={account} onChanged={stored.again} />}</Loaded>
}

const remove = ({ id, orgId, name, tokens }: ServiceAccount): Promise<void> =>
  confirmAndDelete({
    name,
    effect: t('admin.deleteAccountEffect'),
    uses: may('org.users:read')
      ? usagesOf(`orgs/${orgId}/users/${id}`)
      : Promise.resolve(ok([{ kind: 'tokens', count: tokens, titles: [] }])),
    remove: () => deleteAccount(id),
    onDone: () => navigate('org/serviceaccounts'),
  })

const editableOf = ({ name, role, isDisabled }: ServiceAccount) => ({ name, role, isDisabled })

function AccountDetails({ account, onChanged }: { account: ServiceAccount; onChanged: () => void }): JSX.Element {
  const [draft, bind, setDraft] = useRecord(editableOf(account))
  const { name, role, isDisabled } = draft
  const onValue = (merged: typeof draft): void => {
    setDraft(merged)
    onChanged()
  }
  const load = async () => mapResult(await getAccount(String(account.id)), editableOf)
  // A user who manages an account with a higher role than their own may not send that role.
  const save = (): Promise<Result<null>> => changeAccount(account.id, { name, isDisabled, ...(role === account.role ? {} : { role }) })
  return (
    <>
      <EntryHeader name={account.name} badge={account.isDisabled && t('admin.disabled')}>
        {may('serviceaccounts:delete') && <Button kind="danger" label={t('browse.deleteAsk')} onClick={() => void remove(account)} />}
      </EntryHeader>
      <Tokens accountId={account.id} onChanged={onChanged} />
      <div class="record-columns">
        <FormCard title={t('admin.account')} value={draft} shared={{ load, onValue }} save={save} onSaved={onChanged}>
          <NameField {...bind('name')} />
          <RoleField {...bind('role')} />
          <Check label={t('admin.accountDisabled')} checked={isDisabled} onChecked={bind('isDisabled').onValue} />
        </FormCard>
        <div class="stack">
          {may('serviceaccounts.permissions:read') && <Permissions kind="serviceaccounts" uid={String(account.id)} />}
          {may('folders.permissions:read') && (
            <Card title={t('why.title')}>
              <div class="card-body">
                <AccessOf userId={account.id} reloadKey={account} />
              </div>
            </Card>
          )}
        </div>
      </div>
    </>
  )
}
