import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { basePath, request } from '../api/client'
import { ignored } from '../api/decode'
import { announce } from '../ui/announce'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { errorSentence } from '../ui/errors'
import { t } from '../ui/i18n'
import { NewPasswordField, newPasswordProblem } from '../ui/newpasswordfield'
import { Frame } from './frame'
import { useHealth } from './nodestate'

/** Where the link of the e-mail leads. A code that does not serve any more leads back to asking for another. */
export function NewPasswordPage({ code }: { code: string }): JSX.Element {
  const [password, setPassword] = useState('')
  const [error, setError] = useState<string | undefined>(undefined)
  const [state, setState] = useState<'open' | 'busy' | 'done' | 'expired'>('open')
  const health = useHealth()
  useEffect(() => {
    void request('api/user/password/check-code', ignored, { method: 'POST', body: { code }, anonymous: true }).then((answer) => {
      if (answer.ok || answer.error.messageId !== 'password.code') return
      setState((before) => (before === 'open' ? 'expired' : before))
      announce(t('reset.expired'))
    })
  }, [code])
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault()
    if (state === 'busy') return
    if (newPasswordProblem(password)) return setError(newPasswordProblem(password))
    setState('busy')
    const answer = await request('api/user/password/reset', ignored, { method: 'POST', body: { code, newPassword: password, confirmPassword: password }, anonymous: true })
    const expired = !answer.ok && answer.error.messageId === 'password.code'
    setState(answer.ok ? 'done' : expired ? 'expired' : 'open')
    setError(answer.ok ? undefined : errorSentence(answer.error))
    announce(answer.ok ? t('reset.done') : expired ? t('reset.expired') : errorSentence(answer.error))
  }
  return (
    <Frame page="newpassword" title={t('reset.title')} health={health}>
      {state === 'done' && <Banner state="ok" word={t('password.changed')}>{t('reset.done')}</Banner>}
      {state === 'expired' && <Banner state="down" word={t('reset.unchanged')}>{t('reset.expired')}</Banner>}
      {(state === 'open' || state === 'busy') && (
        <form method="post" onSubmit={(event) => void submit(event)} noValidate>
          <NewPasswordField label={t('password.new')} autofocus value={password} onValue={(value) => { setPassword(value); setError(undefined) }} error={error} help={t('reset.help')} />
          <Button type="submit" kind="primary" label={t('password.change')} busy={state === 'busy'} />
        </form>
      )}
      <p><a href={basePath() + (state === 'expired' ? 'user/password/send-reset-email' : 'login')}>{state === 'expired' ? t('reset.again') : t('reset.back')}</a></p>
    </Frame>
  )
}
