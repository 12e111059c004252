import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { endTrial, getTrial, startTrial, turnTrial, type StartedTrial, type Unpaired } from '../../../api/alertimport'
import { timeZone } from '../../../app/session'
import { ask } from '../../../ui/ask'
import { Banner } from '../../../ui/banner'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { copyText } from '../../../ui/clipboard'
import { exactText } from '../../../ui/format'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { toast } from '../../../ui/toast'
import { told } from '../../../ui/saving'
import type { PartProps } from '../page'
import { Code, Labels, Moment, NotYet, Rows, useList } from '../parts'
import { messageKind } from '../words'
import { Figures, TakeoverReport } from './report'
import { UploadForm } from './uploadform'
import copyIcon from 'icon:copy'

const EVERY_MS = 5000

/** The node says the token once; it is kept while this page is loaded. */
const started = signal<StartedTrial | undefined>(undefined)

/** Runs beside the old system on the same alerts, sends nothing, and compares. */
export function Trial({ onReady }: PartProps): JSX.Element {
  const trial = useList(getTrial, EVERY_MS, onReady)
  if (!trial.value) return <NotYet list={trial} />
  const { state, startedAt, paired, waiting, onlyOurs, onlyTheirs } = trial.value
  if (state === 'none')
    return (
      <UploadForm
        title={t('alerting.trialTitle')}
        about={t('alerting.trialAbout')}
        act={t('alerting.startTrial')}
        run={startTrial}
        onDone={(answer) => {
          started.value = answer
          trial.again()
        }}
      />
    )
  return (
    <div class="stack">
      <Stage isReal={state === 'real'} onChanged={trial.again} />
      {started.value && <Wiring of={started.value} />}
      <Card title={t('alerting.compared', exactText(startedAt, timeZone.value))}>
        <Figures
          of={[
            [t('alerting.paired'), paired],
            [t('alerting.awaited'), waiting],
            [t('alerting.onlyOurs'), onlyOurs.length],
            [t('alerting.onlyTheirs'), onlyTheirs.length],
          ]}
        />
      </Card>
      <div class="alert-halves">
        <Differences title={t('alerting.onlyOurs')} rows={onlyOurs} />
        <Differences title={t('alerting.onlyTheirs')} rows={onlyTheirs} />
      </div>
      {started.value && (
        <Card title={t('alerting.taken')}>
          <TakeoverReport of={started.value.report} />
        </Card>
      )}
    </div>
  )
}

function Stage({ isReal, onChanged }: { isReal: boolean; onChanged: () => void }): JSX.Element {
  const end = async (): Promise<void> => {
    const effect = isReal ? t('alerting.endRealEffect') : t('alerting.endTrialEffect')
    if (await ask({ title: t('alerting.endTrial'), effect, act: t('alerting.end'), danger: true }))
      await told(endTrial(), t('alerting.ended'), () => {
        started.value = undefined
        onChanged()
      })
  }
  const acts = (
    <span class="row wrap alert-acts">
      <Button label={t('alerting.endTrial')} onClick={() => void end()} />
      <Button
        kind={isReal ? 'plain' : 'primary'}
        label={isReal ? t('alerting.revert') : t('alerting.promote')}
        onClick={() => void told(turnTrial(isReal ? 'revert' : 'promote'), t('alerting.saved'), onChanged)}
      />
    </span>
  )
  return (
    <Banner state={isReal ? 'ok' : 'info'} word={isReal ? t('alerting.realWord') : t('alerting.runningWord')} act={acts}>
      {isReal ? t('alerting.real') : t('alerting.running')}
    </Banner>
  )
}

const Wiring = ({ of }: { of: StartedTrial }): JSX.Element => (
  <Card title={t('alerting.wiring')}>
    <p class="alert-intro soft">{t('alerting.wiringAbout')}</p>
    <div class="card-body alert-halves">
      {Object.entries({ 'prometheus.yml': of.prometheusSnippet, 'alertmanager.yml': of.alertmanagerSnippet }).map(([file, text]) => (
        <div key={file} class="field">
          <div class="row">
            <h3 class="grow">{file}</h3>
            <Button
              small
              icon={copyIcon}
              label={t('alerting.copy')}
              onClick={async () => (await copyText(text)) && toast(t('alerting.copied'))}
            />
          </div>
          <Code>{text}</Code>
        </div>
      ))}
    </div>
  </Card>
)

const Differences = ({ title, rows }: { title: string; rows: Unpaired[] }): JSX.Element => (
  <Card title={title}>
    <Rows
      label={title}
      rows={rows}
      none={t('alerting.noDifference')}
      columns={[
        { id: 'at', title: t('alerting.at'), cell: (one) => <Moment at={one.at} /> },
        { id: 'kind', title: t('alerting.kind'), hide: 'phone', cell: (one) => <StateWord {...messageKind({ kind: one.status })} /> },
        { id: 'receiver', title: t('alerting.receiver'), cell: (one) => one.receiver },
        { id: 'labels', title: t('alerting.about'), cell: (one) => <Labels of={one.labels} /> },
      ]}
    />
  </Card>
)
