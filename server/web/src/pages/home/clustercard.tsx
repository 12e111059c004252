import type { JSX } from 'preact'
import { isUnwritable, type Cluster } from '../../api/cluster'
import { lastAnswer } from '../../api/connection'
import { url } from '../../app/router'
import { addedSources, mayOpen, settings } from '../../app/session'
import { Card } from '../../ui/card'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'

function NodeCount({ cluster }: { cluster: Cluster | undefined }): JSX.Element {
  if (!cluster || isUnwritable(cluster)) return <StateWord state="unknown" word={t('node.unknown')} />
  const up = cluster.nodes.filter((node) => node.state === 'ready').length
  return <StateWord state={up === cluster.nodes.length ? 'ok' : 'degraded'} word={t('cluster.upOf', up, cluster.nodes.length)} />
}

/** The cluster as this page sees it: nodes, who answers, version. */
export function ClusterCard({ cluster }: { cluster: Cluster | undefined }): JSX.Element {
  const known = settings.value
  const answer = lastAnswer.value
  return (
    <Card title={known?.clusterName ? t('cluster.titleOf', known.clusterName) : t('cluster.title')} aside={mayOpen('cluster') && <a href={url('admin/cluster')}>{t('cluster.open')}</a>}>
      <dl class="kv">
        {mayOpen('cluster') && <><dt>{t('cluster.nodes')}</dt><dd><NodeCount cluster={cluster} /></dd></>}
        <dt>{t('cluster.youAreHere')}</dt><dd>{answer?.node ?? t('status.thisNode')}</dd>
        <dt>{t('cluster.sources')}</dt><dd>{known ? addedSources.value.length : '–'}</dd>
        <dt>{t('cluster.version')}</dt><dd>{known?.buildInfo.productVersion ?? known?.buildInfo.version ?? '–'}</dd>
      </dl>
    </Card>
  )
}
