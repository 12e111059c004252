import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { checkDraft, checkSource, deleteSource, getSource, saveSource, sourceUsage, type DataSource } from '../../api/datasources'
import { mapResult } from '../../api/lists'
import type { Usage } from '../../api/permissions'
import { ok, type Result } from '../../api/result'
import { Page } from '../../app/page'
import { navigate, url, type PageProps } from '../../app/router'
import { addedSources, loadSettings, may, mayOpen, sessionKnown, settings } from '../../app/session'
import { isDeepEqual, type Json } from '../../editor/json'
import { can, typeName } from '../../queries/sourcetypes'
import { announce } from '../../ui/announce'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { errorSentence } from '../../ui/errors'
import { t } from '../../ui/i18n'
import { useLeaveGuard } from '../../ui/leaveguard'
import { confirmMerge, merged } from '../../ui/merge'
import { Failed, Loading } from '../../ui/states'
import { toast } from '../../ui/toast'
import { useData } from '../../ui/usedata'
import { confirmWithUsages, namedUsage } from '../admin/deletion'
import { NotPermitted } from '../notpermitted'
import { draftOf, emptyDraft, errorsOf, toSend, type Draft, type DraftErrors } from './draft'
import { SourceForm } from './form'
import { KindChoice } from './kindchoice'
import { hasUrl, kindOf, loadKinds, offeredKinds } from './kinds'
import { NodeConnectivity } from './nodes'
import '../../ui/records.css'
import './datasources.css'

type Verdict = { good: boolean; sentence: string; /** Of a test, not of a save that failed. */ isTested: boolean; isOfDraft?: boolean }

/** Adds a data source or changes one, and asks it whether it works. */
export default function DataSourceEditPage({ params }: PageProps): JSX.Element {
  const uid = params['uid']
  const stored = useData(`datasource:${uid ?? ''}`, (signal) => (uid ? getSource(uid, signal) : Promise.resolve(ok(undefined))))
  const kinds = useData('datasource-types', loadKinds)
  const failed = stored.error ? stored : kinds
  const title = uid ? stored.value?.name ?? t('nav.datasources') : t('datasources.add')
  const loading = !sessionKnown.value || !(kinds.value || kinds.error) || (!uid && may('datasources:create') && !settings.value) || (stored.loading && !stored.value && uid !== undefined)
  return (
    <Page name="datasource" state={loading ? 'loading' : 'ready'} title={title}>
      <div class="page">
        <div class="page-head"><nav class="crumb" aria-label={t('browse.crumbs')}><a href={url('datasources')}>{t('nav.datasources')}</a> / </nav><h1 class="clip">{title}</h1></div>
        {failed.error ? <Failed error={failed.error} acts={<Button label={t('states.retry')} onClick={failed.again} />} /> : loading ? <Loading /> : !uid && !may('datasources:create') ? <NotPermitted>{t('datasources.notPermitted')}</NotPermitted> : <Editor key={stored.value?.uid ?? ''} loaded={stored.value} onSaved={stored.again} />}
      </div>
    </Page>
  )
}

type Acts = { verdict: Verdict | undefined; busy: Busy | undefined; test: (uid: string, draft?: Draft) => Promise<void>; save: (draft: Draft) => Promise<void>; remove: () => Promise<void>; forget: () => void }
type Busy = 'save' | 'test' | 'delete'

const differs = (draft: Draft, stored: DataSource | undefined): boolean =>
  stored ? !isDeepEqual(draft as Json, draftOf(stored) as Json) : !isDeepEqual({ ...draft, isDefault: false } as Json, emptyDraft(draft.type) as Json)

const usersOf = async (uid: string, newName?: string): Promise<Result<Usage[]>> => mapResult(await sourceUsage(uid, newName), ({ dashboards, libraryPanels, rules, uses, more }) =>
  [namedUsage('dashboards', dashboards.map((one) => one.title)), namedUsage('libraryPanels', libraryPanels.map((one) => one.title)), namedUsage('rules', rules.map((one) => one.title)), ...uses, namedUsage('others', more ? [t('uses.unsearched')] : [])])

