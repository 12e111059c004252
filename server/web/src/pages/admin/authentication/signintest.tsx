import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Result } from '../../../api/result'
import { getSignInTest, startSignInTest, type SignInTest } from '../../../api/signin'
import { Banner } from '../../../ui/banner'
import { leaveGuards } from '../../../app/router'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { TextField } from '../../../ui/field'
import { t } from '../../../ui/i18n'
import { FormError, useSending, validationFailure } from '../../../ui/saving'
import { useLive } from '../../../ui/uselive'
import { TextAreaField, type ValueProps } from '../../alerting/forms/fields'
import { parseHeaders } from './headers'
import { Report } from './report'

const POLL_MS = 1000

function start(provider: string, input: string): Promise<Result<SignInTest>> | Result<SignInTest> {
  if (leaveGuards.size > 0) return validationFailure(t('auth.testUnsaved'))
  if (provider === 'ldap') return startSignInTest(provider, { login: input })
  if (provider === 'jwt') return startSignInTest(provider, { token: input })
  if (provider !== 'proxy') return startSignInTest(provider, {})
  const headers = parseHeaders(input)
  return headers ? startSignInTest(provider, { headers }) : validationFailure(t('auth.headersExpected'))
}

function TestInput({ provider, ...field }: ValueProps<string> & { provider: string }): JSX.Element | null {
  if (provider === 'ldap') return <TextField {...field} label={t('admin.login')} required autocomplete="off" spellcheck={false} />
  if (provider === 'jwt') return <TextAreaField {...field} label={t('auth.token')} rows={4} />
  if (provider === 'proxy') return <TextAreaField {...field} label={t('auth.headers')} rows={4} placeholder="X-WEBAUTH-USER: kim" />
  return null
}

export function SignInTestCard({ provider }: { provider: string }): JSX.Element {
  const [input, setInput] = useState('')
  const [test, setTest] = useState<SignInTest>()
  const sending = useSending()
  const submit = (event: Event): void => {
    event.preventDefault()
    setTest(undefined)
    sending.send(start(provider, input.trim()), (started) => {
      setTest(started)
      if (!started.report) window.open(started.url, '_blank', 'noopener')
    })
  }
  return (
    <Card title={t('auth.test')} class="records">
      <form class="card-body stack" onSubmit={submit}>
        <p class="soft">{t('auth.testAbout')}</p>
        <TestInput provider={provider} value={input} onValue={setInput} />
        <FormError error={sending.error} />
        <div class="row">
          <Button type="submit" label={t('auth.test')} busy={sending.busy} />
        </div>
        {test && (test.report ? <Report report={test.report} /> : <PendingTest key={test.id} test={test} onFinished={setTest} />)}
      </form>
    </Card>
  )
}

/** Polls while the user signs in at the provider. The link is for browsers that block the new window. */
function PendingTest({ test, onFinished }: { test: SignInTest; onFinished: (test: SignInTest) => void }): JSX.Element {
  const [isExpired, setExpired] = useState(false)
  const { value, error } = useLive((signal) => getSignInTest(test.id, signal), isExpired ? 0 : POLL_MS)
  useEffect(() => {
    if (value?.report) onFinished(value)
    if (error?.kind === 'missing') setExpired(true)
  }, [value, error])
  if (isExpired) return <p role="alert">{t('auth.testExpired')}</p>
  if (error) return <FormError error={error} />
  const link = (
    <a class="btn small" href={test.url} target="_blank" rel="noopener noreferrer">
      {t('auth.openProvider')}
    </a>
  )
  return (
    <Banner state="info" word={t('auth.waiting')} act={link}>
      {t('auth.waitingHelp')}
    </Banner>
  )
}
