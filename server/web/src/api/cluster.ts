// The cluster and its nodes, for server administrators. Times are epoch ms of the database unless said otherwise.
import { basePath, request, withQuery } from './client'
import { array, boolean, ignored, isRecord, number, object, oneOf, optional, string, withDefault, type Decoded, type Reads } from './decode'
import type { ClusterReport, EventReport, ClusterWarningReport, JobReport, LeaseReport, LoadReport, MemberReport } from '../../generated/api'
import type { CrashList, CrashReport, RefusedWork } from '../../generated/api'
import { frameDecoder, type Frame } from './queries'
import type { Result } from './result'

const loadDecoder = object({
  requestsPerSecond: optional(number), p50Ms: optional(number), p95Ms: optional(number), queue: optional(number), rssBytes: optional(number), cpu: optional(number), sessions: optional(number), sockets: optional(number),
} satisfies Reads<LoadReport>)
const nodeDecoder = object({
  id: string, name: string, incarnation: withDefault(number, 0), address: withDefault(string, ''), version: withDefault(string, ''), release: withDefault(number, 0), state: string,
  startedAt: withDefault(number, 0), heartbeatAt: withDefault(number, 0), clockOffsetMs: optional(number), lastEvent: withDefault(number, 0), schema: optional(number), load: optional(loadDecoder),
  waitsFor: optional(string), ifLost: optional(string), shards: withDefault(number, 0), self: withDefault(boolean, false),
} satisfies Reads<MemberReport>)
const findingDecoder = object({
  id: string, level: withDefault(string, 'yellow'), kind: string, key: optional(string), nodes: withDefault(array(string), []), since: withDefault(number, 0), messageId: withDefault(string, ''), text: string, advice: withDefault(string, ''),
} satisfies Reads<ClusterWarningReport>)
const leaseDecoder = object({ name: string, node: withDefault(string, ''), epoch: withDefault(number, 0), takenAt: withDefault(number, 0), leaseUntil: withDefault(number, 0) } satisfies Reads<LeaseReport>)
const jobDecoder = object({
  name: string, dueAt: withDefault(number, 0), owner: withDefault(string, ''), startedAt: withDefault(number, 0), finishedAt: withDefault(number, 0), result: withDefault(string, ''), message: withDefault(string, ''),
} satisfies Reads<JobReport>)
const clusterDecoder = object({
  clusterId: withDefault(string, ''), health: oneOf('ok', 'degraded', 'down'), sentence: object({ text: string }),
  database: object({ kind: string, version: withDefault(string, ''), role: withDefault(string, ''), latencyMs: optional(number), since: optional(number) }),
  /** The database's clock when it answered; without it the newest heartbeat stands for it. */
  now: optional(number),
  nodes: array(nodeDecoder), findings: withDefault(array(findingDecoder), []), leases: withDefault(array(leaseDecoder), []), jobs: withDefault(array(jobDecoder), []),
} satisfies Reads<ClusterReport>)
const eventDecoder = object({ id: number, time: number, kind: withDefault(string, ''), node: withDefault(string, ''), text: string } satisfies Reads<EventReport>)
const crashDecoder = object({
  id: string, at: number, node: string, version: string, signal: string, cause: string, text: string,
} satisfies Reads<CrashReport>)
const refusalDecoder = object({ id: string, work: string, crashes: number, until: number } satisfies Reads<RefusedWork>)
const settingDecoder = object({ section: string, key: string, value: withDefault(string, ''), origin: withDefault(string, ''), differs: withDefault(boolean, false), others: withDefault(array(object({ node: string, value: withDefault(string, '') })), []) })

export type Cluster = Decoded<typeof clusterDecoder>
export type ClusterNode = Decoded<typeof nodeDecoder>
export type Finding = Decoded<typeof findingDecoder>
export type Job = Decoded<typeof jobDecoder>
export type ClusterEvent = Decoded<typeof eventDecoder>
export type NodeSetting = Decoded<typeof settingDecoder>

const nodePath = (id: string): string => `api/cluster/nodes/${encodeURIComponent(id)}`

/** Live: an answer that does not come is said at once, the next period asks again. */
export const getCluster = (signal: AbortSignal): Promise<Result<Cluster>> => request('api/cluster', clusterDecoder, { signal, patient: false })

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
  const answer = await request(withQuery('api/cluster/events', { limit }), object({ events: array(eventDecoder) }), { signal, patient: false })
  return answer.ok ? { ok: true, value: answer.value.events.toSorted((a, b) => b.id - a.id) } : answer
}

export const listCrashes = (signal: AbortSignal): Promise<Result<CrashList>> =>
  request('api/cluster/crashes', object({ crashes: array(crashDecoder), refusals: array(refusalDecoder) }), { signal, patient: false })
export const liftRefusal = (id: string): Promise<Result<null>> =>
  request(`api/cluster/refusals/${encodeURIComponent(id)}`, ignored, { method: 'DELETE' })

export async function nodeSettings(id: string, signal: AbortSignal): Promise<Result<NodeSetting[]>> {
  const answer = await request(`${nodePath(id)}/config`, object({ settings: array(settingDecoder) }), { signal })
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
