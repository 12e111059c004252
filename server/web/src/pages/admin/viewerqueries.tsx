import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { mapResult } from '../../api/lists'
import { getViewerAccess, setViewerAccess } from '../../api/permissions'
import { SelectField } from '../../ui/field'
import { FormCard } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { useData } from '../../ui/usedata'

const loadChoice = async (signal?: AbortSignal) =>
  mapResult(await getViewerAccess(signal), (access): string => (access.viewersMayQuery ? 'all' : access.tokensMayQuery ? 'tokens' : 'none'))

/** Chooses which viewers of this organisation may send their own queries. */
export function ViewerQueriesCard(): JSX.Element {
  return <Loaded data={useData('access', loadChoice)}>{(stored) => <ViewerQueriesForm stored={stored} />}</Loaded>
}

function ViewerQueriesForm({ stored }: { stored: string }): JSX.Element {
  const [chosen, setChosen] = useState(stored)
  const options = [
    { value: 'none', text: t('admin.viewersNone') },
    { value: 'tokens', text: t('admin.viewersTokens') },
    { value: 'all', text: t('admin.viewersAll') },
  ]
  return (
    <FormCard
      title={t('admin.access')}
      value={chosen}
      shared={{ load: loadChoice, onValue: setChosen }}
      submitLabel={t('admin.changeAccess')}
      save={() => setViewerAccess({ viewersMayQuery: chosen === 'all', tokensMayQuery: chosen !== 'none' })}
    >
      <SelectField
        label={t('admin.viewerQueries')}
        help={t('admin.viewerQueriesHelp')}
        options={options}
        value={chosen}
        onValue={setChosen}
      />
    </FormCard>
  )
}
