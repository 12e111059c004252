// The cluster's problems and who is notified of them, for server administrators.
import * as Api from '../../generated/decoders'
import { request } from './client'
import { ignored } from './decode'
import type { Result } from './result'

export type Problem = Api.ClusterProblem
export type ProblemList = Api.ProblemList
export type ClusterContactPoint = Api.ClusterContactPoint

export const getProblems = (signal: AbortSignal): Promise<Result<ProblemList>> =>
  request('api/cluster/problems', Api.ProblemList, { signal, patient: false })
export const setHandled = (id: string, isHandled: boolean): Promise<Result<null>> =>
  request(`api/cluster/checks/${encodeURIComponent(id)}/handled`, ignored, isHandled ? { method: 'PUT', body: {} } : { method: 'DELETE' })
export const getClusterContactPoint = (): Promise<Result<ClusterContactPoint>> =>
  request('api/cluster/contact-point', Api.ClusterContactPoint)
export const setClusterContactPoint = (name: string): Promise<Result<null>> =>
  request('api/cluster/contact-point', ignored, { method: 'PUT', body: { name } })
