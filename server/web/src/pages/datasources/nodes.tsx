import type { JSX } from 'preact'
import { checkFromNodes, type NodeHealth } from '../../api/datasources'
import { Card } from '../../ui/card'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { Table, type Column } from '../../ui/table'
import { useData } from '../../ui/usedata'

function stateOf({ status }: NodeHealth): JSX.Element {
  if (status === 'OK') return <StateWord state="ok" word={t('source.reaches')} />
  return status === 'SILENT' ? (
    <StateWord state="unknown" word={t('source.silent')} />
  ) : (
    <StateWord state="down" word={t('source.cannotReach')} />
  )
}

/** Shows which nodes can reach a data source. If a firewall blocks only some nodes, only some requests fail. */
export function NodeConnectivity({ uid }: { uid: string }): JSX.Element {
  const health = useData(uid, (signal) => checkFromNodes(uid, signal))
  const columns: Column<NodeHealth>[] = [
    { id: 'name', title: t('source.node'), cell: (node) => <b class="strong nowrap">{node.name}</b> },
    { id: 'state', title: t('datasources.test'), cell: stateOf },
    { id: 'message', title: t('states.answer'), cell: (node) => node.message },
  ]
  return (
    <Card title={t('source.fromNodes')} class="records">
      <Loaded data={health}>
        {({ nodes }) => <Table label={t('source.fromNodes')} columns={columns} rows={nodes} keyOf={(node) => node.name} />}
      </Loaded>
    </Card>
  )
}
