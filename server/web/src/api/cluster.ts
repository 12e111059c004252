// The cluster and its nodes, for server administrators. Times are epoch ms of the database unless said otherwise.
import { basePath, request, withQuery } from './client'
import { array, ignored, isRecord, object } from './decode'
import * as Api from '../../generated/decoders'
import { frameDecoder, type Frame } from './queries'
import type { Result } from './result'

export type Cluster = Api.ClusterReport
export type ClusterNode = Api.MemberReport
export type Job = Api.JobReport
export type ClusterEvent = Api.EventReport
export type NodeSetting = Api.NodeSettingReport

const nodePath = (id: string): string => `api/cluster/nodes/${encodeURIComponent(id)}`

/** Live: an answer that does not come is said at once, the next period asks again. */
export const getCluster = (signal: AbortSignal): Promise<Result<Cluster>> => request('api/cluster', Api.ClusterReport, { signal, patient: false })

export type Readiness = { node: string | undefined; reason: string }

/** Which node responds and why it is not ready, as a category such as `database-read-only`. Needs no database; a 503 is a result here. */
export async function getReadiness(signal: AbortSignal): Promise<Readiness | undefined> {
  try {
    const response = await fetch(`${basePath()}readyz`, { signal })
    const body: unknown = await response.json()
    return { node: response.headers.get('X-Mdash-Node') ?? undefined, reason: isRecord(body) && typeof body['reason'] === 'string' ? body['reason'] : '' }
  } catch {
    return undefined // such as the error page of a load balancer
  }
}

/** Newest first. */
export async function listEvents(limit: number, signal: AbortSignal): Promise<Result<ClusterEvent[]>> {
  const answer = await request(withQuery('api/cluster/events', { limit }), Api.EventList, { signal, patient: false })
  return answer.ok ? { ok: true, value: answer.value.events.toSorted((a, b) => b.time - a.time || b.id - a.id) } : answer
}

export const listCrashes = (signal: AbortSignal): Promise<Result<Api.CrashList>> =>
  request('api/cluster/crashes', Api.CrashList, { signal, patient: false })
export const liftRefusal = (id: string): Promise<Result<null>> =>
  request(`api/cluster/refusals/${encodeURIComponent(id)}`, ignored, { method: 'DELETE' })

export async function nodeSettings(id: string, signal: AbortSignal): Promise<Result<NodeSetting[]>> {
  const answer = await request(`${nodePath(id)}/config`, Api.NodeSettingsReport, { signal })
  return answer.ok ? { ok: true, value: answer.value.settings } : answer
}

export type MetricsQuery = { names: string[]; from: number; to: number; stepMs: number }

/** Self metrics of all nodes: one frame a series, its number field labelled with `__name__` and `node`. */
export async function clusterMetrics({ names, from, to, stepMs }: MetricsQuery, signal: AbortSignal): Promise<Result<Frame[]>> {
  const answer = await request(withQuery('api/cluster/metrics', { names: names.join(), from, to, step: stepMs }), object({ frames: array(frameDecoder) }), { signal, patient: false })
  return answer.ok ? { ok: true, value: answer.value.frames } : answer
}

export const drainNode = (id: string): Promise<Result<null>> => request(`${nodePath(id)}/drain`, ignored, { method: 'POST' })
export const resumeNode = (id: string): Promise<Result<null>> => request(`${nodePath(id)}/resume`, ignored, { method: 'POST' })
export const retireNode = (id: string): Promise<Result<null>> => request(`${nodePath(id)}/retire`, ignored, { method: 'POST' })
export const runJob = (name: string): Promise<Result<null>> => request(`api/cluster/jobs/${encodeURIComponent(name)}/run`, ignored, { method: 'POST' })

/** The report then has only the last heartbeats that could be stored. */
export const isUnwritable = (report: Cluster): boolean => report.findings.some((each) => each.kind === 'database-unwritable')
