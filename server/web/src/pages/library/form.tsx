import { record, unknown } from '../../api/decode'
import type { JsonObject } from '../../editor/json'
import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { getLibraryPanel, saveLibraryPanel, type LibraryPanel } from '../../api/collections'
import { ok, type Result } from '../../api/result'
import { navigate } from '../../app/router'
import { may } from '../../app/session'
import type { Option } from '../../ui/choiceprops'
import { TextField } from '../../ui/field'
import { FormCard, useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { later } from '../../ui/later'
import { Loaded } from '../../ui/loaded'
import { SearchPicker } from '../../ui/picker'
import { Loading } from '../../ui/states'
import { useData } from '../../ui/usedata'
import { EntryHeader, NameField } from '../admin/cells'
import { contentFinder } from '../admin/finders'
import { JsonField } from '../alerting/forms/fields'
import type { SubpageParams } from '../area'
import { NotPermitted } from '../notpermitted'
import { Connections } from './connections'
import './library.css'

const EMPTY: LibraryPanel = {
  uid: '',
  name: '',
  type: '',
  folderUid: '',
  version: 0,
  model: { type: 'timeseries', targets: [{ refId: 'A' }] },
  meta: { folderName: '', connectedDashboards: 0, deletedDashboards: 0 },
}
const VARIABLE = /(?<=\$\{?|\[\[)[a-z]\w*/gi
const VIEW = { from: 'now-6h', to: 'now', variables: {} }

const usePanelEditor = later(async () => ({ default: (await import('../../editor/panel/paneleditor')).PanelEditor }))

export function LibraryPanelPage({ params: { uid } }: SubpageParams): JSX.Element {
  const stored = useData('panel', (signal) => (uid ? getLibraryPanel(uid, signal) : Promise.resolve(ok(EMPTY))))
  if (!uid && !may('library.panels:create')) return <NotPermitted>{t('error.forbiddenDo')}</NotPermitted>
  return (
    <Loaded data={stored}>
      {(panel) => (
        <>
          <EntryHeader name={panel.name || t('collections.newPanel')} />
          {may('library.panels:write') ? <LibraryForm stored={panel} /> : <Connections panel={panel} />}
        </>
      )}
    </Loaded>
  )
}

function LibraryForm({ stored }: { stored: LibraryPanel }): JSX.Element {
  const root = { value: '', text: t('browse.root') }
  const [draft, bind] = useRecord(stored)
  const [folder, setFolder] = useState<Option>(stored.folderUid ? { value: stored.folderUid, text: stored.meta.folderName } : root)
  const Editor = usePanelEditor(true)
  const panel = useMemo(() => ({ id: 1, ...draft.model, libraryPanel: undefined }) as JsonObject, [draft.model])
  const [values, bindValue] = useRecord<Record<string, string>>({})
  const variables = [...new Set(JSON.stringify(draft.model).match(VARIABLE))].map((name) => ({
    name,
    type: 'textbox',
    query: values[name] ?? '',
  }))
  const dashboard = { schemaVersion: 41, templating: { list: variables.filter((one) => one.query) } }
  const used = stored.meta.connectedDashboards
  const save = (): Promise<Result<null>> =>
    saveLibraryPanel({ ...draft, folderUid: folder.value, model: { title: draft.name, ...draft.model } })
  return (
    <>
      <div class="record-columns">
        <FormCard
          title={t('collections.panel')}
          submitLabel={used > 0 ? t('collections.saveFor', used) : t('preferences.save')}
          save={save}
          value={[draft, folder.value]}
          onSaved={() => navigate('library-panels')}
        >
          <NameField {...bind('name')} />
          <SearchPicker label={t('table.folder')} find={contentFinder('dash-folder', root)} value={folder} onValue={setFolder} />
          <details>
            <summary>{t('collections.model')}</summary>
            <JsonField {...bind('model')} label={t('collections.model')} decoder={record(unknown)} />
          </details>
        </FormCard>
        {stored.uid && <Connections panel={stored} />}
      </div>
      <div class="row wrap">
        {variables.map(({ name, query }) => (
          <TextField key={name} {...bindValue(name)} value={query} label={t('collections.previewValue', `$${name}`)} />
        ))}
      </div>
      <div class="library-editor">
        {Editor ? <Editor panel={panel} dashboard={dashboard} view={VIEW} onChange={bind('model').onValue} /> : <Loading />}
      </div>
    </>
  )
}
