import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { importFiles, type ImportResult, type Upload } from '../../../api/alertimport'
import { ok, type Result } from '../../../api/result'
import { can, languageName } from '../../../queries/sourcetypes'
import { ask } from '../../../ui/ask'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { Field, SelectField, TextField } from '../../../ui/field'
import { msg, t } from '../../../ui/i18n'
import { Icon } from '../../../ui/icon'
import { useLeaveGuard } from '../../../ui/leaveguard'
import { withEmptyOption, sourceChoices, sourceOf, useFolders } from '../forms/choices'
import { TextAreaField, labelledChoices, type ValueProps } from '../forms/fields'
import { FormError, validationFailure, useSending } from '../../../ui/saving'
import { useDebouncedRequest } from '../../../ui/typing'
import { RequestState } from '../parts'
import { ImportReport } from './report'
import xIcon from 'icon:x'

type Files = Upload['files']

/** Sends the raw bytes; the server decodes them. */
const bytesOf = (file: File): Promise<Result<Files[number]>> =>
  new Promise((resolve) => {
    const reader = new FileReader()
    reader.addEventListener('loadend', () =>
      resolve(
        typeof reader.result === 'string'
          ? ok({ name: file.name, contentBase64: reader.result.split(',')[1] ?? '' })
          : validationFailure(t('alerting.unreadable', file.name)),
      ),
    )
    reader.readAsDataURL(file)
  })

async function readAll(chosen: File[]): Promise<Result<Files>> {
  const read = await Promise.all(chosen.map(bytesOf))
  return read.find((one) => !one.ok) ?? ok(read.flatMap((one) => (one.ok ? [one.value] : [])))
}

/** Files from different folders can have the same name. A numbered folder tells them apart in the report. */
function withFile(files: Files, file: Files[number]): Files {
  if (files.some((one) => JSON.stringify(one) === JSON.stringify(file))) return files
  let name = file.name
  for (let number = 2; files.some((one) => one.name === name); number++) name = `${number}/${file.name}`
  return [...files, { ...file, name }]
}

/** The data sources that imported rules can query. Files without rules need none. */
const ruleSources = (): ReturnType<typeof withEmptyOption> =>
  withEmptyOption(
    t('alerting.default'),
    sourceChoices().filter((one) => can(sourceOf(one.value).type, 'rules')),
  )

const firstPrometheus = (): string =>
  ruleSources().find((one) => one.value && languageName(sourceOf(one.value).type) === 'promql')?.value ?? ''

function FolderField(props: ValueProps<string>): JSX.Element {
  return <SelectField label={t('alerting.folder')} options={withEmptyOption(t('alerting.default'), useFolders().choices)} {...props} />
}

function ReplicasField(props: ValueProps<string>): JSX.Element {
  return <TextField label={t('alerting.replicas')} help={t('alerting.replicasHelp')} spellcheck={false} {...props} />
}

const isConfirmed = async ({ routes }: Upload, submitLabel: string): Promise<boolean> =>
  routes !== 'replace' ||
  ask({ title: t('alerting.routesReplace'), effect: t('alerting.routesReplaceHelp'), act: submitLabel, danger: true })

type Props<T> = {
  title: string
  about: string
  submitLabel: string
  run: (upload: Upload) => Promise<Result<T>>
  onDone: (value: T) => void
  /** Lets the user choose how imported routes join the policy tree. */
  joinsRoutes?: boolean
  children?: ComponentChildren
}

/** Uploads another system's files and previews the import before running it. */
export function UploadForm<T>({ title, about, submitLabel, run, onDone, joinsRoutes, children }: Props<T>): JSX.Element {
  const [files, setFiles] = useState<Files>([])
  const [pasted, setPasted] = useState('')
  const [datasourceUid, setSource] = useState(firstPrometheus)
  const [folderUid, setFolder] = useState('')
  const [replicas, setReplicas] = useState('')
  const [routes, setRoutes] = useState('merge')
  const { busy, error, send } = useSending()
  const upload = {
    files: [...files, ...(pasted.trim() ? [{ name: 'pasted.yml', content: pasted }] : [])],
    datasourceUid,
    ...(folderUid && { folderUid }),
    ...(joinsRoutes && { routes }),
    ...(replicas.trim() && { replicas: replicas.split(/[\s,]+/).filter(Boolean) }),
  }
  useLeaveGuard(upload.files.length > 0)
  const add = (input: HTMLInputElement): void =>
    send(readAll([...(input.files ?? [])]), (added) => {
      setFiles(added.reduce(withFile, files))
      input.value = ''
    })
  return (
    <div class="alert-halves">
      <div class="stack">
        <Card title={title}>
          <div class="card-body stack">
            <p class="soft">{about}</p>
            <Field label={t('alerting.files')} help={t('alerting.filesHelp')}>
              {(ids) => <input {...ids} type="file" multiple onChange={(event) => add(event.currentTarget)} />}
            </Field>
            <FileChips value={files} onValue={setFiles} />
            <TextAreaField label={t('alerting.pasted')} rows={6} value={pasted} onValue={setPasted} />
            <div class="alert-fields">
              <SelectField label={t('explore.source')} value={datasourceUid} onValue={setSource} options={ruleSources()} />
              <FolderField value={folderUid} onValue={setFolder} />
            </div>
            <ReplicasField value={replicas} onValue={setReplicas} />
            {joinsRoutes && <RoutesField value={routes} onValue={setRoutes} />}
            <FormError error={error} />
            <p>
              <Button
                kind="primary"
                busy={busy}
                label={submitLabel}
                disabledReason={upload.files.length > 0 ? undefined : t('alerting.filesMissing')}
                onClick={async () => (await isConfirmed(upload, submitLabel)) && send(run(upload), onDone)}
              />
            </p>
          </div>
        </Card>
        {children}
      </div>
      <DryRun upload={upload} />
    </div>
  )
}

const JOINS = { merge: msg('alerting.routesMerge'), separate: msg('alerting.routesSeparate'), replace: msg('alerting.routesReplace') }

function RoutesField(edits: ValueProps<string>): JSX.Element {
  const helps: Record<string, string> = {
    merge: t('alerting.routesMergeHelp'),
    separate: t('alerting.routesSeparateHelp'),
    replace: t('alerting.routesReplaceHelp'),
  }
  return <SelectField label={t('alerting.importedRoutes')} help={helps[edits.value]} options={labelledChoices(JOINS)} {...edits} />
}

const FileChips = ({ value: files, onValue: setFiles }: ValueProps<Files>): JSX.Element => (
  <>
    {files.length > 0 && (
      <div class="alert-labels">
        {files.map((one, index) => (
          <button
            key={index}
            type="button"
            class="chip"
            aria-label={t('alerting.removeNamed', one.name)}
            onClick={() => setFiles(files.filter((other) => other !== one))}
          >
            {one.name}
            <Icon of={xIcon} class="i-s" />
          </button>
        ))}
      </div>
    )}
  </>
)

function DryRun({ upload }: { upload: Upload }): JSX.Element {
  const report = useDebouncedRequest<Upload, ImportResult | null>(upload, async (requested, signal) =>
    requested.files.length > 0 ? importFiles({ ...requested, dryRun: true }, signal) : ok(null),
  )
  return (
    <Card title={t('alerting.wouldTake')}>
      <RequestState to={report}>
        {(found) => (found ? <ImportReport of={found} /> : <p class="card-body soft">{t('alerting.reportLater')}</p>)}
      </RequestState>
    </Card>
  )
}