/** References follow a rename, so it asks only if a pattern or the order of names would choose differently. */
async function confirmRename({ uid, name }: DataSource, newName: string): Promise<boolean> {
  const uses = name === newName ? ok([]) : await usersOf(uid, newName)
  if (uses.ok && uses.value.every((use) => use.count === 0)) return true
  return confirmWithUsages({ title: t('datasources.renameTitle', name), effect: t('datasources.renameEffect'), act: t('browse.renameAct') }, Promise.resolve(uses))
}

/** What can be done with the source, and what came of it. */
function useActs(stored: DataSource | undefined, onStored: (now: DataSource, draft: Draft) => void, release: () => void): Acts {
  const [verdict, setVerdict] = useState<Verdict | undefined>(undefined)
  const [busy, setBusy] = useState<Busy | undefined>(undefined)
  useEffect(() => { if (verdict) announce(verdict.sentence) }, [verdict])
  const during = async <T,>(what: Busy, work: Promise<Result<T>>, isOfDraft = false): Promise<Result<T>> => {
    setBusy(what)
    const answer = await work
    setBusy(undefined)
    if (!answer.ok) setVerdict({ good: false, isTested: what === 'test', isOfDraft, sentence: errorSentence(answer.error) })
    return answer
  }
  const isUpToDate = async (what: Busy, draft: Draft): Promise<boolean> => {
    setVerdict(undefined)
    if (!stored) return true
    const now = await during(what, getSource(stored.uid))
    if (!now.ok || (now.value.version === stored.version && now.value.isDefault === stored.isDefault)) return now.ok
    if (await confirmMerge()) onStored(now.value, merged(draftOf(stored), draft, draftOf(now.value)))
    return false
  }
  const test = async (uid: string, draft?: Draft): Promise<void> => {
    if (draft && !await isUpToDate('test', draft)) return
    const isOfDraft = draft !== undefined && differs(draft, stored)
    const answer = await during('test', isOfDraft ? checkDraft(uid, toSend(draft, stored)) : checkSource(uid), isOfDraft)
    if (answer.ok) setVerdict({ good: answer.value.status === 'OK', isTested: true, isOfDraft, sentence: answer.value.message || t('datasources.works') })
  }
  const save = async (draft: Draft): Promise<void> => {
    if (!await isUpToDate('save', draft) || (stored && !await confirmRename(stored, draft.name.trim()))) return
    const answer = await during('save', saveSource(stored?.uid, toSend(draft, stored)))
    if (!answer.ok) return
    if (stored) onStored(answer.value, draftOf(answer.value))
    void loadSettings()
    toast(t('datasources.saved', answer.value.name))
    if (stored) await test(answer.value.uid)
    else navigate(`datasources/edit/${encodeURIComponent(answer.value.uid)}?test`, { replace: true })
  }
  const remove = async (): Promise<void> => {
    if (!stored || !await confirmWithUsages({ title: t('datasources.deleteTitle', stored.name), effect: t('datasources.deleteEffect'), act: t('browse.delete'), typed: stored.name }, usersOf(stored.uid))) return
    const answer = await during('delete', deleteSource(stored.uid))
    if (!answer.ok) return
    void loadSettings()
    toast(t('datasources.deleted', stored.name))
    release()
    navigate('datasources')
  }
  return { verdict, busy, test, save, remove, forget: () => setVerdict(undefined) }
}

function NextSteps({ uid, type }: { uid: string; type: string }): JSX.Element {
  const alerts = url(`alerting/groups?alertmanager=${encodeURIComponent(uid)}`)
  if (can(type, 'alerts')) return <div class="row"><a class="btn" href={alerts}>{t('alerting.activeAlerts')}</a></div>
  return (
    <div class="row wrap">
      {mayOpen('explore') && <a class="btn" href={url(`explore?source=${encodeURIComponent(uid)}`)}>{t('datasources.explore')}</a>}
      {mayOpen('newdashboard') && <a class="btn" href={url('dashboards/new')}>{t('datasources.build')}</a>}
    </div>
  )
}

