// What is known about the node that answers: the status line and the banner read it.
import { signal } from '@preact/signals'

export type Answer = { node: string | undefined; ms: number; at: number }

/** The newest answer of any request. */
export const lastAnswer = signal<Answer | undefined>(undefined)
/** Since when (epoch ms) nothing answers; undefined: all is well. `busy`: a node answers that it cannot serve. */
export const away = signal<{ since: number; busy: boolean } | undefined>(undefined)
/** From when (epoch ms) the copies are that a node without its database answers with; undefined: what comes is new. */
export const oldSince = signal<number | undefined>(undefined)

/** Whether the node that responded last is in outage mode. */
export const isOutageMode = signal(false)

/** On every answer of a node; a balancer that finds none answers without it. */
const NODE = 'X-Mdash-Node'
/** Seconds, on answers that a node gives from memory while its database is away. */
const STALE = 'X-MD-Stale'

export function noteAnswer(response: Response, ms: number, now: number): void {
  lastAnswer.value = { node: response.headers.get(NODE) ?? lastAnswer.peek()?.node, ms, at: now }
  // The health check needs no worker, and lacks the header.
  if (response.headers.has(NODE) && !response.url.endsWith('/api/health')) isOutageMode.value = response.headers.has('X-MD-Outage')
  // A 502 from a node is about another server, such as the LDAP directory.
  if ((response.status === 502 && !response.headers.has(NODE)) || response.status === 503 || response.status === 504) noteAway(response.headers.has(NODE), now)
  else {
    const stale = response.headers.get(STALE)
    oldSince.value = stale === null ? undefined : now - Math.max(0, Number(stale) || 0) * 1000
    away.value = undefined
  }
}

export function noteAway(busy: boolean, now: number): void {
  const before = away.peek()
  if (before?.busy !== busy) away.value = { since: before?.since ?? now, busy }
}
