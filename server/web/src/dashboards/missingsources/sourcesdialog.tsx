import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { chooseSources } from '../../api/dashboards'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { Dialog } from '../../ui/dialog'
import { errorSentence } from '../../ui/errors'
import { t } from '../../ui/i18n'
import type { DashboardModel } from '../dashboardmodel'
import { SourceChoice } from './sourcechoice'

/** Sets the substitutes for the dashboard's missing data sources. The choice applies to all users. */
export default function SourcesDialog({ model, onClose }: { model: DashboardModel; panel: string; onClose: () => void }): JSX.Element {
  const [missing, setMissing] = useState(model.session.dashboard.peek()?.missingSources ?? [])
  const [error, setError] = useState('')
  const [busy, setBusy] = useState(false)
  const keep = async (): Promise<void> => {
    setBusy(true)
    const response = await chooseSources(model.uid, missing)
    setBusy(false)
    if (!response.ok) return setError(errorSentence(response.error))
    model.session.reopen()
    return onClose()
  }
  const buttons = (
    <>
      <span class="grow" />
      <Button label={t('share.cancel')} onClick={onClose} />
      <Button kind="primary" label={t('sources.keep')} busy={busy} onClick={() => void keep()} />
    </>
  )
  return (
    <Dialog title={t('sources.choose')} onClose={onClose} buttons={buttons}>
      <div class="stack">
        {error && (
          <Banner state="down" word={t('notice.error')}>
            {error}
          </Banner>
        )}
        <p class="soft">{t('sources.effect')}</p>
        <SourceChoice missing={missing} onChange={setMissing} />
      </div>
    </Dialog>
  )
}
