import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { request } from '../api/client'
import { object, string } from '../api/decode'
import { announce } from '../ui/announce'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { errorSentence } from '../ui/errors'
import { t } from '../ui/i18n'
import { Frame } from './frame'
import { useHealth } from './nodestate'

/** Where the console waits. Of the address only a port is taken, so a code never leaves this machine. */
export function consoleAddress(search: string): string | undefined {
  const query = new URLSearchParams(search)
  const [port, state] = [query.get('port') ?? '', query.get('state') ?? '']
  const isPort = /^[1-9]\d{3,4}$/.test(port) && Number(port) >= 1024 && Number(port) <= 65535
  return isPort && /^\w{16,128}$/.test(state) ? `http://127.0.0.1:${port}/?state=${state}` : undefined
}

/** Asks who is signed in here whether a desktop console may be, too. No code is made before the answer. */
export function ConsolePage({ search }: { search: string }): JSX.Element {
  const back = consoleAddress(search)
  const [login, setLogin] = useState<string | undefined>(undefined)
  const [problem, setProblem] = useState(back ? undefined : t('console.badLink'))
  const [busy, setBusy] = useState(false)
  const health = useHealth()
  useEffect(() => {
    if (!back) return
    void request('api/user', object({ login: string })).then((answer) =>
      answer.ok ? setLogin(answer.value.login) : setProblem(errorSentence(answer.error)),
    )
  }, [back])
  const allow = async (): Promise<void> => {
    setBusy(true)
    const answer = await request('api/login/code', object({ code: string }), { method: 'POST', body: {} })
    if (answer.ok) return location.replace(`${back}&code=${encodeURIComponent(answer.value.code)}`)
    setBusy(false)
    setProblem(errorSentence(answer.error))
    announce(errorSentence(answer.error))
  }
  return (
    <Frame page="console" title={t('console.title')} health={health}>
      {problem && (
        <Banner state="down" word={t('login.notSignedIn')}>
          {problem}
        </Banner>
      )}
      {login !== undefined && (
        <>
          <p>{t('console.question', login)}</p>
          <Button kind="primary" label={t('console.allow')} busy={busy} onClick={() => void allow()} />
          <Button label={t('console.deny')} onClick={() => location.replace(`${back}&error=denied`)} />
        </>
      )}
    </Frame>
  )
}
