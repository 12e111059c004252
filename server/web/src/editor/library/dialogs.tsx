// Adding, creating and unlinking library panels.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { typeWords } from '../../dashboards/paneltype'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { FormDialog, FormError } from '../../ui/saving'
import { Table, type Column } from '../../ui/table'
import { useDebouncedRequest } from '../../ui/typing'
import { insertPanels, valueOrToast } from '../actions'
import { metadataOf, toDashboardJson, panelOf, withPanel, type DashboardDraft } from '../document/dashboarddraft'
import { panelTitle } from '../document/names'
import { useEditing, type Editing } from '../editing'
import { FolderField } from '../folderfield'
import { textAt, withValue, type JsonObject } from '../json'
import { upgradePanel } from '../stored'
import { createLibraryPanel, findLibraryPanels, loadLibraryPanel, modelOf, referenceTo, type LibraryPanel } from './elements'

function replacePanelContent(draft: DashboardDraft, name: string, content: JsonObject): DashboardDraft {
  const { id, gridPos, repeat, repeatDirection, maxPerRow } = panelOf(draft, name)
  return withPanel(draft, name, { ...content, id, gridPos, ...(repeat ? { repeat, repeatDirection, maxPerRow } : {}) })
}

export async function unlink(editing: Editing, name: string): Promise<void> {
  const uid = textAt(metadataOf(editing.draft.peek(), name), 'libraryPanel.uid')
  const model = editing.work.peek().library[uid]?.model ?? valueOrToast(await loadLibraryPanel(uid))?.model
  const panel = model && valueOrToast(await upgradePanel(modelOf(model)))
  const { json, library } = editing.work.peek()
  if (panel)
    editing.set(t('edit.unlink'), {
      json: toDashboardJson(replacePanelContent(editing.draft.peek(), name, panel), json),
      library: withValue(library, [uid], undefined),
    })
}

export function NewLibraryPanel({ name }: { name: string }): JSX.Element {
  const editing = useEditing()
  const [title, setTitle] = useState(panelTitle(editing.draft.value, name))
  const [folder, setFolder] = useState(editing.stored.value.folderUid)
  const label = t('edit.makeLibraryPanel')
  return (
    <FormDialog
      narrow
      title={label}
      submitLabel={t('edit.addToLibrary')}
      onClose={editing.closeDialog}
      save={() => createLibraryPanel(title.trim(), folder, panelOf(editing.draft.value, name))}
      onSaved={(created) => editing.change(label, (draft) => replacePanelContent(draft, name, referenceTo(created)))}
    >
      <TextField
        label={t('edit.name')}
        value={title}
        onValue={setTitle}
        error={title.trim() ? undefined : t('edit.required', t('edit.name'))}
      />
      <FolderField value={folder} onValue={setFolder} />
      <p class="soft">{t('edit.libraryEffect')}</p>
    </FormDialog>
  )
}

export function LibraryChoice(): JSX.Element {
  const editing = useEditing()
  const [search, setSearch] = useState('')
  const { value, error } = useDebouncedRequest(search, findLibraryPanels)
  const take = (panel: LibraryPanel): void => {
    editing.closeDialog()
    insertPanels(editing, [referenceTo(panel)])
  }
  const columns: Column<LibraryPanel>[] = [
    { id: 'name', title: t('edit.name'), cell: (panel) => panel.name },
    { id: 'kind', title: t('edit.kind'), hide: 'phone', cell: (panel) => typeWords(panel.type) },
    { id: 'folder', title: t('table.folder'), hide: 'phone', cell: (panel) => panel.meta.folderName },
    {
      id: 'add',
      title: t('edit.add'),
      quiet: true,
      number: true,
      cell: (panel) => <Button small label={t('edit.add')} name={t('edit.addNamed', panel.name)} onClick={() => take(panel)} />,
    },
  ]
  const { elements = [], totalCount = 0 } = value?.result ?? {}
  return (
    <Dialog wide title={t('edit.addLibraryPanel')} onClose={editing.closeDialog}>
      <TextField label={t('edit.search')} value={search} onValue={setSearch} />
      <FormError error={error} />
      {elements.length > 0 && <Table label={t('edit.libraryPanel')} columns={columns} rows={elements} keyOf={(panel) => panel.uid} />}
      <p class="soft" role="status">
        {value && (totalCount > 0 ? t('edit.shownOf', elements.length, totalCount) : t('edit.libraryNone'))}
      </p>
    </Dialog>
  )
}
