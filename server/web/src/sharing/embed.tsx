import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { request } from '../api/client'
import { boolean, object, withDefault } from '../api/decode'
import { lockedLink } from '../dashboards/sharelink'
import { Check } from '../ui/field'
import { t } from '../ui/i18n'
import { useData } from '../ui/usedata'
import { CopyButton, Foot, PanelChoice, ShownText, wholeAddress, type ShareProps } from './parts'

const rendererDecoder = object({ rendererAvailable: withDefault(boolean, false) })

/** A panel or the dashboard within something else: as a frame, a picture or a report. */
export function ShareEmbed({ model, onClose }: ShareProps): JSX.Element {
  const [panel, setPanel] = useState(model.url.peek().viewPanel ?? '')
  const [locked, setLocked] = useState(false)
  const draws = useData('', (signal) => request('api/frontend/settings', rendererDecoder, { signal })).value?.rendererAvailable
  const address = (root: string, more: Record<string, string>): string => {
    const query = new URL(lockedLink(model, { locked })).searchParams
    for (const [name, value] of Object.entries({ ...(panel && { panelId: panel }), ...more })) query.set(name, value)
    return wholeAddress(`${root}${panel ? 'd-solo' : 'd'}/${encodeURIComponent(model.uid)}/_?${query}`)
  }
  const frame = `<iframe src="${address('', panel ? {} : { kiosk: '1' }).replaceAll('&', '&amp;')}" width="800" height="400"></iframe>`
  const drawn = (label: string, more: Record<string, string>): JSX.Element => (
    <a class="btn" target="_blank" rel="noreferrer" href={address('render/', { tz: model.zone.value, ...more })}>
      {label}
    </a>
  )
  return (
    <>
      <PanelChoice model={model} value={panel} onValue={setPanel} />
      <Check label={t('share.locked')} checked={locked} onChecked={setLocked} />
      <ShownText label={t('sharing.html')} text={frame} />
      <p class="muted">{t('sharing.embedNeeds')}</p>
      <Foot>
        {draws && drawn(t('sharing.picture'), panel ? { width: '1000', height: '500' } : { width: '1440', height: '-1' })}
        {draws && !panel && drawn(t('sharing.report'), { encoding: 'pdf' })}
        <CopyButton text={frame} label={t('sharing.copyHtml')} onCopied={onClose} />
      </Foot>
    </>
  )
}