const reveal = (element: HTMLElement | null): void => { element?.scrollIntoView({ block: 'center' }) }

function Editor({ loaded, onSaved }: { loaded: DataSource | undefined; onSaved: () => void }): JSX.Element {
  const [stored, setStored] = useState(loaded) // the version that the form has shown
  const [draft, setDraft] = useState<Draft>(() => (stored ? draftOf(stored) : { ...emptyDraft(offeredKinds()[0]?.id ?? ''), isDefault: addedSources.value.length === 0 }))
  const [errors, setErrors] = useState<DraftErrors>({})
  const onStored = (now: DataSource, shown: Draft): void => { setStored(now); setDraft(shown); onSaved() }
  const { verdict, busy, test, save, remove, forget } = useActs(stored, onStored, useLeaveGuard(differs(draft, stored)))
  const kind = kindOf(draft.type)
  const fixed = stored?.readOnly === true || !may('datasources:write')
  const ifValid = (act: () => Promise<void>): void => {
    const found = errorsOf(draft, hasUrl(draft.type), stored)
    setErrors(found)
    if (Object.keys(found).length > 0) announce(t('datasources.mend'))
    else void act()
  }
  useEffect(() => reveal(document.querySelector('.source-form .field-error')), [errors])
  // A source that was just added is asked at once: that is what one wants to know next.
  useEffect(() => { if (stored && new URLSearchParams(location.search).has('test')) void test(stored.uid) }, [])
  return (
    <form class="source-form" onSubmit={(event) => { event.preventDefault(); ifValid(() => save(draft)) }} noValidate>
      {!stored && <KindChoice type={draft.type} onType={(type) => setDraft({ ...emptyDraft(type), name: draft.name, isDefault: draft.isDefault })} />}
      <div class="source-fields stack">
        {stored?.readOnly && <Banner state="info" word={t('datasources.readOnlyWord')}>{t('datasources.readOnly')}</Banner>}
        {stored && !kind && <Banner state="unknown" word={typeName(draft.type)}>{t('datasources.unknownKind')}</Banner>}
        {stored?.warnings.map((warning) => <Banner key={warning} state="warning" word={t('datasources.warningWord')}>{warning}</Banner>)}
        <SourceForm draft={draft} errors={errors} kind={kind} stored={stored} disabled={fixed} onDraft={(change) => { setDraft({ ...draft, ...change }); forget() }} />
        {verdict && Object.keys(errors).length === 0 && <div ref={reveal}><Banner state={verdict.good ? 'ok' : 'down'} word={verdict.good ? t('datasources.worksWord') : verdict.isTested ? t('datasources.failsWord') : t('datasources.unchangedWord')}>{verdict.sentence}</Banner></div>}
        {stored && verdict?.good && !verdict.isOfDraft && <NextSteps uid={stored.uid} type={stored.type} />}
        {stored && verdict?.isTested && !verdict.isOfDraft && may('datasources:write') && <NodeConnectivity uid={stored.uid} />}
        <div class="row wrap">
          {!fixed && <Button type="submit" kind="primary" label={stored ? t('datasources.saveTest') : t('datasources.addTest')} busy={busy === 'save'} />}
          {stored && may('datasources:query') && <Button label={t('datasources.test')} busy={busy === 'test'} onClick={() => (differs(draft, stored) ? ifValid(() => test(stored.uid, draft)) : void test(stored.uid, draft))} />}
          <span class="grow" />
          {stored && !fixed && <Button kind="danger" label={t('datasources.deleteAsk')} busy={busy === 'delete'} onClick={() => void remove()} />}
        </div>
      </div>
    </form>
  )
}
