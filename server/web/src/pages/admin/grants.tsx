// Granting, changing and revoking permissions on a folder, dashboard, service account or team.
import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { setPermission, type Grantee, type SecuredResource } from '../../api/permissions'
import { ok } from '../../api/result'
import { may } from '../../app/session'
import type { Option } from '../../ui/choiceprops'
import { SelectField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { SearchPicker, type Finder } from '../../ui/picker'
import { FormDialog, reportResult } from '../../ui/saving'
import type { Column } from '../../ui/table'
import { actionsColumn, optionText, roleOptions, RowAction, ValueMenu, type CloseProps } from './cells'
import { confirmAndRemove } from './deletion'
import { findAccounts, findMembers, findTeams, nothingSelected } from './finders'

export function permissionOptions(kind: SecuredResource['kind']): Option[] {
  const admin = { value: 'Admin', text: t('role.admin') }
  const edit = { value: 'Edit', text: t('permission.edit') }
  if (kind === 'teams') return [{ value: 'Member', text: t('permission.member') }, admin]
  return kind === 'serviceaccounts' ? [edit, admin] : [{ value: 'View', text: t('permission.view') }, edit, admin]
}

export type GrantEntry = { grantee: Grantee; name: string; permission: string; isManaged: boolean }

export function grantColumns<Row>(resource: SecuredResource, entryOf: (row: Row) => GrantEntry, onChanged: () => void): Column<Row>[] {
  const options = permissionOptions(resource.kind)
  const level = ({ grantee, name, permission, isManaged }: GrantEntry): ComponentChildren =>
    isManaged ? (
      <ValueMenu
        label={t('permission.of', name)}
        options={options}
        value={permission}
        onValue={(wanted) => void reportResult(setPermission(resource, [grantee], wanted), t('admin.saved'), onChanged)}
      />
    ) : (
      <span class="nowrap">{optionText(options, permission)}</span>
    )
  const effect = resource.kind === 'teams' ? t('permission.leaveEffect') : t('permission.removeEffect')
  const removal = ({ grantee, name, isManaged }: GrantEntry): ComponentChildren =>
    isManaged && (
      <RowAction
        label={t('admin.remove')}
        of={name}
        run={() => confirmAndRemove({ name, effect, remove: () => setPermission(resource, [grantee], ''), onDone: onChanged })}
      />
    )
  return [
    { id: 'permission', title: t('permission.level'), cell: (row) => level(entryOf(row)) },
    actionsColumn((row) => removal(entryOf(row))),
  ]
}

type GranteeType = Option & { find: Finder; granteeOf: (value: string) => Grantee }
const asUser = (value: string): Grantee => ({ userId: Number(value) })

function granteeTypes({ kind }: SecuredResource): [GranteeType, ...GranteeType[]] {
  const types: [GranteeType, ...GranteeType[]] = [{ value: 'user', text: t('admin.user'), find: findMembers, granteeOf: asUser }]
  if (kind !== 'teams' && may('teams:read'))
    types.push({ value: 'team', text: t('admin.team'), find: findTeams, granteeOf: (value) => ({ teamId: Number(value) }) })
  if (may('serviceaccounts:read')) types.push({ value: 'account', text: t('admin.account'), find: findAccounts, granteeOf: asUser })
  const findRoles: Finder = (query) =>
    Promise.resolve(
      ok(
        roleOptions()
          .slice(0, 2)
          .filter(({ text }) => text.toLowerCase().includes(query.toLowerCase())),
      ),
    )
  if (kind === 'folders' || kind === 'dashboards')
    types.push({ value: 'role', text: t('admin.role'), find: findRoles, granteeOf: (builtInRole) => ({ builtInRole }) })
  return types
}

export function NewGrant({
  resource,
  ...dialog
}: CloseProps & { title: string; resource: SecuredResource; onSaved: () => void }): JSX.Element {
  const types = granteeTypes(resource)
  const options = permissionOptions(resource.kind)
  const [grantee, setGrantee] = useState<{ sort: string; chosen?: Option }>({ sort: 'user' })
  const [permission, onPermission] = useState(options[0]?.value ?? '')
  const { text, find, granteeOf } = types.find((one) => one.value === grantee.sort) ?? types[0]
  return (
    <FormDialog
      {...dialog}
      narrow
      submitLabel={t('admin.add')}
      save={() => (grantee.chosen ? setPermission(resource, [granteeOf(grantee.chosen.value)], permission) : nothingSelected(text))}
    >
      <SelectField label={t('permission.for')} options={types} value={grantee.sort} onValue={(sort) => setGrantee({ sort })} />
      <SearchPicker
        key={grantee.sort}
        label={text}
        find={find}
        value={grantee.chosen}
        onValue={(chosen) => setGrantee({ ...grantee, chosen })}
      />
      <SelectField label={t('permission.level')} options={options} value={permission} onValue={onPermission} />
    </FormDialog>
  )
}
