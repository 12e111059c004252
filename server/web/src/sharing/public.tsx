import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { request, send as sendRaw, withQuery } from '../api/client'
import { array, boolean, object, string, type Decoded } from '../api/decode'
import { ok, type Result } from '../api/result'
import type { DashboardModel } from '../dashboards/dashboardmodel'
import { ask } from '../ui/ask'
import { Button } from '../ui/button'
import { Check } from '../ui/field'
import { t } from '../ui/i18n'
import { FormError, reportResult, useSending } from '../ui/saving'
import { Failed, Loading } from '../ui/states'
import { useData } from '../ui/usedata'
import { CopyButton, Footer, ShownText, absoluteUrl, type ShareProps } from './parts'

const publicDecoder = object({
  uid: string,
  accessToken: string,
  isEnabled: boolean,
  timeSelectionEnabled: boolean,
  annotationsEnabled: boolean,
})
const listDecoder = object({ publicDashboards: array(object({ dashboardUid: string })) })
type Public = Decoded<typeof publicDecoder>

const pathOf = (model: DashboardModel): string => `api/dashboards/uid/${encodeURIComponent(model.uid)}/public-dashboards`

/** Uses the list endpoint, because the 404 for a dashboard that is not public would log an error in the browser console. */
async function find(model: DashboardModel, signal: AbortSignal): Promise<Result<Public | null>> {
  const list = await request(withQuery('api/dashboards/public-dashboards', { perpage: 5000 }), listDecoder, { signal })
  if (!list.ok) return list
  return list.value.publicDashboards.some((one) => one.dashboardUid === model.uid)
    ? request(pathOf(model), publicDecoder, { signal })
    : ok(null)
}

function Published({ model, stored, onClose }: ShareProps & { stored: Public }): JSX.Element {
  const [shown, setShown] = useState(stored)
  const { error, send } = useSending()
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => box.current?.querySelector('input')?.focus(), [])
  const path = `${pathOf(model)}/${stored.uid}`
  const link = absoluteUrl(`public-dashboards/${stored.accessToken}`)
  const change = (body: Partial<Public>): void => send(request(path, publicDecoder, { method: 'PATCH', body }), setShown)
  const revoke = async (): Promise<void> => {
    if (await ask({ title: t('sharing.revokeTitle'), effect: t('sharing.revokeEffect'), act: t('sharing.revoke'), danger: true }))
      await reportResult(sendRaw(path, { method: 'DELETE' }), t('sharing.revoked'), onClose)
  }
  return (
    <div class="stack" ref={box}>
      <ShownText label={t('share.link')} text={link} />
      <Check
        label={t('sharing.selectsTime')}
        checked={shown.timeSelectionEnabled}
        onChecked={(timeSelectionEnabled) => change({ timeSelectionEnabled })}
      />
      <Check
        label={t('sharing.showsAnnotations')}
        checked={shown.annotationsEnabled}
        onChecked={(annotationsEnabled) => change({ annotationsEnabled })}
      />
      <Check label={t('sharing.paused')} checked={!shown.isEnabled} onChecked={(isPaused) => change({ isEnabled: !isPaused })} />
      <FormError error={error} />
      <Footer>
        <Button label={t('sharing.revoke')} onClick={() => void revoke()} />
        <CopyButton text={link} onCopied={onClose} />
      </Footer>
    </div>
  )
}

export function SharePublic({ model, onClose }: ShareProps): JSX.Element {
  const found = useData(model.uid, (signal) => find(model, signal))
  const { busy, error, send } = useSending()
  if (found.value === undefined) return found.error ? <Failed error={found.error} /> : <Loading />
  const publish = (): void => send(sendRaw(pathOf(model), { method: 'POST', body: { isEnabled: true } }), found.again)
  return (
    <>
      <p class="muted">{t('sharing.publicIs')}</p>
      <FormError error={error} />
      {found.value ? (
        <Published model={model} stored={found.value} onClose={onClose} />
      ) : (
        <Footer>
          <Button label={t('share.cancel')} onClick={onClose} />
          <Button kind="primary" busy={busy} label={t('sharing.publish')} onClick={publish} />
        </Footer>
      )}
    </>
  )
}
