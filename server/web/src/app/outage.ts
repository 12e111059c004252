// What the node says about its outage mode, for the banner above all pages.
import { useEffect, useState } from 'preact/hooks'
import * as Api from '../../generated/decoders'
import { basePath, request } from '../api/client'
import { isOutageMode } from '../api/connection'
import { exactText } from '../ui/exacttext'
import { t } from '../ui/i18n'
import { timeZone } from './session'

const POLL_INTERVAL_MS = 3000
type Outage = Api.OutageReport

/** /readyz needs no session. Only the name of the sender does. */
async function loadOutage(signal: AbortSignal): Promise<Outage | undefined> {
  const body: unknown = await fetch(`${basePath()}readyz`, { signal })
    .then((response) => response.json())
    .catch(() => undefined)
  const status = Api.OutageStatus(body, '')
  const outage = status.ok ? status.value.outage : undefined
  if (!signal.aborted) isOutageMode.value = outage !== undefined
  if (!outage?.reads) return outage
  const named = await request('api/outage', Api.OutageStatus, { signal, patient: false, anonymous: true })
  return (named.ok && named.value.outage) || outage
}

/** Polls while a response has announced outage mode, or while `mayBegin`. */
export function useOutage(mayBegin: boolean): Outage | undefined {
  const [outage, setOutage] = useState<Outage>()
  const isWanted = mayBegin || isOutageMode.value
  useEffect(() => {
    if (!isWanted) return setOutage(undefined)
    const abort = new AbortController()
    const load = (): void => void loadOutage(abort.signal).then((found) => abort.signal.aborted || setOutage(found))
    const timer = setInterval(load, POLL_INTERVAL_MS)
    load()
    return () => {
      abort.abort()
      clearInterval(timer)
    }
  }, [isWanted])
  return outage
}

export function outageSentence({ since, reads, silences, isolated, sender, authorised, alertingOnly }: Outage): string {
  const access = !reads ? t('outage.noReads') : silences ? t('outage.readsAndSilences') : t('outage.reads')
  const sending = isolated ? t('outage.isolated') : sender && t('outage.sender', sender)
  const time = exactText(since, timeZone.value)
  const effect = alertingOnly ? [t('outage.alertingSince', time), t('outage.alertingOnly')] : [t('outage.since', time), access]
  const sentences = [...effect, authorised && t('outage.authorised'), sending]
  return sentences.filter(Boolean).join(' ')
}
