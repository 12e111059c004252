import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { ok, type Result } from '../../api/result'
import { timeZone } from '../../app/session'
import { ask } from '../../ui/ask'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { SelectField } from '../../ui/field'
import { exactText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { FormError } from '../../ui/saving'
import { Failed, Loading } from '../../ui/states'
import { Table, type Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import { useData } from '../../ui/usedata'
import { valueOrToast } from '../actions'
import { isV2 } from '../document/dashboarddraft'
import { changesBetween, type Change } from '../document/changes'
import { useEditing, type Editing } from '../editing'
import { ChangeList } from '../saving/changelist'
import { listVersions, loadStored, loadVersion, restoreVersion, type Version } from '../stored'

/** The server stores three notes of its own in English. All others were written by users and are shown as they are. */
function noteText(note: string): string {
  if (note === 'Initial save') return t('edit.initialSave')
  if (note === 'Provisioned from a file') return t('edit.provisionedFromFile')
  const restored = /^Restored from version (\d+)$/.exec(note)?.[1]
  return restored ? t('edit.restoredFromVersion', restored) : note
}

const PAGE = 50

async function restore(editing: Editing, version: number): Promise<void> {
  const title = t('edit.restoreNumber', version)
  const effect = editing.isChanged.peek() ? t('edit.restoreOverDraft') : t('edit.restoreEffect')
  const versions = valueOrToast(await listVersions(editing.uid, PAGE))
  const facts = (versions ?? [])
    .filter((one) => one.version > editing.stored.peek().version)
    .map((one) => t('edit.revertsVersion', one.version, one.createdBy || t('notice.somebody')))
  if (!versions?.[0] || !(await ask({ title, effect, facts, act: t('edit.restore') }))) return
  const restored = await restoreVersion(editing.uid, version, versions[0].version)
  editing.remoteChanges.value += 1
  const stored = valueOrToast(restored.ok ? await loadStored(editing.uid) : restored)
  if (!stored) return
  editing.adopt(title, stored)
  toast(t('edit.saved', stored.version))
}

function Comparison({ versions, first }: { versions: Version[]; first: { from: number; to: number } }): JSX.Element {
  const { uid, stored, closeDialog } = useEditing()
  const [{ from, to }, setPair] = useState(first)
  const { value, error, loading } = useData(`${from} ${to}`, async (signal): Promise<Result<Change[]>> => {
    const load = (version: number) => loadVersion(uid, version, isV2(stored.peek().json), signal)
    const [before, after] = await Promise.all([load(from), load(to)])
    if (!before.ok) return before
    return after.ok ? ok(changesBetween(before.value, after.value)) : after
  })
  const options = versions.map(({ version, message }) => ({
    value: String(version),
    text: message ? `${version} · ${message}` : String(version),
  }))
  return (
    <Dialog wide title={t('edit.compareTitle')} onClose={closeDialog}>
      <div class="edit-pair">
        <SelectField
          label={t('edit.from')}
          value={String(from)}
          options={options}
          onValue={(version) => setPair({ from: Number(version), to })}
        />
        <SelectField
          label={t('edit.to')}
          value={String(to)}
          options={options}
          onValue={(version) => setPair({ from, to: Number(version) })}
        />
      </div>
      <FormError error={error} />
      {loading ? <Loading /> : value && !error && <ChangeList title={t('edit.between', from, to)} changes={value} />}
    </Dialog>
  )
}

export function Versions({ locked }: { locked: string }): JSX.Element {
  const editing = useEditing()
  const [limit, setLimit] = useState(PAGE)
  const { value: versions, error } = useData(`${editing.stored.value.version} ${editing.remoteChanges.value} ${limit}`, (signal) =>
    listVersions(editing.uid, limit, signal),
  )
  if (!versions) return error ? <Failed error={error} /> : <Loading />
  const newest = versions[0]?.version ?? 0
  const compare = (version: number): void => {
    editing.dialog.value = (
      <Comparison versions={versions} first={{ from: version === newest ? (versions[1]?.version ?? version) : version, to: newest }} />
    )
  }
  const actions = ({ version }: Version): JSX.Element => (
    <span class="row">
      {versions.length > 1 && (
        <Button small label={t('edit.compare')} name={t('edit.compareNumber', version)} onClick={() => compare(version)} />
      )}
      {version !== newest && (
        <Button
          small
          label={t('edit.restore')}
          name={t('edit.restoreNumber', version)}
          disabledReason={locked || undefined}
          onClick={() => void restore(editing, version)}
        />
      )}
    </span>
  )
  const columns: Column<Version>[] = [
    { id: 'version', title: t('edit.version'), cell: (one) => one.version },
    { id: 'at', title: t('edit.savedAt'), hide: 'phone', cell: (one) => exactText(Date.parse(one.created), timeZone.value) },
    { id: 'by', title: t('edit.savedBy'), hide: 'phone', cell: (one) => one.createdBy },
    { id: 'message', title: t('edit.message'), cell: ({ message }) => noteText(message) },
    { id: 'acts', title: t('edit.compare'), quiet: true, cell: actions },
  ]
  return (
    <>
      <Table label={t('edit.versions')} columns={columns} rows={versions} keyOf={(one) => String(one.version)} />
      {versions.length === limit && (
        <div>
          <Button label={t('edit.older')} onClick={() => setLimit(limit + PAGE)} />
        </div>
      )}
    </>
  )
}
