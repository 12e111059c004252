import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { lastAnswer } from '../api/connection'
import { Glyph } from '../ui/glyph'
import { t } from '../ui/i18n'
import { isVisit } from './kiosk'
import { useNodeStatus } from './nodestatus'
import { settings, timeZone } from './session'
import { statusLate, statusLeft, statusRight, statusZone } from './statusline'

/** "Europe/Berlin, UTC+01:00" */
export function zoneText(zone: string, now = new Date()): string {
  const name = new Intl.DateTimeFormat('en', { timeZone: zone, timeZoneName: 'longOffset' }).formatToParts(now).find((part) => part.type === 'timeZoneName')?.value ?? ''
  const offset = name.replace('GMT', 'UTC') || 'UTC'
  return zone === 'UTC' ? 'UTC' : `${zone}, ${offset}`
}

/** Zones change their offset on quarter hours only. */
const QUARTER_MS = 900_000

/** Which node answered, how fast, how old the data is, the zone, the version: the same words as in the console. */
export function StatusLine(): JSX.Element {
  const answer = lastAnswer.value
  const node = useNodeStatus()
  const zoneName = statusZone.value || timeZone.value
  const zone = useMemo(() => zoneText(zoneName), [zoneName, Math.floor(Date.now() / QUARTER_MS)])
  return (
    <footer class="status">
      <span class="row tight">
        <Glyph state={node.state === 'ok' && statusLate.value ? 'degraded' : node.state} />
        <b class="strong">{(!isVisit.value && answer?.node) || t('status.thisNode')}</b>
        {node.text}
      </span>
      {statusLeft.value.map((part) => <span key={part} class={statusLate.value ? 'degraded strong' : undefined}>{part}</span>)}
      <span class="grow" />
      {statusRight.value.map((part) => <span key={part} class="hide-narrow">{part}</span>)}
      <span>{zone}</span>
      <span>{settings.value?.buildInfo.productVersion ?? settings.value?.buildInfo.version ?? ''}</span>
    </footer>
  )
}
