import type { JSX } from 'preact'
import { listSources, type ListedSource } from '../../api/datasources'
import { Page } from '../../app/page'
import { url } from '../../app/router'
import { may } from '../../app/session'
import { typeName } from '../../queries/sourcetypes'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { PagedList, usePages } from '../../ui/pagedlist'
import type { Column } from '../../ui/table'
import { HealthCell, useHealth, type HealthState } from './health'
import plus from 'icon:plus'
import './datasources.css'

const columns = (health: Record<string, HealthState>): Column<ListedSource>[] => [
  { id: 'name', title: t('table.name'), cell: (source) => <span class="row"><a class="strong" href={url(`datasources/edit/${encodeURIComponent(source.uid)}`)}>{source.name}</a>{source.isDefault && <span class="badge">{t('datasources.default')}</span>}</span> },
  { id: 'health', title: t('source.health'), cell: (source) => <HealthCell source={source} tested={health[source.uid]} /> },
  { id: 'kind', title: t('datasources.kind'), hide: 'phone', cell: (source) => typeName(source.type) },
  { id: 'url', title: t('datasources.url'), hide: 'phone', cell: (source) => <span class="soft mono">{source.url || '–'}</span> },
  { id: 'editable', title: t('datasources.editable'), hide: 'phone', cell: (source) => <span class="soft">{source.readOnly ? t('datasources.editableInFile') : t('datasources.editableHere')}</span> },
]

/** Where the data of dashboards comes from. */
export default function DataSourcesPage(): JSX.Element {
  const list = usePages(listSources)
  const health = useHealth(list.value?.rows ?? [])
  return (
    <Page name="datasources" state={list.loading && !list.value ? 'loading' : 'ready'} title={t('nav.datasources')}>
      <div class="page">
        <div class="page-head"><h1>{t('nav.datasources')}</h1><span class="grow" />
          {may('datasources:create') && <a class="btn primary" href={url('datasources/new')}><Icon of={plus} />{t('datasources.add')}</a>}
        </div>
        <PagedList label={t('nav.datasources')} pages={list} columns={columns(health)} keyOf={(source) => source.uid} about={t('datasources.noneDo')} />
      </div>
    </Page>
  )
}
