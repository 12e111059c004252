import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { request, send as sendRaw } from '../api/client'
import { object, string } from '../api/decode'
import type { DashboardModel } from '../dashboards/dashboardmodel'
import { shownMoment } from '../dashboards/sharing/sharelink'
import { Button } from '../ui/button'
import { SelectField, TextField } from '../ui/field'
import { t } from '../ui/i18n'
import { FormError, reportResult, useSending } from '../ui/saving'
import { CopyButton, Footer, PanelChoice, ShownText, absoluteUrl, type ShareProps } from './parts'

const DAY = 86_400

function createSnapshot(model: DashboardModel, name: string, expires: number, panel: string) {
  const cell = model.session.cells.peek().find(({ key }) => key === panel)
  const placed = cell?.placed.peek()
  const panels = placed && [{ id: placed.id, repeatIndex: placed.repeatIndex, width: cell?.size?.width ?? 1400 }]
  const screen = { ...model.session.baseRequest(), now: shownMoment(model), window: { width: innerWidth, height: innerHeight } }
  const body = { name, expires, ...screen, panels }
  return request(`api/dashboards/uid/${encodeURIComponent(model.uid)}/snapshots`, object({ key: string }), { method: 'POST', body })
}

function CreatedSnapshot({ code, onClose }: { code: string; onClose: () => void }): JSX.Element {
  const link = absoluteUrl(`dashboard/snapshot/${code}`)
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => box.current?.querySelector('input')?.focus(), [])
  return (
    <div class="stack" ref={box}>
      <ShownText label={t('share.link')} text={link} />
      <Footer>
        <Button
          label={t('sharing.deleteSnapshot')}
          onClick={() => void reportResult(sendRaw(`api/snapshots/${code}`, { method: 'DELETE' }), t('sharing.snapshotDeleted'), onClose)}
        />
        <CopyButton text={link} onCopied={onClose} />
      </Footer>
    </div>
  )
}

export function ShareSnapshot({ model, onClose }: ShareProps): JSX.Element {
  const [name, setName] = useState(model.session.dashboard.peek()?.title ?? '')
  const [expires, setExpires] = useState(String(7 * DAY))
  const [panel, setPanel] = useState(model.viewedKey.peek() ?? '')
  const [code, setCode] = useState('')
  const { busy, error, send } = useSending()
  if (code) return <CreatedSnapshot code={code} onClose={onClose} />
  const lifetimes = [
    { value: '3600', text: t('sharing.afterHour') },
    ...[1, 7, 30].map((days) => ({ value: String(days * DAY), text: t('sharing.afterDays', days) })),
    { value: '0', text: t('sharing.never') },
  ]
  const submit = (event: Event): void => {
    event.preventDefault()
    if (!busy) send(createSnapshot(model, name, Number(expires), panel), (created) => setCode(created.key))
  }
  return (
    <form class="stack" onSubmit={submit}>
      <p class="muted">{t('sharing.snapshotIs')}</p>
      <TextField label={t('sharing.name')} value={name} onValue={setName} maxLength={255} />
      <PanelChoice model={model} value={panel} onValue={setPanel} />
      <SelectField label={t('sharing.expires')} value={expires} onValue={setExpires} options={lifetimes} />
      <FormError error={error} />
      <Footer>
        <Button label={t('share.cancel')} onClick={onClose} />
        <Button kind="primary" type="submit" busy={busy} label={t('sharing.take')} />
      </Footer>
    </form>
  )
}
