// What others do with the dashboard that is open, as the node's socket says it. Loaded once the dashboard is ready.
import { basePath, urlToken, withQuery } from '../api/client'
import { number, object, optional, record, string, unknown, withDefault } from '../api/decode'

export type News = { action: 'saved' | 'deleted'; by: string }

const firstWait = 1000
const longestWait = 30_000
/** Codes of closing after which it is no use to come back, such as the end of the session. */
const lastCode = 3500
/** The sockets that this tab has had: other nodes may learn late that one has ended. */
const ownClients = new Set<string>()

const editorDecoder = object({ client: string, conn_info: object({ name: string, login: string }) })
const presenceChange = optional(object({ info: editorDecoder }))
const messageDecoder = object({
  error: optional(unknown),
  connect: optional(object({ client: withDefault(string, '') })),
  presence: optional(object({ presence: record(editorDecoder) })),
  subscribe: optional(object({ epoch: string, offset: number })),
  push: optional(object({ pub: optional(object({ offset: withDefault(number, 0), data: unknown })), join: presenceChange, leave: presenceChange })),
})
const newsDecoder = object({ action: string, user: withDefault(object({ name: withDefault(string, ''), login: withDefault(string, '') }), { name: '', login: '' }) })

/** Seconds that a node asks for before its clients come to another one, so that they do not all come at once. */
function wantedPause(reason: string): number | undefined {
  try {
    const seconds = (JSON.parse(reason) as { reconnectAfter?: unknown }).reconnectAfter
    return typeof seconds === 'number' ? seconds * 1000 : undefined
  } catch {
    return undefined
  }
}

/**
 * Tells of each save after `version`, also of those that happened while no node was there, until the returned function is called.
 * Where sockets do not come through it gives up after the first one: the page works without.
 * With `onEditors` this tab counts as editing the dashboard, and learns the names of those in other tabs who do.
 */
export function followNews(orgId: number, uid: string, version: number, onNews: (news: News) => void, onEditors?: (names: string[]) => void): () => void {
  let position = { epoch: '', offset: version }
  let [socket, timer, wait, stopped]: [WebSocket | undefined, number, number, boolean] = [undefined, 0, firstWait, false]

  const editors = new Map<string, string>()

  const take = (line: string) => {
    const value: unknown = JSON.parse(line)
    if (line === '{}') return socket?.send('{}')
    const message = messageDecoder(value, '')
    if (!message.ok) return undefined
    if (message.value.subscribe) {
      position = message.value.subscribe
      wait = firstWait
    }
    const { connect, presence, push } = message.value
    if (connect) {
      ownClients.add(connect.client)
      editors.clear()
    }
    for (const one of push?.join ? [push.join.info] : Object.values(presence?.presence ?? {})) if (!ownClients.has(one.client)) editors.set(one.client, one.conn_info.name || one.conn_info.login)
    if (push?.leave) editors.delete(push.leave.info.client)
    if (presence || push?.join || push?.leave) onEditors?.([...new Set(editors.values())])
    const pub = message.value.push?.pub
    if (!pub) return undefined
    position.offset = pub.offset || position.offset
    const news = newsDecoder(pub.data, '')
    if (news.ok && (news.value.action === 'saved' || news.value.action === 'deleted')) onNews({ action: news.value.action, by: news.value.user.name || news.value.user.login })
    return undefined
  }

  const open = () => {
    let opened = false
    const link = new WebSocket(new URL(withQuery(`${basePath()}api/live/ws`, { auth_token: urlToken, targetOrgId: orgId }), location.href.replace(/^http/, 'ws')))
    socket = link
    link.addEventListener('open', () => {
      opened = true
      const subscribe = { channel: `${orgId}/grafana/dashboard/uid/${uid}`, recover: true, ...position, data: onEditors && { editing: true } }
      link.send(`${JSON.stringify({ id: 1, connect: { name: 'js' } })}\n${JSON.stringify({ id: 2, subscribe })}`)
      if (onEditors) link.send(JSON.stringify({ id: 3, presence: { channel: subscribe.channel } }))
    })
    link.addEventListener('message', (event: MessageEvent<string>) => { for (const line of event.data.split('\n')) if (line) take(line) })
    link.addEventListener('close', (event) => {
      if (stopped || event.code >= lastCode || (!opened && position.epoch === '')) return
      timer = window.setTimeout(open, wantedPause(event.reason) ?? wait * (0.5 + Math.random()))
      wait = Math.min(longestWait, wait * 2)
    })
  }

  open()
  return () => {
    stopped = true
    clearTimeout(timer)
    socket?.close()
  }
}
