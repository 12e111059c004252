import type { JSX } from 'preact'
import { dismissConflict, linkConflict, type IdentityConflict, type SignInOverview } from '../../../api/signin'
import { ask } from '../../../ui/ask'
import { Card } from '../../../ui/card'
import { t } from '../../../ui/i18n'
import { reportResult } from '../../../ui/saving'
import { Table, type Column } from '../../../ui/table'
import { actionsColumn, NameCell, RowAction, timeColumn } from '../cells'

function confirmLink({ subject, login, email, userLogin, userIsServerAdmin }: IdentityConflict, methodName: string): Promise<boolean> {
  const facts = [
    t('uses.counted', t('auth.method'), methodName),
    t('uses.counted', t('auth.subject'), subject),
    t('uses.counted', t('admin.login'), login),
    t('uses.counted', t('admin.email'), email),
  ]
  const question = { title: t('auth.linkTitle', userLogin), effect: t('auth.linkEffect'), act: t('auth.link'), danger: true, facts }
  return ask(userIsServerAdmin ? { ...question, facts: [...facts, t('auth.linkAdmin', userLogin)], typed: userLogin } : question)
}

export function Conflicts({ methods, conflicts, onChanged }: SignInOverview & { onChanged: () => void }): JSX.Element {
  const methodName = ({ provider }: IdentityConflict): string => methods.find((one) => one.provider === provider)?.name ?? provider
  const onResolved = (): void => {
    document.getElementById('main')?.focus({ preventScroll: true }) // the focused button is removed with its row
    onChanged()
  }
  const link = async (one: IdentityConflict): Promise<void> => {
    if (await confirmLink(one, methodName(one))) await reportResult(linkConflict(one.id), t('auth.linked', one.userLogin), onResolved)
  }
  const columns: Column<IdentityConflict>[] = [
    { id: 'identity', title: t('auth.identity'), cell: (one) => <NameCell name={one.login} badge={methodName(one)} /> },
    { id: 'email', title: t('admin.email'), hide: 'phone', cell: (one) => one.email },
    {
      id: 'user',
      title: t('auth.existingUser'),
      cell: (one) => (
        <NameCell name={one.userLogin} path={`admin/users/edit/${one.userId}`} badge={one.userIsServerAdmin && t('admin.serverAdmin')} />
      ),
    },
    timeColumn(t('auth.lastAttempt'), (one) => new Date(one.time).toISOString()),
    actionsColumn((one) => (
      <>
        <RowAction label={t('auth.link')} of={one.userLogin} run={() => link(one)} />
        <RowAction
          label={t('auth.dismiss')}
          of={one.login}
          run={() => reportResult(dismissConflict(one.id), t('auth.dismissed'), onResolved)}
        />
      </>
    )),
  ]
  return (
    <Card title={t('auth.conflicts')} class="records">
      <p class="card-body soft">{t('auth.conflictsAbout')}</p>
      <Table label={t('auth.conflicts')} columns={columns} rows={conflicts} keyOf={(one) => String(one.id)} />
    </Card>
  )
}
