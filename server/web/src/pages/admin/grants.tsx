// Giving, changing and taking a permission on a folder, dashboard, service account or team.
import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { setPermission, type Grantee, type Secured } from '../../api/permissions'
import { ok } from '../../api/result'
import { may } from '../../app/session'
import type { Option } from '../../ui/choice'
import { SelectField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { SearchPicker, type Finder } from '../../ui/picker'
import { FormDialog, told } from '../../ui/saving'
import type { Column } from '../../ui/table'
import { actsColumn, optionText, roleOptions, RowAct, ValueMenu, type Closes } from './cells'
import { askAndRemove } from './deletion'
import { findAccounts, findMembers, findTeams, notChosen } from './finders'

export function permissionOptions(kind: Secured['kind']): Option[] {
  const admin = { value: 'Admin', text: t('role.admin') }
  const edit = { value: 'Edit', text: t('permission.edit') }
  if (kind === 'teams') return [{ value: 'Member', text: t('permission.member') }, admin]
  return kind === 'serviceaccounts' ? [edit, admin] : [{ value: 'View', text: t('permission.view') }, edit, admin]
}

export type GrantEntry = { grantee: Grantee; name: string; permission: string; isManaged: boolean }

export function grantColumns<Row>(secured: Secured, entryOf: (row: Row) => GrantEntry, onChanged: () => void): Column<Row>[] {
  const options = permissionOptions(secured.kind)
  const level = ({ grantee, name, permission, isManaged }: GrantEntry): ComponentChildren =>
    isManaged ? (
      <ValueMenu
        label={t('permission.of', name)}
        options={options}
        value={permission}
        onValue={(wanted) => void told(setPermission(secured, [grantee], wanted), t('admin.saved'), onChanged)}
      />
    ) : (
      <span class="nowrap">{optionText(options, permission)}</span>
    )
  const effect = secured.kind === 'teams' ? t('permission.leaveEffect') : t('permission.removeEffect')
  const removal = ({ grantee, name, isManaged }: GrantEntry): ComponentChildren =>
    isManaged && (
      <RowAct
        label={t('admin.remove')}
        of={name}
        run={() => askAndRemove({ name, effect, remove: () => setPermission(secured, [grantee], ''), onDone: onChanged })}
      />
    )
  return [
    { id: 'permission', title: t('permission.level'), cell: (row) => level(entryOf(row)) },
    actsColumn((row) => removal(entryOf(row))),
  ]
}

type Sort = Option & { find: Finder; granteeOf: (value: string) => Grantee }
const asUser = (value: string): Grantee => ({ userId: Number(value) })

function sortsOf({ kind }: Secured): [Sort, ...Sort[]] {
  const sorts: [Sort, ...Sort[]] = [{ value: 'user', text: t('admin.user'), find: findMembers, granteeOf: asUser }]
  if (kind !== 'teams' && may('teams:read'))
    sorts.push({ value: 'team', text: t('admin.team'), find: findTeams, granteeOf: (value) => ({ teamId: Number(value) }) })
  if (may('serviceaccounts:read')) sorts.push({ value: 'account', text: t('admin.account'), find: findAccounts, granteeOf: asUser })
  const findRoles: Finder = (query) =>
    Promise.resolve(
      ok(
        roleOptions()
          .slice(0, 2)
          .filter(({ text }) => text.toLowerCase().includes(query.toLowerCase())),
      ),
    )
  if (kind === 'folders' || kind === 'dashboards')
    sorts.push({ value: 'role', text: t('admin.role'), find: findRoles, granteeOf: (builtInRole) => ({ builtInRole }) })
  return sorts
}

export function NewGrant({ secured, ...dialog }: Closes & { title: string; secured: Secured; onSaved: () => void }): JSX.Element {
  const sorts = sortsOf(secured)
  const options = permissionOptions(secured.kind)
  const [who, setWho] = useState<{ sort: string; chosen?: Option }>({ sort: 'user' })
  const [permission, onPermission] = useState(options[0]?.value ?? '')
  const { text, find, granteeOf } = sorts.find((one) => one.value === who.sort) ?? sorts[0]
  return (
    <FormDialog
      {...dialog}
      narrow
      act={t('admin.add')}
      save={() => (who.chosen ? setPermission(secured, [granteeOf(who.chosen.value)], permission) : notChosen(text))}
    >
      <SelectField label={t('permission.for')} options={sorts} value={who.sort} onValue={(sort) => setWho({ sort })} />
      <SearchPicker key={who.sort} label={text} find={find} value={who.chosen} onValue={(chosen) => setWho({ ...who, chosen })} />
      <SelectField label={t('permission.level')} options={options} value={permission} onValue={onPermission} />
    </FormDialog>
  )
}
