import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { endSession, listSessions, type LoginSession } from '../../api/account'
import { ask } from '../../ui/ask'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { errorSentence } from '../../ui/errors'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { Table, type Column } from '../../ui/table'
import { toast } from '../../ui/toast'
import { useData } from '../../ui/usedata'
import { Timestamp } from '../admin/cells'

const deviceOf = (session: LoginSession): string => {
  const known = [session.browser, session.os].filter((part) => part && part !== 'Other')
  return known.length === 2 ? t('sessions.browserOn', known[0] ?? '', known[1] ?? '') : known[0] ?? t('sessions.unknownDevice')
}

/** Where somebody is signed in, and the end of it. Without `userId`: oneself. */
export function Sessions({ userId }: { userId?: number }): JSX.Element {
  const list = useData('sessions', (signal) => listSessions(userId, signal))
  const [ending, setEnding] = useState<number | undefined>(undefined)
  const end = async (sessions: LoginSession[]): Promise<void> => {
    const one = sessions[0]
    if (!one) return
    const title = sessions.length === 1 ? t('sessions.endTitle', deviceOf(one)) : t('sessions.endAllTitle', sessions.length)
    if (!await ask({ title, effect: t('sessions.endEffect'), act: t('sessions.end'), danger: true })) return
    for (const session of sessions) {
      setEnding(session.id)
      const answer = await endSession(userId, session.id)
      if (!answer.ok) toast(errorSentence(answer.error), { state: 'warning' })
    }
    setEnding(undefined)
    list.again()
  }
  const rows = (list.value ?? []).toSorted((a, b) => Number(b.isActive) - Number(a.isActive) || Date.parse(b.seenAt) - Date.parse(a.seenAt))
  const others = rows.filter((session) => !session.isActive)
  const columns: Column<LoginSession>[] = [
    { id: 'device', title: t('sessions.device'), cell: (session) => <span class="row"><b class="strong">{deviceOf(session)}</b>{session.isActive && <span class="badge info">{t('sessions.this')}</span>}</span> },
    { id: 'ip', title: t('sessions.address'), hide: 'phone', cell: (session) => <span class="soft mono">{session.clientIp || '–'}</span> },
    { id: 'seen', title: t('sessions.seen'), number: true, cell: (session) => <Timestamp at={session.seenAt} /> },
    { id: 'created', title: t('sessions.created'), number: true, hide: 'phone', cell: (session) => <Timestamp at={session.createdAt} /> },
    { id: 'act', title: t('sessions.end'), quiet: true, number: true, cell: (session) => (session.isActive ? '' : <Button small label={t('sessions.end')} busy={ending === session.id} onClick={() => void end([session])} />) },
  ]
  return (
    <Card title={t('account.sessions')} aside={others.length > 0 ? <Button small kind="danger" label={others.length < rows.length ? t('sessions.endOthers') : t('sessions.endAll')} onClick={() => void end(others)} /> : undefined}>
      <Loaded data={list}>
        {() => (rows.length === 0 ? <p class="card-body soft">{t('sessions.none')}</p> : <Table label={t('account.sessions')} columns={columns} rows={rows} keyOf={(session) => String(session.id)} />)}
      </Loaded>
    </Card>
  )
}
