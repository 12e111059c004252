import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { MissingSource } from '../../api/panelview'
import { chooseSources, findMissingSources, importDashboard, type ImportInput } from '../../api/dashboards'
import { search } from '../../api/search'
import { ok, type ApiError } from '../../api/result'
import { Page } from '../../app/page'
import { navigate, place, url } from '../../app/router'
import { mayOpen, sessionKnown, settings } from '../../app/session'
import { SourceChoice } from '../../dashboards/missingsources/sourcechoice'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { errorSentence } from '../../ui/errors'
import { Check, Field, SelectField, TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { useLeaveGuard } from '../../ui/leaveguard'
import { toast } from '../../ui/toast'
import { useData } from '../../ui/usedata'
import { NotPermitted } from '../notpermitted'
import { AccessGain } from '../browse/accessgain'
import { folderOptions, folderTree } from '../browse/foldertree'
import { ImportById } from './byid'
import { isReadError, type Input, type ReadError, type Report } from './capability'
import { fileText } from './filetext'
import { readSource } from './readsource'
import { CapabilityReport } from './report'
import '../datasources/datasources.css'
import './import.css'

const MAX_BYTES = 16 * 2 ** 20
/** A longer text would make the field that shows it slow. */
const MAX_SHOWN = 200_000

function problemText(error: ReadError): string {
  if (error.problem === 'notJson') return t('import.notJson', error.detail)
  return error.problem === 'unreadable' ? t('import.unreadable', error.detail) : t('import.notDashboard')
}

/** Paste or choose a file, see what will be missing, choose a folder, import. */
export default function ImportPage(): JSX.Element {
  const [source, setSource] = useState('')
  const [fileError, setFileError] = useState<string | undefined>(undefined)
  const release = useLeaveGuard(source.trim() !== '')
  const claims = settings.value?.dashboardCapabilities
  const reading = useData(`${Boolean(claims)} ${source}`, async () => ({ ok: true, value: { source, report: source.trim() ? await readSource(source, claims) : undefined } }))
  const report = reading.value?.source === source ? reading.value.report : undefined
  const error = fileError ?? (report && isReadError(report) ? problemText(report) : undefined)
  const read = async (file: File | undefined): Promise<void> => {
    if (!file) return
    const text = file.size > MAX_BYTES ? undefined : fileText(new Uint8Array(await file.arrayBuffer()))
    setFileError(file.size > MAX_BYTES ? t('import.tooLarge') : text === undefined ? t('import.encoding') : undefined)
    setSource(text ?? '')
  }
  return (
    <Page name="import" state={sessionKnown.value ? 'ready' : 'loading'} title={t('browse.import')}>
      <div class="page">
        <div class="page-head"><nav class="crumb" aria-label={t('browse.crumbs')}><a href={url('dashboards')}>{t('nav.dashboards')}</a> / </nav><h1>{t('browse.import')}</h1></div>
        {sessionKnown.value && !mayOpen('import') ? <NotPermitted>{t('import.notPermitted')}</NotPermitted> : <div class="source-form" onDragOver={(event) => event.preventDefault()} onDrop={(event) => { event.preventDefault(); void read(event.dataTransfer?.files[0]) }}>
          <Card title={t('import.source')}>
            <div class="card-body form">
              <Field label={t('import.file')} help={t('import.fileHelp')}>{(ids) => <input {...ids} type="file" accept=".json,.yaml,.yml,application/json" onChange={(event) => void read(event.currentTarget.files?.[0])} />}</Field>
              <ImportById onLoaded={(json) => { setFileError(undefined); setSource(json) }} />
              <Field label={t('import.paste')} error={error}>{(ids) => <textarea {...ids} class="input mono" rows={8} value={source.length > MAX_SHOWN ? '' : source} placeholder={source && t('import.notShown')} spellcheck={false} onInput={(event) => { setFileError(undefined); setSource(event.currentTarget.value) }} />}</Field>
            </div>
          </Card>
          {report && !isReadError(report) && <Target key={source} report={report} onImported={release} />}
        </div>}
      </div>
    </Page>
  )
}

/** Names of data sources that fit an input of a type. */
const fitting = (input: Input): { value: string; text: string }[] =>
  input.pluginId === '__expr__' ? [{ value: input.pluginId, text: input.label }] :
  Object.values(settings.value?.datasources ?? {}).filter((source) => source.type === input.pluginId && source.uid).toSorted((a, b) => Number(b.isDefault) - Number(a.isDefault)).map((source) => ({ value: source.uid ?? '', text: source.name }))

function Target({ report, onImported }: { report: Report; onImported: () => void }): JSX.Element {
  const [title, setTitle] = useState(report.title)
  const [folder, setFolder] = useState(place.value.query.get('folder') ?? '')
  const [overwrite, setOverwrite] = useState(false)
  const [values, setValues] = useState<Record<string, string>>(() => Object.fromEntries(report.inputs.map((input) => [input.name, input.type === 'datasource' ? fitting(input)[0]?.value ?? '' : input.value])))
  const [error, setError] = useState<ApiError | undefined>(undefined)
  const [busy, setBusy] = useState(false)
  const folders = useData('folders', (signal) => search({ type: 'dash-folder', limit: 1000 }, signal))
  const places = [{ value: '', text: t('browse.root') }, ...folderOptions(folderTree(folders.value ?? []))]
  const uid = typeof report.dashboard['uid'] === 'string' ? report.dashboard['uid'] : ''
  const holders = useData(uid, async (signal) => (uid ? search({ type: 'dash-db', dashboardUIDs: [uid] }, signal) : ok([])))
  const holder = holders.value?.find((hit) => hit.uid === uid)
  const [isUidTaken, setUidTaken] = useState(false) // also by a dashboard that the user cannot see
  // Without a UID, the import creates a copy, or overwrites the dashboard with its title.
  const keepsUid = holder ? overwrite : !overwrite && !isUidTaken
  const missing = report.inputs.find((input) => !values[input.name] && !input.isOptional && input.type !== 'datasource')
  const found = useData('missing-sources', (signal) => findMissingSources(report.dashboard, signal))
  const [chosen, setChosen] = useState<MissingSource[] | undefined>(undefined)
  const lacking = chosen ?? found.value?.missing ?? []
  // An empty UID would mean the default data source. The input's name makes it a missing one, which can be replaced later.
  const valueOf = (input: Input): string => values[input.name] || (input.isOptional ? '' : input.name)
  const run = async (event: Event): Promise<void> => {
    event.preventDefault()
    if (!title.trim() || missing) return
    setBusy(true)
    setError(undefined)
    const inputs = report.inputs.map((input): ImportInput =>
      ({ name: input.name, type: input.type, pluginId: input.pluginId, value: valueOf(input) }))
    const answer = await importDashboard({ ...report.dashboard, id: null, uid: keepsUid ? uid : '', title: title.trim() }, inputs, folder, overwrite)
    setBusy(false)
    if (!answer.ok) {
      setError(answer.error)
      if (answer.error.messageId === 'dashboards.versionMismatch') setUidTaken(true)
      holders.again()
      return
    }
    const kept = lacking.some((one) => one.uid) ? await chooseSources(answer.value.uid, lacking) : undefined
    if (kept && !kept.ok) toast(errorSentence(kept.error), { state: 'warning' })
    toast(t('import.done', answer.value.title))
    onImported()
    navigate(answer.value.importedUrl || `d/${encodeURIComponent(answer.value.uid)}`)
  }
  return (
    <>
      {!found.loading && <CapabilityReport report={report} unanswered={lacking.filter((one) => !one.uid)} />}
      <Card title={t('import.target')}>
        <form class="card-body form" onSubmit={(event) => void run(event)} noValidate>
          {error && <Banner state={error.kind === 'conflict' ? 'warning' : 'down'} word={t('import.failed')}>{errorSentence(error)}</Banner>}
          <TextField label={t('import.title')} value={title} onValue={setTitle} error={title.trim() ? undefined : t('edit.required', t('import.title'))} />
          <SelectField label={t('table.folder')} value={folder} onValue={setFolder} options={places} />
          {report.inputs.map((input) => <InputField key={input.name} input={input} value={values[input.name] ?? ''} onValue={(value) => setValues({ ...values, [input.name]: value })} />)}
          <SourceChoice missing={lacking} onChange={setChosen} />
          {(holder || isUidTaken) && !overwrite && <Banner state="info" word={t('import.asCopy')}>{holder && t('import.sameUid', holder.title, holder.folderTitle ?? t('browse.root'))}</Banner>}
          {(holder || (error?.kind === 'conflict' && !isUidTaken) || overwrite) && <Check label={t('import.overwrite', holder?.title ?? title)} checked={overwrite} onChecked={setOverwrite} />}
          {overwrite && holder && <AccessGain moved={{ dashboards: [uid] }} folderUid={folder} />}
          <div class="row"><Button type="submit" kind="primary" label={t('import.run')} busy={busy} disabledReason={missing ? t('import.inputMissing', missing.label) : undefined} /></div>
        </form>
      </Card>
    </>
  )
}

function InputField({ input, value, onValue }: { input: Input; value: string; onValue: (value: string) => void }): JSX.Element {
  if (input.type !== 'datasource') return <TextField label={input.label} value={value} onValue={onValue} help={input.description || undefined} />
  const options = fitting(input)
  return <SelectField label={input.label} value={value} onValue={onValue}
    options={[{ value: '', text: options.length > 0 ? t('import.choose') : t('import.noSource', input.pluginId) }, ...options]}
    help={value ? input.description || undefined : t('import.sourceLater')} />
}
