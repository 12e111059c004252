import type { JSX } from 'preact'
import { grantsOn, type Grant, type SecuredResource } from '../../api/permissions'
import { Card } from '../../ui/card'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { Table, type Column } from '../../ui/table'
import { useData } from '../../ui/usedata'
import { AddButton, NameCell, roleText } from './cells'
import { grantColumns, NewGrant } from './grants'
import { AccessTo } from './accessexplanation'
import { AudienceCard } from './audience'

const nameOf = (grant: Grant): string => grant.userLogin ?? grant.team ?? roleText(grant.builtInRole ?? '')

function granteeTypeOf(grant: Grant): string {
  if (grant.userId) return grant.isServiceAccount ? t('admin.account') : t('admin.user')
  return grant.teamId ? t('admin.team') : t('admin.role')
}

/** The permissions of one resource. Changes apply immediately. */
export function Permissions({ kind, uid }: SecuredResource): JSX.Element {
  const resource = { kind, uid }
  const grants = useData(`${kind}/${uid}`, (signal) => grantsOn(resource, signal))
  const isContent = kind !== 'serviceaccounts'
  const title = isContent ? t('permission.title') : t('permission.keepers')
  const columns: Column<Grant>[] = [
    {
      id: 'name',
      title: t('permission.for'),
      cell: (one) => <NameCell name={nameOf(one)} badge={one.isInherited && t('permission.inherited')} />,
    },
    { id: 'sort', title: t('datasources.kind'), hide: 'phone', cell: granteeTypeOf },
    ...grantColumns<Grant>(resource, (one) => ({ ...one, grantee: one, name: nameOf(one) }), grants.again),
  ]
  const adder = (
    <AddButton small label={t('permission.add')}>
      {(close) => <NewGrant title={t('permission.add')} resource={resource} onSaved={grants.again} onClose={close} />}
    </AddButton>
  )
  return (
    <div class="stack">
      <div class="record-columns">
        <Card title={title} aside={grants.value && adder} class="records">
          <Loaded data={grants}>
            {(rows) => (
              <Table
                label={title}
                columns={columns}
                rows={rows}
                keyOf={(one) => (one.isInherited ? `${one.id} ` : '') + granteeTypeOf(one) + nameOf(one)}
              />
            )}
          </Loaded>
          {isContent && <p class="card-body help">{t('permission.rule')}</p>}
        </Card>
        {isContent && grants.value && (
          <Card title={t('why.title')}>
            <div class="card-body">
              <AccessTo resource={resource} reloadKey={grants.value} />
            </div>
          </Card>
        )}
      </div>
      {isContent && grants.value && <AudienceCard resource={resource} reloadKey={JSON.stringify(grants.value)} />}
    </div>
  )
}
