import { request } from './client'
import { ignored } from './decode'
import type { Result } from './result'

export const setStar = (uid: string, starred: boolean): Promise<Result<null>> =>
  request(`api/user/stars/dashboard/uid/${encodeURIComponent(uid)}`, ignored, { method: starred ? 'POST' : 'DELETE' })
