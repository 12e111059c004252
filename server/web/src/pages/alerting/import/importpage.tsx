import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { importFiles, importLegacy, type ImportResult } from '../../../api/alertimport'
import { announce } from '../../../ui/announce'
import { ask } from '../../../ui/ask'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { t } from '../../../ui/i18n'
import { toast } from '../../../ui/toast'
import { FormError, useSending } from '../../../ui/saving'
import type { SubpageProps } from '../subpageprops'
import { ImportReport } from './report'
import { UploadForm } from './uploadform'

/** Imports Prometheus and Alertmanager files, and legacy dashboard alerts. */
export function ImportPage({ onReady }: SubpageProps): JSX.Element {
  const [report, setReport] = useState<ImportResult>()
  useEffect(onReady, [])
  if (report)
    return (
      <Card title={t('alerting.taken')} aside={<Button small label={t('alerting.importMore')} onClick={() => setReport(undefined)} />}>
        <ImportReport of={report} />
      </Card>
    )
  return (
    <UploadForm
      title={t('alerting.fromFiles')}
      about={t('alerting.importAbout')}
      submitLabel={t('alerting.import')}
      run={importFiles}
      joinsRoutes
      onDone={(done) => {
        setReport(done)
        announce(t('alerting.taken'))
      }}
    >
      <LegacyAlertImport />
    </UploadForm>
  )
}

function LegacyAlertImport(): JSX.Element {
  const { busy, error, send } = useSending()
  const [title, effect, action] = [t('alerting.fromDashboards'), t('alerting.legacyAbout'), t('alerting.legacyImport')]
  const run = async (): Promise<void> => {
    if (await ask({ title, effect, act: action })) send(importLegacy(), (created) => toast(t('alerting.rulesMade', created.length)))
  }
  return (
    <Card title={title}>
      <div class="card-body stack">
        <p class="soft">{effect}</p>
        <FormError error={error} />
        <p>
          <Button busy={busy} label={action} onClick={() => void run()} />
        </p>
      </div>
    </Card>
  )
}
