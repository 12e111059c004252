import type { JSX } from 'preact'
import { changeAccount, createAccount, deleteAccount, getAccount, listAccounts, type ServiceAccount } from '../../api/people'
import { usesOf } from '../../api/permissions'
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
import type { SpotProps } from '../area'
import { Adder, EntryHead, Named, NameField, RoleField, roleText, type Closes } from './cells'
import { askAndDelete } from './deletion'
import { Permissions } from './permissions'
import { Tokens } from './tokens'
import { AccessOf } from './why'

export function AccountList({ adding }: SpotProps): JSX.Element {
  const columns: Column<ServiceAccount>[] = [
    {
      id: 'name',
      title: t('table.name'),
      cell: (one) => <Named name={one.name} path={`org/serviceaccounts/${one.id}`} badge={one.isDisabled && t('admin.disabled')} />,
    },
    { id: 'login', title: t('admin.login'), hide: 'phone', cell: (one) => <span class="soft">{one.login}</span> },
    { id: 'role', title: t('admin.role'), cell: (one) => roleText(one.role) },
    { id: 'tokens', title: t('admin.tokens'), number: true, cell: (one) => countText(one.tokens) },
  ]
  const acts = may('serviceaccounts:create') && (
    <Adder label={t('admin.newAccount')} open={adding}>
      {(close) => <NewAccount onClose={close} />}
    </Adder>
  )
  const about = t('admin.accountsAbout')
  return (
    <PagedList
      label={t('admin.accounts')}
      pages={usePages(listAccounts)}
      columns={columns}
      keyOf={(one) => String(one.id)}
      acts={acts}
      about={about}
    />
  )
}

function NewAccount({ onClose }: Closes): JSX.Element {
  const [draft, bind] = useRecord({ name: '', role: 'Viewer' })
  return (
    <FormDialog
      narrow
      title={t('admin.newAccount')}
      act={t('admin.create')}
      save={() => createAccount(draft)}
      onSaved={({ id }) => navigate(`org/serviceaccounts/${id}`)}
      onClose={onClose}
    >
      <NameField {...bind('name')} />
      <RoleField {...bind('role')} />
    </FormDialog>
  )
}

export function AccountPage({ params }: SpotProps): JSX.Element {
  const stored = useData('account', (signal) => getAccount(params['id'] ?? '', signal))
  return <Loaded data={stored}>{(account) => <AccountDetails account={account} onChanged={stored.again} />}</Loaded>
}

const remove = ({ id, orgId, name, tokens }: ServiceAccount): Promise<void> =>
  askAndDelete({
    name,
    effect: t('admin.deleteAccountEffect'),
    uses: may('org.users:read')
      ? usesOf(`orgs/${orgId}/users/${id}`)
      : Promise.resolve(ok([{ kind: 'tokens', count: tokens, titles: [] }])),
    remove: () => deleteAccount(id),
    onDone: () => navigate('org/serviceaccounts'),
  })

function AccountDetails({ account, onChanged }: { account: ServiceAccount; onChanged: () => void }): JSX.Element {
  const [{ name, role, isDisabled }, bind] = useRecord(account)
  // Who keeps an account above his own role may not name that role.
  const save = (): Promise<Result<null>> => changeAccount(account.id, { name, isDisabled, ...(role === account.role ? {} : { role }) })
  return (
    <>
      <EntryHead name={account.name} badge={account.isDisabled && t('admin.disabled')}>
        {may('serviceaccounts:delete') && <Button kind="danger" label={t('browse.deleteAsk')} onClick={() => void remove(account)} />}
      </EntryHead>
      <Tokens accountId={account.id} onChanged={onChanged} />
      <div class="record-columns">
        <FormCard title={t('admin.account')} save={save} onSaved={onChanged}>
          <NameField {...bind('name')} />
          <RoleField {...bind('role')} />
          <Check label={t('admin.accountDisabled')} checked={isDisabled} onChecked={bind('isDisabled').onValue} />
        </FormCard>
        <div class="stack">
          {may('serviceaccounts.permissions:read') && <Permissions kind="serviceaccounts" uid={String(account.id)} />}
          {may('folders.permissions:read') && (
            <Card title={t('why.title')}>
              <div class="card-body">
                <AccessOf userId={account.id} round={account} />
              </div>
            </Card>
          )}
        </div>
      </div>
    </>
  )
}
