// The status that the home page shows. It is polled, so that a page that stays open does not keep an old "up".
import { get } from '../../api/alertcalls'
import { findRules } from '../../api/alertrules'
import { getCluster, type Cluster } from '../../api/cluster'
import { isOutageMode } from '../../api/connection'
import { ignored, isRecord } from '../../api/decode'
import { getDeliveryTotals, problemsIn, type DeliveryTotals } from '../../api/deliverystatus'
import { ok, type ApiError, type Result } from '../../api/result'
import { loadSession, may, mayOpen } from '../../app/session'
import { errorText } from '../../ui/errors'
import { countText } from '../../ui/format'
import type { State } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { useLiveWithTimeout } from '../alerting/loading'
import { health } from '../cluster/words'

const POLL_INTERVAL_MS = 10_000
const MAX_NAMED = 5

export type Problem = { state: State; title: string; sentence: string; path?: string }
/** `cluster` is absent if the user may not read it, or if it could not be loaded. */
export type HomeStatus = { problems: Problem[]; cluster?: Cluster }

function namesText(names: string[], total = names.length): string {
  const named = names.slice(0, MAX_NAMED).join(', ')
  return total > MAX_NAMED ? `${named} ${t('alerting.notifiedMore', total - MAX_NAMED)}` : named
}

function unknownStatus(error: ApiError): Problem {
  const hasDatabaseFault = isRecord(error.body) && error.body['database'] === 'failing'
  return {
    state: hasDatabaseFault ? 'down' : 'unknown',
    title: t('home.statusUnknown'),
    sentence: hasDatabaseFault ? t('alerting.databaseFault') : errorText(error).title,
  }
}

function clusterProblems(cluster: Cluster): Problem[] {
  if (cluster.health === 'ok') return []
  return [{ state: health(cluster.health).state, title: t('home.clusterProblem'), sentence: cluster.sentence.text, path: 'admin/cluster' }]
}

/** Explains why an installation that replaced Grafana is empty. */
function importProblems({ findings }: Cluster): Problem[] {
  return findings
    .filter(({ kind }) => kind === 'grafana-not-imported')
    .map(({ text, advice }) => ({ state: 'warning', title: text, sentence: advice }))
}

function deliveryProblems(totals: DeliveryTotals): Problem[] {
  if (problemsIn(totals) === 0) return []
  const title = t('home.undelivered', countText(problemsIn(totals)))
  const sentence = namesText(totals.receivers.filter(problemsIn).map((one) => one.name))
  return [{ state: totals.failed > 0 ? 'down' : 'warning', title, sentence, path: 'alerting/deliveries?state=problem' }]
}

function shadowProblems({ shadowMode }: DeliveryTotals): Problem[] {
  const path = may('alert.provisioning:write') ? 'alerting/trial' : 'alerting/list'
  return shadowMode ? [{ state: 'warning', title: t('alerting.shadow'), sentence: t('alerting.nobodyNotified'), path }] : []
}

function firingProblems({ total, rules }: { total: number; rules: { title: string }[] }): Problem[] {
  const titles = rules.map((rule) => rule.title)
  return total > 0 ? [{ state: 'down', title: t('home.firing', total), sentence: namesText(titles, total), path: 'alerting/list' }] : []
}

async function loadStatus(signal: AbortSignal): Promise<Result<HomeStatus>> {
  const [node, cluster, delivery, firing] = await Promise.all([
    get('api/health', ignored, signal),
    mayOpen('cluster') ? getCluster(signal) : undefined,
    may('alert.notifications:read') ? getDeliveryTotals(signal) : undefined,
    mayOpen('alerting') ? findRules({ state: 'firing', limit: MAX_NAMED }, signal) : undefined,
  ])
  if (!node.ok && !(isOutageMode.value && node.error.kind !== 'unreachable')) return node
  const failed = [cluster, delivery, firing].find((response) => response?.ok === false)
  if (failed?.error.kind === 'forbidden') void loadSession() // the user's role may have changed
  const problems = [
    ...(cluster?.ok ? [...importProblems(cluster.value), ...clusterProblems(cluster.value)] : []),
    ...(delivery?.ok ? [...shadowProblems(delivery.value), ...deliveryProblems(delivery.value)] : []),
    ...(firing?.ok ? firingProblems(firing.value) : []),
    ...(failed ? [unknownStatus(failed.error)] : []),
  ]
  return ok({ problems, ...(cluster?.ok && { cluster: cluster.value }) })
}

/** Undefined until the first response. Sends no request unless `isEnabled`. */
export function useHomeStatus(isEnabled: boolean): HomeStatus | undefined {
  const load = async (signal: AbortSignal): Promise<Result<HomeStatus | undefined>> => (isEnabled ? loadStatus(signal) : ok(undefined))
  const { value, error } = useLiveWithTimeout(load, POLL_INTERVAL_MS, String(isEnabled))
  return error ? { problems: [unknownStatus(error)] } : value
}
