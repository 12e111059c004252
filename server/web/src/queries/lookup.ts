// Names that a data source knows, for completion. A source that does not answer offers nothing.
import { request, withQuery } from '../api/client'
import { runQuery } from '../api/queries'
import { ok, type Result } from '../api/result'
import type { Json, JsonObject } from '../editor/json'
import type { SourceRef } from './sources'

const KEPT_MS = 60_000
const answers = new Map<string, Promise<unknown>>()

/** Failures are kept as well: a source that is down is not asked again at each key. */
function remembered<T>(key: string, load: () => Promise<T>): Promise<T> {
  if (!answers.has(key)) {
    answers.set(key, load())
    setTimeout(() => answers.delete(key), KEPT_MS)
  }
  return answers.get(key) as Promise<T>
}

export function askResource(
  source: SourceRef,
  path: string,
  query: Record<string, string | number | undefined> = {},
): Promise<Result<Json>> {
  const address = withQuery(`api/datasources/uid/${encodeURIComponent(source.uid)}/resources/${path}`, query)
  return remembered(address, () => request(address, (value) => ok(value as Json), { patient: false }))
}

export async function resource(...question: Parameters<typeof askResource>): Promise<Json> {
  const answer = await askResource(...question)
  return answer.ok ? answer.value : null
}

/** The distinct texts in a column of what a query answers: the named one, else the first of texts. */
export async function columnOf({ type, uid }: SourceRef, query: JsonObject, name?: string): Promise<string[]> {
  const body = { from: 'now-1h', to: 'now', queries: [{ ...query, refId: 'A', datasource: { type, uid } }] }
  const answer = await remembered(JSON.stringify(body), () => runQuery(body, AbortSignal.timeout(KEPT_MS)))
  const texts = (answer.ok ? answer.value : []).flatMap(
    ({ schema: { fields }, data }) =>
      data.values[fields.findIndex((field) => field.name === name)] ??
      data.values[fields.findIndex((field) => field.type === 'string')] ??
      [],
  )
  return [...new Set(texts.map(String))]
}
