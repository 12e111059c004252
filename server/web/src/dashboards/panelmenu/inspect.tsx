import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { getDashboard } from '../../api/dashboards'
import { indentedJson } from '../../api/longnumbers'
import type { PanelView, QueryInfo } from '../../api/panelview'
import { ok } from '../../api/result'
import { navigate, place } from '../../app/router'
import { visited } from '../../live/viewstream'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { t } from '../../ui/i18n'
import { Failed, Loading } from '../../ui/states'
import { useData } from '../../ui/usedata'
import type { DashboardModel } from '../dashboardmodel'
import { download } from '../sharing/download'
import { fetchPanel } from '../fullview'
import { DataTab, type InspectedProps } from './inspectdata'
import { HOME_UID } from '../model'
import { loadPanelModel } from '../panelmodel'
import { findCell } from '../repeats'
import downloadIcon from 'icon:download'
import '../../ui/tabs.css'

const LONGEST_JSON = 100_000

function JsonText({ json, heading, title }: { json: string; heading: string; title: string }): JSX.Element {
  const isLong = json.length > LONGEST_JSON
  const text = useMemo(() => (isLong ? json.slice(0, LONGEST_JSON) : indentedJson(json)), [json])
  return (
    <section class="inspect-queries">
      <div class="row wrap">
        <h3 class="grow">{heading}</h3>
        {isLong && <span class="soft caption">{t('inspect.longJson')}</span>}
        <Button small icon={downloadIcon} label={t('inspect.downloadJson')} onClick={() => download(new Blob([json], { type: 'application/json' }), title, 'json')} />
      </div>
      <pre class="mono" tabIndex={0}>{text}</pre>
    </section>
  )
}

function Queries({ view }: { view: PanelView }): JSX.Element | null {
  if (!view.queries?.length) return null
  const factsOf = ({ source, ms, points }: QueryInfo): string =>
    view.table || view.logs ? `${source} · ${t('query.took', ms)}` : t('inspect.facts', source, ms, points)
  return (
    <section class="inspect-queries">
      <h3>{t('inspect.queries')}</h3>
      <ul>
        {view.queries.map((query) => (
          <li key={query.refId}><div class="row"><b>{query.refId}</b><span class="muted caption">{factsOf(query)}</span></div><pre class="mono" tabIndex={0}>{query.text}</pre></li>
        ))}
      </ul>
    </section>
  )
}

function QueryTab({ model, cell, title }: InspectedProps): JSX.Element {
  const { value } = useData('', async (signal) => ok(await fetchPanel(model, cell, signal, { data: { stage: 'response' } })))
  if (!value) return <Loading />
  const { view, response, error = view ? view.error?.message : t('inspect.failed') } = value
  return (
    <>
      {error && <p role="alert">{error}</p>}
      {view && <Queries view={view} />}
      {response && <JsonText json={response} heading={t('inspect.response')} title={title} />}
      {view && !view.queries && !response && <p class="soft">{t('inspect.forEditors')}</p>}
    </>
  )
}

function JsonTab({ model, cell, title }: InspectedProps): JSX.Element {
  const { value, error, loading } = useData('', async (signal) => {
    const stored = await getDashboard(model.uid)
    return stored.ok ? ok(await loadPanelModel(stored.value.dashboard, cell.placed.peek().id, signal)) : stored
  })
  if (loading) return <Loading />
  if (error) return <Failed error={error} />
  return value ? <JsonText json={JSON.stringify(value)} heading={t('inspect.json')} title={title} /> : <p>{t('inspect.notStored')}</p>
}

/** `names` are Grafana's values of `inspectTab`. */
const tabsOf = (model: DashboardModel) => [
  { names: ['data'], label: t('inspect.data'), Content: DataTab },
  ...(visited.path ? [] : [{ names: ['query', 'stats', 'meta', 'error'], label: t('inspect.query'), Content: QueryTab }]),
  ...(model.uid === HOME_UID ? [] : [{ names: ['json'], label: t('inspect.json'), Content: JsonTab }]),
]

function removeFromUrl(): void {
  const query = new URLSearchParams(location.search)
  if (!query.has('inspect')) return
  query.delete('inspect')
  query.delete('inspectTab')
  navigate(query.size ? `?${query}` : location.pathname, { replace: true })
}

/** The data, queries and JSON of one panel. */
export default function InspectDialog({ model, panel, onClose }: { model: DashboardModel; panel: string; onClose: () => void }): JSX.Element {
  const [cell] = useState(() => findCell(model.session.cells.peek(), panel))
  const [name, setName] = useState(place.peek().query.get('inspectTab') ?? '')
  const tabs = tabsOf(model)
  const current = tabs.find(({ names }) => names.includes(name)) ?? tabs[0]!
  const title = cell ? cell.view.value?.title || cell.placed.value.title : panel
  return (
    <Dialog title={t('inspect.title', title)} onClose={() => { onClose(); removeFromUrl() }} wide class="inspect">
      {cell && tabs.length > 1 && (
        <div class="tabs" role="tablist">
          {tabs.map((tab) => <button key={tab.label} type="button" role="tab" aria-selected={tab === current} onClick={() => setName(tab.names[0]!)}>{tab.label}</button>)}
        </div>
      )}
      {cell ? <current.Content model={model} cell={cell} title={title} /> : <p>{t('inspect.notStored')}</p>}
    </Dialog>
  )
}
