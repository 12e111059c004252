import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { basePath, request } from '../api/client'
import { away } from '../api/connection'
import { object, optional, string } from '../api/decode'
import type { ApiError } from '../api/result'
import { announce } from '../ui/announce'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { TextField } from '../ui/field'
import { loadSentences, readable, t } from '../ui/i18n'
import { Frame } from './frame'
import { useHealth } from './nodestate'
import { signInOptions } from './options'
import { ProviderButtons } from './providers'
import { returnPath, safePath } from './redirect'
import { withSession } from './session'

const loginDecoder = object({ message: optional(string), redirectUrl: optional(string) })

/** Whether the node sends e-mail, as it wrote it into the page. */
const sendsMail = (): boolean => document.querySelector<HTMLMetaElement>('meta[name=mail]')?.content === 'on'

/** Whether the server gives a reason other than a wrong password, such as a missing LDAP group or an unreachable directory. */
const isExplained = (error: ApiError): boolean => /^login\.(refused|needsHttps|needsCode)$/.test(error.messageId ?? '') || (error.status === 502 && error.traceId !== undefined)

/** Why the last try failed, in a sentence that says what to do. */
function sentenceOf(error: ApiError): string {
  if (error.messageId === 'login.code') return t('login.codeUsed')
  if (error.messageId === 'login.cookieRejected') return t('login.cookieRejected')
  if (error.messageId === 'login.formDisabled') return t('login.disabled')
  if (error.messageId === 'login.throttled') return t('login.tooManyFailures')
  if (isExplained(error)) return readable(error.message, error.translation)
  if (error.kind === 'signedOut' || error.kind === 'refused') return error.message === 'Login is disabled' ? t('login.disabled') : t('login.wrong')
  if (error.kind === 'throttled') return error.retryAfter ? t('login.throttledFor', error.retryAfter) : t('login.throttled')
  if (error.kind === 'busy') return t('login.noDatabase')
  if (error.kind === 'unreachable') return t('login.unreachable')
  return t('login.broken')
}

type Credentials = { user: string; password: string } | { code: string }

export function LoginPage(): JSX.Element {
  const [error, setError] = useState<ApiError | undefined>(undefined)
  const [busy, setBusy] = useState(false)
  const health = useHealth()
  const title = health?.clusterName ? t('login.titleOf', health.clusterName) : t('login.title')
  useEffect(() => { if (!away.value) setError((before) => (before?.kind === 'unreachable' || before?.kind === 'busy' ? undefined : before)) }, [away.value])

  const enter = async (credentials: Credentials): Promise<boolean> => {
    setBusy(true)
    setError(undefined)
    const answer = await withSession(await request('login', loginDecoder, { method: 'POST', body: credentials, anonymous: true }))
    if (answer.ok) {
      location.replace(returnPath() ?? safePath(answer.value.redirectUrl, location.origin) ?? basePath())
      return true
    }
    if (isExplained(answer.error)) await loadSentences()
    setBusy(false)
    setError(answer.error)
    announce(sentenceOf(answer.error))
    return false
  }
  // Who opens the page with a code need not type anything. A code works once, so it does not stay in the address.
  useEffect(() => {
    const code = new URLSearchParams(location.search).get('code')
    if (!code) return
    history.replaceState(null, '', location.pathname)
    void enter({ code })
  }, [])

  const { showsForm, error: refusal } = signInOptions.value
  useEffect(() => { if (refusal) announce(refusal) }, [refusal])
  const problem = error ? sentenceOf(error) : !busy && refusal
  return (
    <Frame page="login" title={title} health={health}>
      {problem && <Banner state={error?.kind === 'busy' || error?.kind === 'throttled' ? 'degraded' : 'down'} word={t('login.notSignedIn')}>{problem}</Banner>}
      {!problem && new URLSearchParams(location.search).has('ended') && <p role="status">{t('login.sessionEnded')}</p>}
      {showsForm && <PasswordForm busy={busy} enter={enter} />}
      {(showsForm || !busy) && <ProviderButtons />}
    </Frame>
  )
}

function PasswordForm({ busy, enter }: { busy: boolean; enter: (credentials: Credentials) => Promise<boolean> }): JSX.Element {
  const [name, setName] = useState('')
  const [password, setPassword] = useState('')
  const [missing, setMissing] = useState(false)
  const form = useRef<HTMLFormElement>(null)
  const { loginHint, passwordHint, allowsPasswordReset } = signInOptions.value
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault()
    if (busy) return
    setMissing(!name.trim() || !password)
    if (!name.trim() || !password) {
      form.current?.querySelector<HTMLInputElement>(name.trim() ? 'input[name=password]' : 'input[name=user]')?.focus()
      return
    }
    if (await enter({ user: name.trim(), password })) return
    const field = form.current?.querySelector<HTMLInputElement>('input[name=password]')
    field?.focus()
    field?.select()
  }
  return (
    <form ref={form} method="post" onSubmit={(event) => void submit(event)} noValidate>
      <TextField label={t('login.user')} name="user" placeholder={loginHint} autocomplete="username" autocapitalize="none" spellcheck={false} autofocus value={name} onValue={setName} error={missing && !name.trim() ? t('login.userMissing') : undefined} />
      <TextField label={t('login.password')} name="password" placeholder={passwordHint} type="password" autocomplete="current-password" value={password} onValue={setPassword} error={missing && !password ? t('login.passwordMissing') : undefined} />
      <Button type="submit" kind="primary" label={t('login.submit')} busy={busy} />
      {allowsPasswordReset && (sendsMail() ? <p><a href={`${basePath()}user/password/send-reset-email`}>{t('reset.forgotten')}</a></p> : <p class="caption muted">{t('login.forgotten')}</p>)}
    </form>
  )
}
