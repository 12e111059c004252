// Whether the cluster would survive a failure, for server administrators.
import type { SurvivalCheck, SurvivalGroup, SurvivalReport } from '../../generated/api'
import { request } from './client'
import { array, ignored, object, oneOf, optional, string, withDefault, type Decoded, type Reads } from './decode'
import type { Result } from './result'

const text = withDefault(string, '')
const checkDecoder = object({
  id: string,
  title: string,
  state: oneOf('good', 'unknown', 'bad'),
  evidence: string,
  advice: text,
  handled: optional(object({ by: text, note: text })),
} satisfies Reads<SurvivalCheck>)
const reportDecoder = object({
  summary: string,
  groups: array(object({ id: string, title: string, checks: array(checkDecoder) } satisfies Reads<SurvivalGroup>)),
} satisfies Reads<SurvivalReport>)

export type Check = Decoded<typeof checkDecoder>

export const getChecks = (signal: AbortSignal): Promise<Result<Decoded<typeof reportDecoder>>> =>
  request('api/cluster/checks', reportDecoder, { signal, patient: false })
export const setHandled = (id: string, isHandled: boolean): Promise<Result<null>> =>
  request(`api/cluster/checks/${encodeURIComponent(id)}/handled`, ignored, isHandled ? { method: 'PUT', body: {} } : { method: 'DELETE' })
