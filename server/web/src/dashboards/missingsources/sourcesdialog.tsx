import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { chooseSources } from '../../api/dashboards'
import { t } from '../../ui/i18n'
import { FormDialog } from '../../ui/saving'
import type { DashboardModel } from '../dashboardmodel'
import { SourceChoice } from './sourcechoice'

/** Sets the substitutes for the dashboard's missing data sources. The choice applies to all users. */
export default function SourcesDialog({ model, onClose }: { model: DashboardModel; panel: string; onClose: () => void }): JSX.Element {
  const [missing, setMissing] = useState(model.session.dashboard.peek()?.missingSources ?? [])
  const save = (): ReturnType<typeof chooseSources> => chooseSources(model.uid, missing)
  return (
    <FormDialog
      narrow
      title={t('sources.choose')}
      submitLabel={t('sources.keep')}
      save={save}
      onSaved={() => model.session.reopen()}
      onClose={onClose}
    >
      <p class="soft">{t('sources.effect')}</p>
      <SourceChoice missing={missing} onChange={setMissing} />
    </FormDialog>
  )
}
