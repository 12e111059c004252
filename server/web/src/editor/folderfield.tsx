import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { createFolder } from '../api/folders'
import { may } from '../app/session'
import { useFolders } from '../pages/alerting/forms/choices'
import { Button } from '../ui/button'
import { SelectField, TextField } from '../ui/field'
import { t } from '../ui/i18n'
import { FormDialog } from '../ui/saving'
import './folderfield.css'

export function FolderField({ value, onValue }: { value: string; onValue: (uid: string) => void }): JSX.Element {
  const folders = useFolders()
  const [draft, setDraft] = useState<{ name: string; parent: string }>()
  const options = [{ value: '', text: t('browse.root') }, ...folders.choices]
  return (
    <div class="field folder-field">
      <SelectField label={t('table.folder')} value={value} onValue={onValue} options={options} />
      {may('folders:create') && <Button label={t('browse.newFolder')} onClick={() => setDraft({ name: '', parent: value })} />}
      {draft && (
        <FormDialog
          narrow
          title={t('browse.newFolder')}
          submitLabel={t('browse.create')}
          save={() => createFolder(draft.name.trim(), draft.parent)}
          onSaved={({ uid }) => {
            folders.again()
            onValue(uid)
          }}
          onClose={() => setDraft(undefined)}
        >
          <TextField required label={t('table.name')} value={draft.name} onValue={(name) => setDraft({ ...draft, name })} maxLength={189} />
          <SelectField
            label={t('browse.parent')}
            value={draft.parent}
            onValue={(parent) => setDraft({ ...draft, parent })}
            options={options}
          />
        </FormDialog>
      )}
    </div>
  )
}
