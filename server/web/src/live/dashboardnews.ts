// What others do with the dashboard that is open, as the node's socket says it. Loaded once the dashboard is ready.
import { number, object, optional, record, string, unknown, withDefault } from '../api/decode'
import type { Listener } from './socket'

export type News = { action: (typeof ACTIONS)[number]; by: string }
const ACTIONS = ['saved', 'deleted', 'library-panel-saved'] as const

/** The sockets that this tab has had: other nodes may learn late that one has ended. */
const ownClients = new Set<string>()

const editorDecoder = object({ client: string, conn_info: object({ name: string, login: string }) })
const presenceChange = optional(object({ info: editorDecoder }))
const messageDecoder = object({
  error: optional(unknown),
  connect: optional(object({ client: withDefault(string, '') })),
  presence: optional(object({ presence: record(editorDecoder) })),
  subscribe: optional(object({ epoch: string, offset: number })),
  push: optional(object({ channel: withDefault(string, ''), pub: optional(object({ offset: withDefault(number, 0), data: unknown })), join: presenceChange, leave: presenceChange })),
})
const newsDecoder = object({ action: string, user: withDefault(object({ name: withDefault(string, ''), login: withDefault(string, '') }), { name: '', login: '' }) })

/**
 * Tells of each save after `version`, also of those that happened while no node was there.
 * Where sockets do not come through it gives up after the first one: the page works without.
 * With `onEditors` this tab counts as editing the dashboard, and learns the names of those in other tabs who do.
 */
export function newsListener(orgId: number, uid: string, version: number, onNews: (news: News) => void, onEditors?: (names: string[]) => void): Listener {
  let position = { epoch: '', offset: version }
  const editors = new Map<string, string>()

  const onMessage = (value: unknown) => {
    const message = messageDecoder(value, '')
    if (!message.ok) return undefined
    position = message.value.subscribe ?? position
    const { connect, presence, push } = message.value
    if (connect) {
      ownClients.add(connect.client)
      editors.clear()
    }
    for (const one of push?.join ? [push.join.info] : Object.values(presence?.presence ?? {})) if (!ownClients.has(one.client)) editors.set(one.client, one.conn_info.name || one.conn_info.login)
    if (push?.leave) editors.delete(push.leave.info.client)
    if (presence || push?.join || push?.leave) onEditors?.([...new Set(editors.values())])
    const pub = message.value.push?.pub
    if (!pub || push?.channel.startsWith(`${orgId}/stream/`)) return undefined
    position.offset = pub.offset || position.offset
    const news = newsDecoder(pub.data, '')
    const action = news.ok && ACTIONS.find((one) => one === news.value.action)
    if (news.ok && action) onNews({ action, by: news.value.user.name || news.value.user.login })
    return undefined
  }

  const channel = `${orgId}/grafana/dashboard/uid/${uid}`
  const commands = () => [
    { subscribe: { channel, recover: true, ...position, data: onEditors && { editing: true } } },
    ...(onEditors ? [{ presence: { channel } }] : []),
  ]
  return { commands, onMessage, onClose: (wasOpen) => wasOpen || position.epoch !== '' }
}
