import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import {
  endShadowMode,
  getShadowComparison,
  startShadowMode,
  switchShadowMode,
  type ShadowSetup,
  type UnpairedNotification,
} from '../../../api/alertimport'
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
import { reportResult } from '../../../ui/saving'
import type { SubpageProps } from '../subpageprops'
import { Code, Labels, Timestamp, ListPlaceholder, Rows, useList } from '../parts'
import { notificationKind } from '../statelabels'
import { Statistics, ImportReport } from './report'
import { UploadForm } from './uploadform'
import copyIcon from 'icon:copy'

const POLL_INTERVAL_MS = 5000

/** The server returns the token only once, so it is kept until the page is reloaded. */
const shadowSetup = signal<ShadowSetup | undefined>(undefined)

/** Shadow mode: runs alongside the old system on the same alerts, sends nothing, and compares the notifications. */
export function ShadowMode({ onReady }: SubpageProps): JSX.Element {
  const comparison = useList(getShadowComparison, POLL_INTERVAL_MS, onReady)
  if (!comparison.value) return <ListPlaceholder list={comparison} />
  const { state, startedAt, paired, waiting, onlyOurs, onlyTheirs, untested } = comparison.value
  if (state === 'none')
    return (
      <UploadForm
        title={t('alerting.shadowTitle')}
        about={t('alerting.shadowAbout')}
        submitLabel={t('alerting.startShadow')}
        run={startShadowMode}
        onDone={(response) => {
          shadowSetup.value = response
          comparison.again()
        }}
      />
    )
  return (
    <div class="stack">
      <ShadowControls isPromoted={state === 'real'} untested={untested} onChanged={comparison.again} />
      {shadowSetup.value && <SetupInstructions of={shadowSetup.value} />}
      <Card title={t('alerting.compared', exactText(startedAt, timeZone.value))}>
        <Statistics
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
      {shadowSetup.value && (
        <Card title={t('alerting.taken')}>
          <ImportReport of={shadowSetup.value.report} />
        </Card>
      )}
    </div>
  )
}

type ControlsProps = { isPromoted: boolean; untested: string[]; onChanged: () => void }

function ShadowControls({ isPromoted, untested, onChanged }: ControlsProps): JSX.Element {
  const end = async (): Promise<void> => {
    const effect = isPromoted ? t('alerting.endPromotedEffect') : t('alerting.endShadowEffect')
    if (await ask({ title: t('alerting.endShadow'), effect, act: t('alerting.endShadow'), danger: true }))
      await reportResult(endShadowMode(), t('alerting.ended'), () => {
        shadowSetup.value = undefined
        onChanged()
      })
  }
  const toggle = async (): Promise<void> => {
    const question = { title: t('alerting.promote'), effect: t('alerting.untested', untested.join(', ')), act: t('alerting.promote') }
    if (isPromoted || untested.length === 0 || (await ask(question)))
      await reportResult(switchShadowMode(isPromoted ? 'revert' : 'promote'), t('alerting.saved'), onChanged)
  }
  const actions = (
    <span class="row wrap alert-actions">
      <Button label={t('alerting.endShadow')} onClick={() => void end()} />
      <Button
        kind={isPromoted ? 'plain' : 'primary'}
        label={isPromoted ? t('alerting.revert') : t('alerting.promote')}
        onClick={() => void toggle()}
      />
    </span>
  )
  return (
    <Banner state={isPromoted ? 'ok' : 'info'} word={isPromoted ? t('alerting.realWord') : t('alerting.runningWord')} act={actions}>
      {isPromoted ? t('alerting.real') : t('alerting.running')}
    </Banner>
  )
}

const SetupInstructions = ({ of }: { of: ShadowSetup }): JSX.Element => (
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

const Differences = ({ title, rows }: { title: string; rows: UnpairedNotification[] }): JSX.Element => (
  <Card title={title}>
    <Rows
      label={title}
      rows={rows}
      none={t('alerting.noDifference')}
      columns={[
        { id: 'at', title: t('alerting.at'), cell: (one) => <Timestamp at={one.at} /> },
        { id: 'kind', title: t('alerting.kind'), hide: 'phone', cell: (one) => <StateWord {...notificationKind({ kind: one.status })} /> },
        { id: 'receiver', title: t('alerting.receiver'), cell: (one) => one.receiver },
        { id: 'labels', title: t('alerting.about'), cell: (one) => <Labels of={one.labels} /> },
      ]}
    />
  </Card>
)
