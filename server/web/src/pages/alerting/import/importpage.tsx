import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { importFiles, importLegacy, type TakenOver } from '../../../api/alertimport'
import { announce } from '../../../ui/announce'
import { ask } from '../../../ui/ask'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { t } from '../../../ui/i18n'
import { toast } from '../../../ui/toast'
import { FormError, useSending } from '../../../ui/saving'
import type { PartProps } from '../page'
import { TakeoverReport } from './report'
import { UploadForm } from './uploadform'

/** Takes over the files of Prometheus and Alertmanager, and the alerts within dashboards. */
export function ImportPart({ onReady }: PartProps): JSX.Element {
  const [report, setReport] = useState<TakenOver>()
  useEffect(onReady, [])
  if (report)
    return (
      <Card title={t('alerting.taken')} aside={<Button small label={t('alerting.importMore')} onClick={() => setReport(undefined)} />}>
        <TakeoverReport of={report} />
      </Card>
    )
  return (
    <UploadForm
      title={t('alerting.fromFiles')}
      about={t('alerting.importAbout')}
      act={t('alerting.import')}
      run={importFiles}
      joinsRoutes
      onDone={(done) => {
        setReport(done)
        announce(t('alerting.taken'))
      }}
    >
      <Legacy />
    </UploadForm>
  )
}

function Legacy(): JSX.Element {
  const { busy, error, send } = useSending()
  const [title, effect, act] = [t('alerting.fromDashboards'), t('alerting.legacyAbout'), t('alerting.legacyImport')]
  const run = async (): Promise<void> => {
    if (await ask({ title, effect, act })) send(importLegacy(), (made) => toast(t('alerting.rulesMade', made.length)))
  }
  return (
    <Card title={title}>
      <div class="card-body stack">
        <p class="soft">{effect}</p>
        <FormError error={error} />
        <p>
          <Button busy={busy} label={act} onClick={() => void run()} />
        </p>
      </div>
    </Card>
  )
}
