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

/** The console's callback URL. Only the port is taken from the query, so the code never leaves this machine. */
export function consoleUrl(search: string): string | undefined {
  const query = new URLSearchParams(search)
  const [port, state] = [query.get('port') ?? '', query.get('state') ?? '']
  const isPort = /^[1-9]\d{3,4}$/.test(port) && Number(port) >= 1024 && Number(port) <= 65535
  return isPort && /^\w{16,128}$/.test(state) ? `http://127.0.0.1:${port}/?state=${state}` : undefined
}

/** Asks the signed-in user to approve a desktop console sign-in. No code is created before approval. */
export function ConsolePage({ search }: { search: string }): JSX.Element {
  const back = consoleUrl(search)
  const [login, setLogin] = useState<string | undefined>(undefined)
  const [problem, setProblem] = useState(back ? undefined : t('console.badLink'))
  const [busy, setBusy] = useState(false)
  const health = useHealth()
  useEffect(() => {
    if (!back) return
    void request('api/user', object({ login: string })).then((response) =>
      response.ok ? setLogin(response.value.login) : setProblem(errorSentence(response.error)),
    )
  }, [back])
  const allow = async (): Promise<void> => {
    setBusy(true)
    const response = await request('api/login/code', object({ code: string }), { method: 'POST', body: {} })
    if (response.ok) return location.replace(`${back}&code=${encodeURIComponent(response.value.code)}`)
    setBusy(false)
    setProblem(errorSentence(response.error))
    announce(errorSentence(response.error))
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
