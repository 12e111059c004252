import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { saveDashboard, type Saved } from '../../api/dashboards'
import { fail, ok, type Result } from '../../api/result'
import { Page } from '../../app/page'
import { navigate, place, url } from '../../app/router'
import { mayOpen, sessionKnown } from '../../app/session'
import { FolderField } from '../../editor/folderfield'
import { takePendingPanel } from '../../editor/pendingpanel'
import { objectAt, parseJson } from '../../editor/json'
import { useQuestion } from '../../editor/question/fields'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { errorSentence } from '../../ui/errors'
import { TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { useLeaveGuard } from '../../ui/leaveguard'
import { useSending } from '../../ui/saving'
import { NotPermitted } from '../notpermitted'
import { EMPTY, firstVersion, QUESTION, START_OPTIONS } from './starts'
import '../datasources/datasources.css'

/** A name, a folder and a beginning make a dashboard, which then opens in the editor. */
export default function NewDashboardPage(): JSX.Element {
  return (
    <Page name="newdashboard" state={sessionKnown.value ? 'ready' : 'loading'} title={t('newDashboard.title')}>
      <div class="page">
        <div class="page-head"><nav class="crumb" aria-label={t('browse.crumbs')}><a href={url('dashboards')}>{t('nav.dashboards')}</a> / </nav><h1>{t('newDashboard.title')}</h1></div>
        {sessionKnown.value && (mayOpen('newdashboard') ? <div class="source-form"><Form /></div> : <NotPermitted>{t('newDashboard.notPermitted')}</NotPermitted>)}
      </div>
    </Page>
  )
}

function Form(): JSX.Element {
  const [title, setTitle] = useState('')
  const [folder, setFolder] = useState(place.value.query.get('folder') ?? place.value.query.get('folderUid') ?? '')
  const [tried, setTried] = useState(false)
  const [start, setStart] = useState(EMPTY)
  const [handed] = useState(() => takePendingPanel())
  const { busy, error, send } = useSending()
  const question = useQuestion()
  useLeaveGuard(!busy && title + question.text !== '')
  const suggested = start === QUESTION ? question.text.trim() : start.template ? t(start.word) : ''
  const name = title.trim() || suggested
  const save = async (): Promise<Result<Saved>> => {
    const panels = start === QUESTION ? await question.panels() : ok(handed ? [objectAt(parseJson(handed.text))] : [])
    if (!panels.ok) return panels
    return firstVersion(start, name, panels.value).then(
      (json) => saveDashboard(handed ? { ...json, time: handed.range } : json, { folderUid: folder }),
      (problem) => fail({ kind: 'unreachable', status: 0, message: String(problem) }),
    )
  }
  const create = (event: Event): void => {
    event.preventDefault()
    setTried(true)
    if (name) send(save(), ({ uid }) => navigate(`d-edit/${encodeURIComponent(uid)}`, { replace: true }))
  }
  return (
    <Card title={t('newDashboard.about')}>
      <form class="card-body form" onSubmit={create} noValidate>
        {error && <Banner state="down" word={t('newDashboard.failed')}>{errorSentence(error)}</Banner>}
        <TextField label={t('import.title')} value={title} onValue={setTitle} placeholder={suggested && t('query.default', suggested)} error={tried && !name ? t('edit.required', t('import.title')) : undefined} autofocus autocomplete="off" maxLength={189} />
        <FolderField value={folder} onValue={setFolder} />
        {handed ? <p class="soft">{t('newDashboard.panels')}</p> : (
          <fieldset class="edit-options">
            <legend>{t('edit.startWith')}</legend>
            {START_OPTIONS.map((one) => <label key={one.word}><input type="radio" name="start" checked={one === start} onChange={() => setStart(one)} /><b>{t(one.word)}</b> <span>{t(one.about)}</span></label>)}
          </fieldset>
        )}
        {start === QUESTION && question.fields}
        <div class="row"><Button type="submit" kind="primary" label={t('newDashboard.create')} busy={busy} /></div>
      </form>
    </Card>
  )
}
