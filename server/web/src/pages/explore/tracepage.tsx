import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { send } from '../../api/client'
import type { PanelView } from '../../api/panelview'
import { Page } from '../../app/page'
import { place, type PageProps } from '../../app/router'
import { readView } from '../../live/viewstream'
import { Drawing, DrawingArea } from '../../queries/drawing'
import { t } from '../../ui/i18n'
import { Loading } from '../../ui/states'
import './explore.css'

async function loadTrace(path: string, signal: AbortSignal): Promise<PanelView> {
  let view: PanelView | undefined
  const end = await readView(send(path, { signal }), (line) => void (line.kind === 'panel' && (view = line.view)), signal)
  const message = end.kind === 'refused' ? end.message : t('panel.unanswered')
  return view ?? { type: 'traces', title: '', state: 'error', error: { messageId: '', message } }
}

/** One trace, for readers who follow a link from a panel and may not use Explore. */
export default function TracePage({ params }: PageProps): JSX.Element {
  const [view, setView] = useState<PanelView>()
  const [attempt, setAttempt] = useState(0)
  const [source, id] = [params['source'] ?? '', params['id'] ?? '']
  const path = `api/datasources/uid/${encodeURIComponent(source)}/traces/${encodeURIComponent(id)}?${place.value.query.toString()}`
  useEffect(() => {
    const control = new AbortController()
    setView(undefined)
    void loadTrace(path, control.signal).then((loaded) => control.signal.aborted || setView(loaded))
    return () => control.abort()
  }, [path, attempt])
  const title = t('panelType.traces')
  return (
    <Page name="trace" state={view ? 'ready' : 'loading'} title={title} class="explore">
      <div class="page">
        <h1>{title}</h1>
        <div class="card">
          <div class="explore-body alone">
            <DrawingArea preview={{ stages: [], values: {}, busy: false }} onRange={() => {}}>
              {view ? <Drawing view={view} title={id} onRetry={() => setAttempt(attempt + 1)} /> : <Loading />}
            </DrawingArea>
          </div>
        </div>
      </div>
    </Page>
  )
}
