import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks'
import { ok, type Result } from '../api/result'
import { Page } from '../app/page'
import { place, url, type PageProps } from '../app/router'
import { mayOpen, sessionKnown } from '../app/session'
import { Variables } from '../dashboards/bar/variables'
import { DashboardContext } from '../dashboards/context'
import type { DashboardModel } from '../dashboards/dashboardmodel'
import { Notices } from '../dashboards/notices'
import { NotPermitted } from '../pages/notpermitted'
import { PanelContext } from '../panels/environment'
import { Button } from '../ui/button'
import { t } from '../ui/i18n'
import { later } from '../ui/later'
import { Blank, Failed, Loading } from '../ui/states'
import { useData } from '../ui/usedata'
import { paste } from './actions'
import { childrenOf, layoutsIn } from './document/layout'
import { panelTitle } from './document/names'
import { Drafts } from './drafts'
import { Editing, EditingContext, useEditing } from './editing'
import { Canvas } from './grid/canvas'
import { takePendingPanel } from './pendingpanel'
import { EditorHeader } from './header'
import { textAt, valueAt } from './json'
import { openLivePanels } from './livepanels'
import { EditorNotices } from './notices'
import { findPanel } from './views'
import { loadStored, managingTool, type Stored } from './stored'
import '../dashboards/dashboard.css'
import '../panels/panels.css'
import './editor.css'

type EditorSession = { editing: Editing; drafts: Drafts; locked: string }

const DEBOUNCE_MS = 100
const MAX_PARTS = 2000
const useDraftPanelEditor = later(() => import('./draftpaneleditor'))
const useSettings = later(() => import('./settings/settings'))

function lockReason(stored: Stored, tool: string): string {
  if (!stored.canSave) return t('edit.lockedRight')
  if (!tool) return ''
  return stored.provisioned ? t('edit.lockedFile', stored.provisionedExternalId) : t('edit.lockedTool', tool)
}

async function open(uid: string, signal: AbortSignal): Promise<Result<EditorSession>> {
  const [stored, tool] = await Promise.all([loadStored(uid, signal), managingTool(uid, signal)])
  if (!stored.ok) return stored
  const editing = new Editing(uid, stored.value)
  const drafts = new Drafts(editing)
  await drafts.resume()
  const handed = takePendingPanel(uid)
  if (handed) await paste(editing, handed.text)
  return ok({ editing, drafts, locked: lockReason(stored.value, tool.ok ? tool.value : '') })
}

/** After a change, the panels are queried again once they are visible. */
function useLivePanels(editing: Editing, areShown: boolean): DashboardModel {
  const model = useMemo(() => openLivePanels(editing), [])
  const revision = editing.revision.value
  const requestedRevision = useRef(revision)
  useEffect(() => model.close, [])
  useEffect(() => {
    if (!areShown || requestedRevision.current === revision) return undefined
    const timer = setTimeout(() => {
      requestedRevision.current = revision
      model.session.reopen()
    }, DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [revision, areShown])
  return model
}

function Body({ panel, view, locked }: { panel: string | undefined; view: string | null; locked: string }): JSX.Element {
  const editing = useEditing()
  const [DraftPanelEditor, Settings] = [useDraftPanelEditor(panel), useSettings(view)]
  const { json } = editing.work.value
  if (view) return Settings ? <Settings view={view} locked={locked} /> : <Loading />
  if (json['editable'] === false && !editing.isChanged.value) {
    const label = t('edit.makeEditable')
    return (
      <Blank
        state="info"
        title={t('edit.readOnly')}
        acts={<Button label={label} onClick={() => editing.set(label, { json: { ...json, editable: true } })} />}
      />
    )
  }
  const parts = layoutsIn(editing.draft.value.layout).flatMap(({ layout }) => childrenOf(layout))
  const count = parts.filter((part) => editing.draft.value.isV2 || !valueAt(part, 'spec.hideHeader')).length
  if (!panel && count > MAX_PARTS)
    return (
      <Blank state="info" title={t('edit.tooLarge')}>
        {t('edit.tooLargeDo', MAX_PARTS, count)}
      </Blank>
    )
  return (
    <>
      <Notices />
      <Variables />
      {!panel ? <Canvas /> : DraftPanelEditor ? <DraftPanelEditor key={panel} name={panel} /> : <Loading />}
    </>
  )
}

const OpenDialog = (): JSX.Element | null => useEditing().dialog.value

function Editor({ editing, drafts, locked }: EditorSession): JSX.Element {
  const [{ query }, draft] = [place.value, editing.draft.value]
  const view = query.get('editview')
  const panel = !view && query.has('editPanel') ? findPanel(draft, query.get('editPanel') ?? '') : undefined
  const part = view ? t('edit.settings') : panel && panelTitle(draft, panel)
  const model = useLivePanels(editing, !part)
  useLayoutEffect(() => drafts.follow(), [])
  useLayoutEffect(() => {
    if (part) scrollTo(0, 0)
    if (document.activeElement === document.body) document.getElementById('main')?.focus({ preventScroll: true })
  }, [view, panel])
  return (
    <EditingContext.Provider value={editing}>
      <DashboardContext.Provider value={model}>
        <PanelContext.Provider value={model.environment}>
          <Page
            name="editor"
            state="ready"
            title={t('edit.editNamed', textAt(draft.rest, 'title'))}
            class="dash edit"
            data={{ 'data-dashboard-uid': editing.uid }}
          >
            <EditorHeader part={part} panel={panel} drafts={drafts} locked={locked} />
            <EditorNotices drafts={drafts} locked={locked} />
            <Body panel={panel} view={view} locked={locked} />
            <OpenDialog />
          </Page>
        </PanelContext.Provider>
      </DashboardContext.Provider>
    </EditingContext.Provider>
  )
}

function EditorLoader({ uid }: { uid: string }): JSX.Element {
  const { value, error } = useData(uid, (signal) => open(uid, signal))
  if (value && (value.editing.stored.peek().canSave || mayOpen('newdashboard'))) return <Editor {...value} />
  return (
    <Page name="editor" state={value || error ? 'ready' : 'loading'} title={t('edit.editing')}>
      <h1 class="visually-hidden">{t('edit.editing')}</h1>
      {value && <NotPermitted>{t('edit.notPermitted')}</NotPermitted>}
      {error ? (
        <Failed
          error={error}
          acts={
            <a class="btn" href={url('dashboards')}>
              {t('dash.toList')}
            </a>
          }
        />
      ) : (
        !value && <Loading />
      )}
    </Page>
  )
}

export default function EditorPage({ params }: PageProps): JSX.Element {
  const uid = params['uid'] ?? ''
  return sessionKnown.value ? <EditorLoader key={uid} uid={uid} /> : <Page name="editor" state="loading" title="" />
}
