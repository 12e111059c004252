import { isRecord } from '../../../api/decode'

const recordsIn = (list: unknown): Record<string, unknown>[] => (Array.isArray(list) ? list.filter(isRecord) : [])

/** All panels in a dashboard's JSON, including those inside rows. */
export const storedPanels = (parent: Record<string, unknown>): Record<string, unknown>[] =>
  [...recordsIn(parent['panels']), ...recordsIn(parent['rows'])].flatMap((one) =>
    one['type'] === 'row' || one['panels'] ? storedPanels(one) : [one],
  )
