import type { JSX } from 'preact'
import { getCompatibility, setCompatibility, setIgnoresPending } from '../../api/compatibility'
import { ask } from '../../ui/ask'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { t } from '../../ui/i18n'
import { reportResult } from '../../ui/saving'
import type { SubpageProps } from './subpageprops'
import { ListPlaceholder, useList } from './parts'

const POLL_INTERVAL_MS = 5000

function PendingSwitch({ isIgnored, onChanged }: { isIgnored: boolean; onChanged: () => void }): JSX.Element {
  return (
    <>
      <p class="strong">{isIgnored ? t('alerting.pendingIgnored') : t('alerting.pendingApplied')}</p>
      <div class="row">
        <Button
          label={isIgnored ? t('alerting.applyPending') : t('alerting.ignorePending')}
          onClick={() => void reportResult(setIgnoresPending(!isIgnored), t('admin.saved'), onChanged)}
        />
      </div>
    </>
  )
}

/** Switches all organisations between the alerting behaviour of earlier releases and the current one. */
export function Compatibility({ onReady }: SubpageProps): JSX.Element {
  const stored = useList(getCompatibility, POLL_INTERVAL_MS, onReady)
  if (!stored.value) return <ListPlaceholder list={stored} />
  const { legacyAlerting, olderNodes, ignorePendingForNoDataAndError: isIgnored } = stored.value
  const inSettings = stored.value.switches?.filter(({ name }) => !Object.hasOwn(stored.value ?? {}, name)) ?? []
  const action = legacyAlerting ? t('alerting.useCurrent') : t('alerting.useLegacy')
  const isBlocked = legacyAlerting && olderNodes.length > 0
  const change = async (): Promise<void> => {
    if (await ask({ title: action, effect: t('alerting.switchEffect'), act: action, danger: true }))
      await reportResult(setCompatibility(!legacyAlerting), t('admin.saved'), stored.again)
  }
  return (
    <Card title={t('alerting.compatibility')}>
      <div class="card-body stack">
        <p class="strong">{legacyAlerting ? t('alerting.isLegacy') : t('alerting.isCurrent')}</p>
        <p>{t('alerting.currentAbout')}</p>
        <ul>
          <li>{t('alerting.currentFolderLabel')}</li>
          <li>{t('alerting.currentValue')}</li>
          <li>{t('alerting.currentFiles')}</li>
          <li>{t('alerting.currentEmail')}</li>
          <li>{t('alerting.currentNoData')}</li>
          <li>{t('alerting.currentLabels')}</li>
          <li>{t('alerting.currentClassic')}</li>
          <li>{t('alerting.currentSeries')}</li>
          <li>{t('alerting.currentQueries')}</li>
        </ul>
        <div class="row">
          {isBlocked ? <p>{t('alerting.olderNodes', olderNodes.join(', '))}</p> : <Button label={action} onClick={() => void change()} />}
        </div>
        {isIgnored !== undefined && <PendingSwitch isIgnored={isIgnored} onChanged={stored.again} />}
        {inSettings.map(({ name, isOn, effect, howToTurnOff }) => (
          <p key={name}>
            <b>{isOn ? t('alerting.switchOn') : t('alerting.switchOff')}</b> {effect} {isOn && howToTurnOff}
          </p>
        ))}
      </div>
    </Card>
  )
}
