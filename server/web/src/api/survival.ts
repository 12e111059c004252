// Whether the cluster would survive a failure, for server administrators.
import * as Api from '../../generated/decoders'
import { request } from './client'
import { ignored } from './decode'
import type { Result } from './result'

export type Check = Api.SurvivalCheck

export const getChecks = (signal: AbortSignal): Promise<Result<Api.SurvivalReport>> =>
  request('api/cluster/checks', Api.SurvivalReport, { signal, patient: false })
export const setHandled = (id: string, isHandled: boolean): Promise<Result<null>> =>
  request(`api/cluster/checks/${encodeURIComponent(id)}/handled`, ignored, isHandled ? { method: 'PUT', body: {} } : { method: 'DELETE' })
