// The health of the listed data sources. Green means a recent successful test; stale or untested data sources are unknown.
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { probeSource, type Health, type ListedSource } from '../../api/datasources'
import { may, settings } from '../../app/session'
import { typeOf } from '../../queries/sourcetypes'
import { errorSentence } from '../../ui/errors'
import { sinceText } from '../../ui/format'
import { StateWord } from '../../ui/glyph'
import { t } from '../../ui/i18n'

/** `last` is the latest completed test. `failure` is the reason why a later test could not run. */
export type HealthState = { last?: Health & { at: number }; failure?: string }

const PERIOD_MS = 60_000
const FRESH_MS = 2.5 * PERIOD_MS
const TICK_MS = 5000
/** Browsers allow only a few connections per host. */
const MAX_CONCURRENT_TESTS = 3

/** Undefined until the settings are loaded. */
const isSupported = ({ type }: ListedSource): boolean | undefined => settings.value && Boolean(typeOf(type)?.capabilities.length)
const isTestable = (source: ListedSource): boolean => may('datasources:query') && isSupported(source) === true

/** Tests each data source once a minute while the page is visible. */
export function useHealth(sources: ListedSource[]): Record<string, HealthState> {
  const [tested, setTested] = useState<Record<string, HealthState>>({})
  const uids = sources.filter(isTestable).map(({ uid }) => uid)
  useEffect(() => {
    const control = new AbortController()
    const { signal } = control
    const due = new Map(uids.map((uid) => [uid, 0]))
    let running = 0
    const test = async (uid: string): Promise<void> => {
      due.set(uid, Infinity)
      running += 1
      const response = await probeSource(uid, signal)
      if (signal.aborted) return
      running -= 1
      due.set(uid, Date.now() + (response.ok ? PERIOD_MS : TICK_MS))
      const result: HealthState = response.ok ? { last: { ...response.value, at: Date.now() } } : { failure: errorSentence(response.error) }
      setTested((before) => ({ ...before, [uid]: response.ok ? result : { ...before[uid], ...result } }))
      testDue()
    }
    const testDue = (): void => {
      const waiting = [...due].filter(([, at]) => at <= Date.now() && !document.hidden).toSorted(([, a], [, b]) => a - b)
      for (const [uid] of waiting.slice(0, MAX_CONCURRENT_TESTS - running)) void test(uid)
    }
    testDue()
    const timer = setInterval(() => {
      testDue()
      setTested((before) => ({ ...before })) // re-render to update the ages
    }, TICK_MS)
    return () => {
      clearInterval(timer)
      control.abort()
    }
  }, [uids.join(' ')])
  return tested
}

function Verdict({ status, isPartial, messageTranslation }: Health): JSX.Element {
  if (messageTranslation?.id === 'infinity.notTested') return <StateWord state="unknown" word={t('source.notTested')} />
  if (status === 'OK') return <StateWord state="ok" word={t('source.reaches')} />
  if (isPartial) return <StateWord state="warning" word={t('source.partlyFailing')} />
  return <StateWord state="down" word={t('source.cannotReach')} />
}

export function HealthCell({
  source,
  tested: { last, failure } = {},
}: {
  source: ListedSource
  tested: HealthState | undefined
}): JSX.Element {
  const isFresh = last !== undefined && !failure && Date.now() - last.at < FRESH_MS
  const unknown = !isTestable(source) ? t('source.notTested') : last || failure ? t('source.unknown') : t('source.testing')
  const detail =
    isSupported(source) === false ? t('source.unsupported', source.type) : (failure ?? (last && last.status !== 'OK' ? last.message : ''))
  return (
    <div class="source-health">
      <span class="row wrap">
        {isFresh ? <Verdict {...last} /> : <StateWord state="unknown" word={unknown} />}
        {last && <span class="soft caption nowrap">{t('source.tested', sinceText(last.at, Date.now()))}</span>}
      </span>
      {detail && <span class="soft caption">{detail}</span>}
    </div>
  )
}
