import type { JSX } from 'preact'
import { getSignInOverview, type SignInMethod } from '../../../api/signin'
import { Card } from '../../../ui/card'
import { t } from '../../../ui/i18n'
import { Loaded } from '../../../ui/loaded'
import { Table, type Column } from '../../../ui/table'
import { useData } from '../../../ui/usedata'
import { AddButton, NameCell } from '../cells'
import { Conflicts } from './conflicts'
import { NewProvider } from './newprovider'
import { MethodProblem, MethodStatus, sourceText } from './status'

const columns = (): Column<SignInMethod>[] => [
  { id: 'name', title: t('auth.method'), cell: (one) => <NameCell name={one.name} path={`admin/authentication/${one.provider}`} /> },
  { id: 'status', title: t('auth.status'), cell: (one) => <MethodStatus method={one} /> },
  { id: 'section', title: t('auth.section'), hide: 'phone', cell: (one) => <code class="soft">auth.{one.provider}</code> },
  { id: 'source', title: t('auth.source'), hide: 'phone', cell: sourceText },
]

const enabledFirst = (methods: SignInMethod[]): SignInMethod[] => methods.toSorted((a, b) => Number(b.isEnabled) - Number(a.isEnabled))

export function AuthenticationOverview(): JSX.Element {
  const data = useData('overview', getSignInOverview)
  return (
    <Loaded data={data}>
      {(overview) => (
        <>
          {overview.methods.map((one) => (
            <MethodProblem key={one.provider} method={one} />
          ))}
          <Card
            title={t('auth.methods')}
            class="records"
            aside={
              <AddButton small label={t('auth.addProvider')}>
                {(close) => <NewProvider methods={overview.methods} onClose={close} />}
              </AddButton>
            }
          >
            <Table label={t('auth.methods')} columns={columns()} rows={enabledFirst(overview.methods)} keyOf={(one) => one.provider} />
          </Card>
          {overview.conflicts.length > 0 && <Conflicts {...overview} onChanged={data.again} />}
        </>
      )}
    </Loaded>
  )
}
