// The save dialog shows a diff against the stored version, and merges if that version is newer than the draft's base.
import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { saveDashboard } from '../../api/dashboards'
import { ok, type Result } from '../../api/result'
import { mayOpen, user } from '../../app/session'
import { useDashboard } from '../../dashboards/context'
import { AccessGain } from '../../pages/browse/accessgain'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { errorSentence } from '../../ui/errors'
import { Check, TextField } from '../../ui/field'
import { msg, t } from '../../ui/i18n'
import { FormDialog, validationFailure } from '../../ui/saving'
import { Loading } from '../../ui/states'
import { toast } from '../../ui/toast'
import { useData } from '../../ui/usedata'
import { isV2 } from '../document/dashboarddraft'
import { changesBetween, differences, type Change } from '../document/changes'
import { mergeJson, type Conflict, type ConflictResolver } from '../document/merge'
import { rebaseDashboard } from '../document/rebase'
import { useEditing, type Editing } from '../editing'
import { FolderField } from '../folderfield'
import { isDeepEqual, objectAt, type JsonObject } from '../json'
import { loadLibraryPanel, saveLibraryPanel, type LibraryPanel } from '../library/elements'
import { toCommonSchema, loadStored, withApiVersion, type Stored } from '../stored'
import { ChangeList } from './changelist'
import { Conflicts, keyOf, type Sides } from './conflicts'
import { CopyDialog, downloadDraft } from './copydialog'
import { withViewAsDefault } from './defaults'

type Comparison = { newest: Stored; base: JsonObject; mine: JsonObject; theirs: JsonObject; storedPanels: LibraryPanel[] }
type Outcome = { json: JsonObject; panels: LibraryPanel[]; conflicts: Conflict[]; changes: Change[] }

async function compare(editing: Editing, signal: AbortSignal): Promise<Result<Comparison>> {
  const newest = await loadStored(editing.uid, signal)
  if (!newest.ok) return newest
  const all = await toCommonSchema([editing.stored.peek().json, editing.work.peek().json, newest.value.json])
  if (!all.ok) return all
  const [base = {}, mine = {}, theirs = {}] = all.value
  const storedPanels: LibraryPanel[] = []
  for (const [uid, { name }] of Object.entries(editing.work.peek().library)) {
    const panel = await loadLibraryPanel(uid)
    if (!panel.ok) return validationFailure(t('edit.libraryUnsaved', name, errorSentence(panel.error)))
    storedPanels.push(panel.value)
  }
  return ok({ newest: newest.value, base, mine, theirs, storedPanels })
}

/** Computes the dashboard that a save would write, and its changes. */
function outcomeOf(
  editing: Editing,
  { base, mine, theirs, storedPanels }: Comparison,
  sides: Sides,
  finish: (json: JsonObject) => JsonObject,
): Outcome {
  const { json, library } = editing.work.peek()
  const conflicts: Conflict[] = []
  const decide: ConflictResolver = (conflict) => {
    conflicts.push(conflict)
    return conflict[sides[keyOf(conflict)] ?? 'mine']
  }
  const both = isDeepEqual(base, theirs) ? undefined : rebaseDashboard(base, mine, theirs, decide)
  const panels = storedPanels.flatMap((panel) => {
    const model = objectAt(mergeJson(library[panel.uid]?.before, library[panel.uid]?.model, panel.model, decide, [panel.name]))
    return library[panel.uid] && !isDeepEqual(model, panel.model) ? [{ ...panel, model }] : []
  })
  const ofLibrary = Object.values(library).map((edit): Change => ({
    noun: msg('edit.libraryPanel'),
    title: edit.name,
    verb: 'changed',
    differences: differences(edit.before, edit.model),
  }))
  return { json: finish(both ?? json), panels, conflicts, changes: [...changesBetween(theirs, finish(both ?? mine)), ...ofLibrary] }
}

async function write(
  editing: Editing,
  newest: Stored,
  { json, panels }: Outcome,
  options: { folderUid: string; message: string },
): Promise<Result<number>> {
  // First, so that a refusal adds no dashboard version.
  for (const panel of panels) {
    const response = await saveLibraryPanel(panel)
    if (!response.ok) return validationFailure(t('edit.libraryUnsaved', panel.name, errorSentence(response.error)))
  }
  const saved = await saveDashboard({ ...withApiVersion(json), id: newest.id, uid: editing.uid, version: newest.version }, options)
  if (!saved.ok) return saved
  const { version } = saved.value
  const isMerged = !isDeepEqual(editing.stored.peek().json, newest.json)
  editing.adopt(t('edit.takeSaved'), { ...newest, json, version, folderUid: options.folderUid, isUpgraded: false })
  // Earlier undo steps lack the other user's changes, so undoing one would revert those too.
  if (isMerged) editing.undos.value = []
  return ok(version)
}

