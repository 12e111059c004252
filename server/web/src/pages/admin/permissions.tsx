import type { JSX } from 'preact'
import { grantsOn, type Grant, type Secured } from '../../api/permissions'
import { Card } from '../../ui/card'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { Table, type Column } from '../../ui/table'
import { useData } from '../../ui/usedata'
import { Adder, Named, roleText } from './cells'
import { grantColumns, NewGrant } from './grants'
import { AccessTo } from './why'

const nameOf = (grant: Grant): string => grant.userLogin ?? grant.team ?? roleText(grant.builtInRole ?? '')

function sortOf(grant: Grant): string {
  if (grant.userId) return grant.isServiceAccount ? t('admin.account') : t('admin.user')
  return grant.teamId ? t('admin.team') : t('admin.role')
}

/** Who may do what with one thing. Changes hold at once. */
export function Permissions({ kind, uid }: Secured): JSX.Element {
  const secured = { kind, uid }
  const grants = useData(`${kind}/${uid}`, (signal) => grantsOn(secured, signal))
  const isContent = kind !== 'serviceaccounts'
  const title = isContent ? t('permission.title') : t('permission.keepers')
  const columns: Column<Grant>[] = [
    {
      id: 'name',
      title: t('permission.for'),
      cell: (one) => <Named name={nameOf(one)} badge={one.isInherited && t('permission.inherited')} />,
    },
    { id: 'sort', title: t('datasources.kind'), hide: 'phone', cell: sortOf },
    ...grantColumns<Grant>(secured, (one) => ({ ...one, grantee: one, name: nameOf(one) }), grants.again),
  ]
  const adder = (
    <Adder small label={t('permission.add')}>
      {(close) => <NewGrant title={t('permission.add')} secured={secured} onSaved={grants.again} onClose={close} />}
    </Adder>
  )
  return (
    <div class="record-columns">
      <Card title={title} aside={grants.value && adder} class="records">
        <Loaded data={grants}>
          {(rows) => (
            <Table
              label={title}
              columns={columns}
              rows={rows}
              keyOf={(one) => (one.isInherited ? `${one.id} ` : '') + sortOf(one) + nameOf(one)}
            />
          )}
        </Loaded>
        {isContent && <p class="card-body help">{t('permission.rule')}</p>}
      </Card>
      {isContent && grants.value && (
        <Card title={t('why.title')}>
          <div class="card-body">
            <AccessTo secured={secured} round={grants.value} />
          </div>
        </Card>
      )}
    </div>
  )
}
