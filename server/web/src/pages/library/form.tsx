import { record, unknown } from '../../api/decode'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { getLibraryPanel, saveLibraryPanel, type LibraryPanel } from '../../api/collections'
import { ok, type Result } from '../../api/result'
import { navigate } from '../../app/router'
import { may } from '../../app/session'
import type { Option } from '../../ui/choice'
import { FormCard, useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { SearchPicker } from '../../ui/picker'
import { useData } from '../../ui/usedata'
import { EntryHead, NameField } from '../admin/cells'
import { contentFinder } from '../admin/finders'
import { JsonField } from '../alerting/forms/fields'
import type { SpotProps } from '../area'
import { Connections } from './connections'

const EMPTY: LibraryPanel = {
  uid: '',
  name: '',
  type: '',
  folderUid: '',
  version: 0,
  model: { type: 'timeseries', targets: [{ refId: 'A' }] },
  meta: { folderName: '', connectedDashboards: 0 },
}

export function LibraryPanelPage({ params: { uid } }: SpotProps): JSX.Element {
  const stored = useData('panel', (signal) => (uid ? getLibraryPanel(uid, signal) : Promise.resolve(ok(EMPTY))))
  return (
    <Loaded data={stored}>
      {(panel) => (
        <>
          <EntryHead name={panel.name || t('collections.newPanel')} />
          <div class="record-columns">
            {may('library.panels:write') && <LibraryForm stored={panel} />}
            {uid && <Connections panel={panel} />}
          </div>
        </>
      )}
    </Loaded>
  )
}

function LibraryForm({ stored }: { stored: LibraryPanel }): JSX.Element {
  const root = { value: '', text: t('browse.root') }
  const [draft, bind] = useRecord(stored)
  const [folder, setFolder] = useState<Option>(stored.folderUid ? { value: stored.folderUid, text: stored.meta.folderName } : root)
  const used = stored.meta.connectedDashboards
  const save = (): Promise<Result<null>> =>
    saveLibraryPanel({ ...draft, folderUid: folder.value, model: { title: draft.name, ...draft.model } })
  return (
    <FormCard
      title={t('collections.panel')}
      act={used > 0 ? t('collections.saveFor', used) : t('preferences.save')}
      save={save}
      onSaved={() => navigate('library-panels')}
    >
      <NameField {...bind('name')} />
      <SearchPicker label={t('table.folder')} find={contentFinder('dash-folder', root)} value={folder} onValue={setFolder} />
      <JsonField {...bind('model')} label={t('collections.model')} decoder={record(unknown)} />
    </FormCard>
  )
}
