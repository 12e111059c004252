import type { JSX } from 'preact'
import { getConnectivity, type NodeConnectivity } from '../../../api/signin'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { StateWord, type State } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { Loaded } from '../../../ui/loaded'
import { Table, type Column } from '../../../ui/table'
import { useData } from '../../../ui/usedata'

type Row = { node: string; state: State; word: string; address?: string; error?: string }

function rowsOf({ node, hasResponded, endpoints }: NodeConnectivity): Row[] {
  if (!hasResponded) return [{ node, state: 'unknown', word: t('auth.noResponse') }]
  if (endpoints.length === 0) return [{ node, state: 'info', word: t('auth.noEndpoints') }]
  return endpoints.map((one) => ({
    node,
    ...one,
    state: one.error ? 'down' : 'ok',
    word: one.error ? t('auth.unreachable') : t('auth.reachable'),
  }))
}

const columns = (): Column<Row>[] => [
  { id: 'node', title: t('auth.node'), cell: (row) => <span class="nowrap">{row.node}</span> },
  { id: 'status', title: t('auth.status'), cell: (row) => <StateWord state={row.state} word={row.word} /> },
  {
    id: 'address',
    title: t('auth.address'),
    cell: (row) => (
      <>
        {row.address}
        <p class="soft">{row.error}</p>
      </>
    ),
  },
]

/** Which nodes reach the provider. */
export function Connectivity({ provider }: { provider: string }): JSX.Element {
  const data = useData(provider, (signal) => getConnectivity(provider, signal))
  return (
    <Card
      title={t('auth.connectivity')}
      class="records"
      aside={<Button small label={t('auth.checkAgain')} busy={data.loading} onClick={data.again} />}
    >
      <Loaded data={data}>
        {({ nodes }) => (
          <Table
            label={t('auth.connectivity')}
            columns={columns()}
            rows={nodes.flatMap(rowsOf)}
            keyOf={(row) => `${row.node} ${row.address}`}
          />
        )}
      </Loaded>
    </Card>
  )
}
