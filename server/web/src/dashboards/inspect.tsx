import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { PanelView } from '../api/panelview'
import { asTable } from '../panels/astable'
import { TablePanel } from '../panels/table'
import { Button } from '../ui/button'
import { Dialog } from '../ui/dialog'
import { t } from '../ui/i18n'
import { Loading } from '../ui/states'
import type { PanelCell } from './cell'
import { downloadCsv } from './csv'
import type { DashboardModel } from './dashboardmodel'
import { fetchFullView } from './fullview'
import downloadIcon from 'icon:download'

/** Asks for all points of one panel, with what was sent to its sources. */
function useFullView(model: DashboardModel, cell: PanelCell | undefined, frame: number | undefined): { view: PanelView | null; failed: boolean } {
  const [state, setState] = useState<{ view: PanelView | null; failed: boolean }>({ view: null, failed: false })
  useEffect(() => {
    if (!cell) return undefined
    const abort = new AbortController()
    void fetchFullView(model, cell, abort.signal, frame).then((view) => { if (!abort.signal.aborted) setState({ view, failed: view === null }) })
    return () => abort.abort()
  }, [cell, frame])
  return state
}

function Queries({ view }: { view: PanelView }): JSX.Element | null {
  if (!view.queries?.length) return null
  return (
    <section class="inspect-queries">
      <h3>{t('inspect.queries')}</h3>
      <ul>
        {view.queries.map((query) => (
          <li key={query.refId}><div class="row"><b>{query.refId}</b><span class="muted caption">{t('inspect.facts', query.source, query.ms, query.points)}</span></div><pre class="mono" tabIndex={0}>{query.text}</pre></li>
        ))}
      </ul>
    </section>
  )
}

/** Everything behind one panel as a table, to be read and taken away. */
export default function InspectDialog({ model, panel, onClose }: { model: DashboardModel; panel: string; onClose: () => void }): JSX.Element {
  const [cell] = useState(() => model.session.cells.peek().find((one) => one.key === panel))
  const [frame, setFrame] = useState(cell?.frame)
  const { view: full, failed } = useFullView(model, cell, frame)
  const shown = full ?? (failed ? cell?.view.value ?? null : null)
  const title = shown?.title || cell?.placed.value.title || ''
  const table = shown && asTable(shown, model.zone.value)
  const buttons = <><span class="grow" />{table && <Button icon={downloadIcon} label={t('menu.csv')} onClick={() => downloadCsv(table, title)} />}</>
  return (
    <Dialog title={t('inspect.title', title)} onClose={onClose} wide class="inspect" buttons={buttons}>
      {shown ? <>{table ? <div class="inspect-table" data-density="compact"><TablePanel body={{ ...table, showHeader: true }} title={title} onFrame={setFrame} /></div> : <p>{t('panel.noData')}</p>}<Queries view={shown} /></> : <Loading />}
    </Dialog>
  )
}
