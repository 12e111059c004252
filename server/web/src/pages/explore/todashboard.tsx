import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { search } from '../../api/search'
import { may } from '../../app/session'
import type { RangeText } from '../../dashboards/time/range'
import { openInEditor } from '../../editor/pendingpanel'
import { textAt, type JsonObject } from '../../editor/json'
import { SearchableSelect } from '../../queries/form/controls'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { Failed } from '../../ui/states'
import { useDebouncedRequest } from '../../ui/typing'

/** Opens the panel in the editor of a new or existing dashboard. Nothing is saved here. */
export function ToDashboardDialog({ panel, range, onClose }: { panel: JsonObject; range: RangeText; onClose: () => void }): JSX.Element {
  const [title, setTitle] = useState(textAt(panel, 'title'))
  const [query, setQuery] = useState('')
  const newDashboardOption = may('dashboards:create') ? [{ value: '', text: t('explore.newDashboard') }] : []
  const [chosen, setChosen] = useState(newDashboardOption[0])
  const found = useDebouncedRequest({ query, type: 'dash-db' as const, limit: 100, permission: 'Edit' }, search)
  const hits = [
    ...newDashboardOption,
    ...(found.value ?? []).map((hit) => ({ value: hit.uid, text: hit.title, hint: hit.folderTitle ?? '' })),
  ]
  const all = chosen && !hits.some((one) => one.value === chosen.value) ? [chosen, ...hits] : hits
  const open = (
    <Button
      kind="primary"
      label={t('explore.openInEditor')}
      disabledReason={chosen ? undefined : t('explore.chooseDashboard')}
      onClick={() => openInEditor({ ...panel, title }, range, chosen?.value || undefined)}
    />
  )
  return (
    <Dialog
      title={t('explore.addToDashboard')}
      onClose={onClose}
      buttons={
        <>
          <Button label={t('query.close')} onClick={onClose} />
          {open}
        </>
      }
    >
      <TextField label={t('explore.title')} value={title} onValue={setTitle} />
      <SearchableSelect
        asks
        label={t('explore.dashboard')}
        options={all}
        selected={chosen ? [chosen.value] : []}
        onSearch={setQuery}
        onSelect={([uid]) => setChosen(all.find((one) => one.value === uid))}
      />
      {found.error && <Failed error={found.error} />}
    </Dialog>
  )
}
