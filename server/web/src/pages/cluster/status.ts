// Staleness rules for the cluster page. A report is trusted only while it is current.
import type { Cluster, Readiness } from '../../api/cluster'
import type { ApiError } from '../../api/result'
import type { State } from '../../ui/glyph'
import { msg, t, type PlainId } from '../../ui/i18n'

const DATABASE_FAULTS: Record<string, PlainId> = {
  'database-unreachable': msg('cluster.databaseUnreachable'),
  'database-certificate': msg('cluster.databaseCertificate'),
  'database-read-only': msg('cluster.databaseReadOnly'),
  'database-superseded': msg('cluster.databaseSuperseded'),
}

export const isDatabaseError = (error: ApiError | undefined): boolean => error?.messageId?.startsWith('database.') ?? false

/** Whether a report of age `ageMs` is overdue for a page that polls every `periodMs`, for example because a request hangs. */
export const isOverdue = (ageMs: number, periodMs: number): boolean => ageMs > 2 * periodMs + 3000

export function databaseState(isWorking: boolean, hasFailed: boolean, readiness: Readiness | undefined): { state: State; word: string } {
  if (isWorking) return { state: 'ok', word: t('state.up') }
  if (!hasFailed) return { state: 'unknown', word: t('node.unknown') }
  return { state: 'down', word: t(DATABASE_FAULTS[readiness?.reason ?? ''] ?? msg('cluster.databaseUnavailable')) }
}

/** Marks the nodes of a stale report as unknown, except a node that has just reported a database failure. */
export function markStale(cluster: Cluster, readiness: Readiness | undefined): Cluster {
  const unready = readiness?.reason.startsWith('database-') ? readiness.node : undefined
  return { ...cluster, nodes: cluster.nodes.map((node) => ({ ...node, state: node.name === unready ? 'unready' : 'unknown' })) }
}
