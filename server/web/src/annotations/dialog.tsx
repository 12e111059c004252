// The dialog for adding, editing and deleting a panel's annotations.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { deleteAnnotation, findAnnotations, saveAnnotation, type StoredAnnotation } from '../api/annotations'
import { opened } from '../dashboards/dialogs'
import type { DashboardModel } from '../dashboards/dashboardmodel'
import { resolveTime } from '../dashboards/time/timetext'
import { isoTimeText } from '../dashboards/time/zone'
import { Button } from '../ui/button'
import { Check, Field, SelectField, TextField } from '../ui/field'
import { t } from '../ui/i18n'
import { confirmDelete, confirmDiscard, FormDialog, reportResult } from '../ui/saving'
import { toast } from '../ui/toast'
import { useData } from '../ui/usedata'

type Draft = { note: StoredAnnotation; text: string; tags: string; from: string; to: string; isOfAll: boolean }

function toFormDraft(note: StoredAnnotation, zone: string): Draft {
  const written = (at: number): string => isoTimeText(at, zone, at % 1000 ? 'ms' : 'second')
  return {
    note,
    text: note.text,
    tags: note.tags.join(', '),
    from: written(note.time),
    to: note.timeEnd > note.time ? written(note.timeEnd) : '',
    isOfAll: false,
  }
}

const parseTime = (text: string, zone: string): number | null => resolveTime(text, { now: Date.now(), zone })

/** Unedited fields keep their exact value, because parsing is lossy: a local time can occur twice, and a tag can contain a comma. */
function toAnnotation({ note, text, tags, from, to, isOfAll }: Draft, zone: string): StoredAnnotation {
  const before = toFormDraft(note, zone)
  const time = from === before.from ? note.time : (parseTime(from, zone) ?? note.time)
  const timeEnd = to && to === before.to ? note.timeEnd : (parseTime(to, zone) ?? time)
  return { ...note, text, time, timeEnd, tags: tags === before.tags ? note.tags : tags.split(','), panelId: isOfAll ? 0 : note.panelId }
}

function Fields({ draft, zone, onDraft }: { draft: Draft; zone: string; onDraft: (draft: Draft) => void }): JSX.Element {
  const set = (change: Partial<Draft>): void => onDraft({ ...draft, ...change })
  const timeError = (text: string): string | undefined => (text && parseTime(text, zone) === null ? t('annotations.noTime') : undefined)
  return (
    <>
      <Field label={t('annotations.text')}>
        {(ids) => (
          <textarea
            {...ids}
            class="input"
            rows={3}
            required
            value={draft.text}
            onInput={(event) => set({ text: event.currentTarget.value })}
          />
        )}
      </Field>
      <TextField label={t('annotations.tags')} help={t('annotations.tagsHelp')} value={draft.tags} onValue={(tags) => set({ tags })} />
      <TextField
        label={t('annotations.from')}
        help={zone}
        required
        error={timeError(draft.from)}
        value={draft.from}
        onValue={(from) => set({ from })}
      />
      <TextField
        label={t('annotations.to')}
        help={t('annotations.toHelp')}
        error={timeError(draft.to)}
        value={draft.to}
        onValue={(to) => set({ to })}
      />
      {!draft.note.id && <Check label={t('annotations.ofAll')} checked={draft.isOfAll} onChecked={(isOfAll) => set({ isOfAll })} />}
    </>
  )
}

/** A new annotation at the clicked time or the cursor position, or else at the end of the time range. */
function newAnnotation(model: DashboardModel, key: string): StoredAnnotation {
  const panelId =
    model.session.cells
      .peek()
      .find((cell) => cell.key === key)
      ?.placed.peek().id ?? 0
  const span = opened.peek()?.span
  const from = span?.from ?? model.environment.hover.peek()?.at ?? Math.min(model.instants.peek().to, Date.now())
  const [time, timeEnd] = [Math.floor(from / 1000) * 1000, Math.floor((span?.to ?? from) / 1000) * 1000]
  return { id: 0, dashboardUID: model.uid, panelId, time, timeEnd, text: '', tags: [], login: '' }
}

export default function AnnotationDialog({
  model,
  panel,
  onClose,
}: {
  model: DashboardModel
  panel: string
  onClose: () => void
}): JSX.Element {
  const [blank] = useState(() => newAnnotation(model, panel))
  const zone = model.zone.value
  const [draft, setDraft] = useState(toFormDraft(blank, zone))
  const found = useData('', (signal) => findAnnotations({ dashboardUID: model.uid, ...model.instants.peek(), limit: 500 }, signal))
  const notes = (found.value ?? []).filter((one) => !one.panelId || one.panelId === blank.panelId)
  const options = notes.map((one) => ({ value: String(one.id), text: `${isoTimeText(one.time, zone, 'minute')} ${one.text.slice(0, 60)}` }))
  const formDraftOf = (id: string): typeof draft => toFormDraft(notes.find((one) => String(one.id) === id) ?? blank, zone)
  const choose = async (id: string): Promise<void> => {
    const isKept = JSON.stringify(draft) !== JSON.stringify(formDraftOf(String(draft.note.id))) && !(await confirmDiscard())
    setDraft(isKept ? { ...draft } : formDraftOf(id)) // a copy, so that the list shows the kept annotation again
  }
  const remove = async (): Promise<void> => {
    if (await confirmDelete(draft.note.text.slice(0, 60), t('annotations.deleteEffect')))
      await reportResult(deleteAnnotation(draft.note.id), t('annotations.deleted'), () => {
        onClose()
        model.reload()
      })
  }
  return (
    <FormDialog
      narrow
      title={draft.note.id ? t('annotations.edit') : t('annotations.add')}
      save={() => saveAnnotation(toAnnotation(draft, zone))}
      onClose={onClose}
      onSaved={() => {
        toast(t('annotations.saved'))
        model.reload()
      }}
      beside={draft.note.id > 0 && <Button label={t('alerting.delete')} onClick={() => void remove()} />}
    >
      {notes.length > 0 && (
        <SelectField
          label={t('annotations.which')}
          value={String(draft.note.id)}
          onValue={(id) => void choose(id)}
          options={[{ value: '0', text: t('annotations.new') }, ...options]}
        />
      )}
      <Fields draft={draft} zone={zone} onDraft={setDraft} />
    </FormDialog>
  )
}