function SaveAlternatives(): JSX.Element {
  const editing = useEditing()
  return (
    <>
      <Button label={t('edit.download')} onClick={() => downloadDraft(editing)} />
      {mayOpen('newdashboard') && (
        <Button
          label={t('edit.saveAs')}
          onClick={() => {
            editing.dialog.value = <CopyDialog />
          }}
        />
      )}
    </>
  )
}

function ConcurrentChanges({ compared: { newest, base, theirs }, count }: { compared: Comparison; count: number }): JSX.Element {
  const changes = useMemo(() => changesBetween(base, theirs), [base, theirs])
  const word =
    newest.updatedBy === user.value?.login
      ? t('edit.youSaved', newest.version)
      : t('edit.theySaved', newest.updatedBy || t('notice.somebody'), newest.version)
  return (
    <>
      <Banner state={count > 0 ? 'warning' : 'info'} word={word}>
        {count > 0 ? t('edit.choose', count) : t('edit.mergedWell')}
      </Banner>
      <ChangeList title={t('edit.theirChanges')} changes={changes} />
    </>
  )
}

function SaveForm({ compared, again }: { compared: Comparison; again: () => void }): JSX.Element {
  const [editing, model] = [useEditing(), useDashboard()]
  const { newest, base, theirs } = compared
  const [message, setMessage] = useState('')
  const [folder, setFolder] = useState<string>()
  const [sides, setSides] = useState<Sides>({})
  const [keepsView, setKeepsView] = useState(false)
  const outcome = useMemo(
    () => outcomeOf(editing, compared, sides, (draft) => (keepsView ? withViewAsDefault(draft, model) : draft)),
    [compared, sides, keepsView],
  )
  const { json, conflicts, changes } = outcome
  const [isMerged, folderUid] = [!isDeepEqual(base, theirs), folder ?? newest.folderUid]
  const save = async (): Promise<Result<number>> => {
    const response = await write(editing, newest, outcome, { folderUid, message })
    if (response.ok || response.error.kind === 'unreachable') return response
    again()
    if (response.error.kind === 'conflict' || outcome.panels.length > 0) setSides({})
    return response
  }
  const { range, variables } = model.url.value
  return (
    <FormDialog
      title={t('edit.saveTitle')}
      submitLabel={isMerged ? t('edit.mergeAndSave') : t('edit.save')}
      beside={<SaveAlternatives />}
      save={save}
      onSaved={(version) => toast(t('edit.saved', version))}
      onClose={editing.closeDialog}
    >
      <div class="edit-pair">
        <TextField
          label={t('edit.message')}
          placeholder={t('edit.messageHint')}
          value={message}
          onValue={setMessage}
          maxLength={500}
          autocomplete="off"
        />
        <FolderField value={folderUid} onValue={setFolder} />
      </div>
      {folderUid !== newest.folderUid && <AccessGain moved={{ dashboards: [editing.uid] }} folderUid={folderUid} />}
      {(range || Object.keys(variables).length > 0) && <Check label={t('edit.keepView')} checked={keepsView} onChecked={setKeepsView} />}
      {isV2(json) !== isV2(newest.json) && (
        <Banner state="info" word={t('edit.otherForm')}>
          {isV2(json) ? t('edit.savedAsV2') : t('edit.savedAsClassic')}
        </Banner>
      )}
      {isMerged && <ConcurrentChanges compared={compared} count={conflicts.length} />}
      {conflicts.length > 0 && <Conflicts conflicts={conflicts} base={base} sides={sides} onSides={setSides} />}
      <ChangeList title={t('edit.myChanges')} changes={changes} />
    </FormDialog>
  )
}

/** `locked` is the reason why the dashboard cannot be overwritten. */
export function SaveDialog({ locked }: { locked: string }): JSX.Element {
  const editing = useEditing()
  const { value, error, again } = useData('newest', (signal) => compare(editing, signal))
  if (value && !locked) return <SaveForm compared={value} again={again} />
  const reason = locked || (error && (error.kind === 'missing' ? t('edit.gone') : errorSentence(error)))
  return (
    <Dialog wide title={t('edit.saveTitle')} onClose={editing.closeDialog} buttons={<SaveAlternatives />}>
      {reason ? <p>{reason}</p> : <Loading />}
    </Dialog>
  )
}
