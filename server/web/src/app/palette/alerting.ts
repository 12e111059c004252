// Command palette search for alert rules and contact points.
import * as Api from '../../../generated/decoders'
import { useEffect, useState } from 'preact/hooks'
import { request, withQuery } from '../../api/client'
import { array, object, string } from '../../api/decode'
import { may, user } from '../session'

export type FoundRule = { uid: string; title: string; folderTitle: string }
/** `isReady`: no request for the typed text is pending. `failed`: the results may be incomplete. */
export type AlertingHits = { rules: FoundRule[]; contactPoints: string[]; isReady: boolean; failed: boolean }

const DEBOUNCE_MS = 150
const MAX_RULES = 20
const contactPointsDecoder = array(object({ name: string }))

/** Rules are searched on the server, because there may be many thousands. */
export function useAlertingHits(query: string): AlertingHits {
  const [found, setFound] = useState({ query: '', rules: [] as FoundRule[], failed: false })
  const [points, setPoints] = useState<string[] | null>([])
  const isWanted = query !== '' && user.value !== undefined && may('alert.rules:read')
  useEffect(() => {
    if (!isWanted) return undefined
    const control = new AbortController()
    const search = async (): Promise<void> => {
      const path = withQuery('api/alerting/rules', { query, limit: MAX_RULES })
      const response = await request(path, Api.RuleListPage, { signal: control.signal, patient: false })
      if (!control.signal.aborted) setFound({ query, rules: response.ok ? response.value.rules : [], failed: !response.ok })
    }
    const timer = setTimeout(() => void search(), DEBOUNCE_MS)
    return () => {
      clearTimeout(timer)
      control.abort()
    }
  }, [query, isWanted])
  useEffect(() => {
    if (!isWanted || !may('alert.notifications:read')) return
    void request('api/alertmanager/grafana/config/api/v1/receivers', contactPointsDecoder, { patient: false }).then((response) =>
      setPoints(response.ok ? response.value.map((point) => point.name) : null),
    )
  }, [isWanted])
  return {
    rules: found.rules,
    contactPoints: points ?? [],
    isReady: !isWanted || found.query === query,
    failed: isWanted && (found.failed || !points),
  }
}
