// What states of the cluster are called, and their shape.
import type { Cluster, ClusterNode } from '../../api/cluster'
import type { ProblemList } from '../../api/problems'
import type { State } from '../../ui/glyph'
import { msg, t, type PlainId } from '../../ui/i18n'

const NODE_STATES: Record<string, { state: State; word: PlainId }> = {
  ready: { state: 'ok', word: msg('node.ready') }, starting: { state: 'degraded', word: msg('node.starting') }, draining: { state: 'degraded', word: msg('node.draining') }, gone: { state: 'down', word: msg('node.gone') },
  unready: { state: 'down', word: msg('node.unready') }, unknown: { state: 'unknown', word: msg('node.unknown') },
}

/** Shape and word of a node's state; one that a later release reports is shown as it calls itself. */
export function nodeState(node: Pick<ClusterNode, 'state'>): { state: State; word: string } {
  const known = NODE_STATES[node.state]
  return known ? { state: known.state, word: t(known.word) } : { state: 'unknown', word: node.state }
}

const HEALTH: Record<Cluster['health'], { state: State; word: PlainId }> = {
  ok: { state: 'ok', word: msg('cluster.healthUp') }, degraded: { state: 'degraded', word: msg('cluster.healthDegraded') }, down: { state: 'down', word: msg('cluster.healthDown') },
}

export const health = (of: Cluster['health']): { state: State; word: string } => ({ state: HEALTH[of].state, word: t(HEALTH[of].word) })

/** Green needs both ready nodes and a current list without problems. */
export function headline(of: Cluster['health'], level: ProblemList['level'] | undefined): { state: State; word: string } {
  if (of !== 'ok' || level === 'good') return health(of)
  return level === 'warning' || level === 'critical' ? { state: 'warning', word: t('cluster.healthAtRisk') } : { state: 'unknown', word: t(HEALTH.ok.word) }
}

const DATABASES: Record<string, string> = { postgres: 'PostgreSQL', postgresql: 'PostgreSQL', mysql: 'MySQL', mariadb: 'MariaDB', sqlite: 'SQLite', sqlite3: 'SQLite' }
export const databaseName = (kind: string): string => DATABASES[kind.toLowerCase()] ?? kind

/** Signed milliseconds: `+2`, `−1`. */
export const offsetText = (ms: number | undefined): string => (ms === undefined ? '–' : ms > 0 ? `+${ms}` : String(ms).replace('-', '−'))

/** The database's clock now: what it said, and the time that has passed here since. */
export function databaseNow(cluster: Cluster, at: number, now: number): number {
  return cluster.now + Math.max(0, now - at)
}
