// Fetches names from a data source for completion. A failed request gives no suggestions.
import { request, withQuery } from '../api/client'
import { array, string } from '../api/decode'
import { runQuery, type Frame } from '../api/queries'
import { ok, type Result } from '../api/result'
import type { Json, JsonObject } from '../editor/json'
import type { Source, SourceRef } from './sources'

const CACHE_TTL_MS = 60_000
const cache = new Map<string, Promise<unknown>>()

/** Failures are cached too, so that a data source that is down is not queried on every keystroke. */
function cached<T>(key: string, load: () => Promise<T>): Promise<T> {
  if (!cache.has(key)) {
    cache.set(key, load())
    setTimeout(() => cache.delete(key), CACHE_TTL_MS)
  }
  return cache.get(key) as Promise<T>
}

export function fetchResource(
  source: SourceRef,
  path: string,
  query: Record<string, string | number | undefined> = {},
): Promise<Result<Json>> {
  const url = withQuery(`api/datasources/uid/${encodeURIComponent(source.uid)}/resources/${path}`, query)
  return cached(url, () => request(url, (value) => ok(value as Json), { patient: false }))
}

export async function resource(...question: Parameters<typeof fetchResource>): Promise<Json> {
  const response = await fetchResource(...question)
  return response.ok ? response.value : null
}

async function framesOf({ type, uid }: SourceRef, query: JsonObject): Promise<Frame[]> {
  const body = { from: 'now-1h', to: 'now', queries: [{ ...query, refId: 'A', datasource: { type, uid } }] }
  const response = await cached(JSON.stringify(body), () => runQuery(body, AbortSignal.timeout(CACHE_TTL_MS)))
  return response.ok ? response.value : []
}

export const fieldNamesOf = async (source: SourceRef, query: JsonObject): Promise<string[]> =>
  (await framesOf(source, query)).flatMap(({ schema }) => schema.fields.map(({ name }) => name))

/** Runs a query and returns the distinct strings in the named column, or else in the first string column. */
export async function columnOf(source: SourceRef, query: JsonObject, name?: string): Promise<string[]> {
  const texts = (await framesOf(source, query)).flatMap(
    ({ schema: { fields }, data }) =>
      data.values[fields.findIndex((field) => field.name === name)] ??
      data.values[fields.findIndex((field) => field.type === 'string')] ??
      [],
  )
  return [...new Set(texts.map(String))]
}

/** The values that a variable with this query would have. */
export async function optionsOf({ uid, range }: Source, query: Json): Promise<string[]> {
  const minute = (at: number): number => at - (at % CACHE_TTL_MS)
  const url = withQuery(`api/datasources/uid/${encodeURIComponent(uid)}/options`, {
    query: JSON.stringify(query),
    ...(range && { from: minute(range.from), to: minute(range.to + CACHE_TTL_MS) }),
  })
  const response = await cached(url, () => request(url, array(string), { patient: false }))
  return response.ok ? response.value : []
}
