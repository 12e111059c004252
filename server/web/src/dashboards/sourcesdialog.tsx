import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { chooseSources } from '../api/dashboards'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { Dialog } from '../ui/dialog'
import { errorSentence } from '../ui/errors'
import { t } from '../ui/i18n'
import type { DashboardModel } from './model'
import { SourceChoice } from './sourcechoice'

/** Chooses, for everybody, which data sources stand in for those that the dashboard lacks. */
export default function SourcesDialog({ model, onClose }: { model: DashboardModel; panel: string; onClose: () => void }): JSX.Element {
  const [missing, setMissing] = useState(model.session.dashboard.peek()?.missingSources ?? [])
  const [error, setError] = useState('')
  const [busy, setBusy] = useState(false)
  const keep = async (): Promise<void> => {
    setBusy(true)
    const answer = await chooseSources(model.uid, missing)
    setBusy(false)
    if (!answer.ok) return setError(errorSentence(answer.error))
    model.session.open(model.url.peek())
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
