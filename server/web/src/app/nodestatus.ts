// The node status in the status bar: healthy, failing or unknown, and for how long.
import { useEffect, useState } from 'preact/hooks'
import { away, lastAnswer, oldSince } from '../api/connection'
import type { State } from '../ui/glyph'
import { t } from '../ui/i18n'

export type NodeStatus = { state: State; text: string }

/** After this long without a response, the node's status is unknown. */
const STALE_AFTER_MS = 60_000
const TICK_MS = 15_000

const minutesSince = (then: number, now: number): number => Math.floor((now - then) / 60_000)

export function nodeStatus(now: number): NodeStatus {
  const [response, gone] = [lastAnswer.value, away.value]
  if (gone) {
    const text = gone.busy ? t('status.waits') : t('status.noAnswer')
    const minutes = minutesSince(gone.since, now)
    return { state: 'down', text: minutes > 0 ? t('status.forMinutes', text, minutes) : text }
  }
  if (!response) return { state: 'unknown', text: '–' }
  if (now - response.at > STALE_AFTER_MS) return { state: 'unknown', text: t('status.lastResponse', minutesSince(response.at, now)) }
  if (oldSince.value !== undefined) return { state: 'down', text: t('status.waits') }
  return { state: 'ok', text: t('status.ms', Math.max(1, Math.round(response.ms))) }
}

/** Re-renders as the status ages. */
export function useNodeStatus(): NodeStatus {
  const [, setTick] = useState(0)
  useEffect(() => {
    const timer = setInterval(() => setTick((tick) => tick + 1), TICK_MS)
    return () => clearInterval(timer)
  }, [])
  return nodeStatus(Date.now())
}
