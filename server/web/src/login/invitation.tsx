import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { basePath, request } from '../api/client'
import { boolean, ignored, object, string, withDefault, type Decoded } from '../api/decode'
import { announce } from '../ui/announce'
import { Banner } from '../ui/banner'
import { Button } from '../ui/button'
import { errorSentence } from '../ui/errors'
import { TextField } from '../ui/field'
import { t } from '../ui/i18n'
import { NewPasswordField, newPasswordProblem } from '../ui/newpasswordfield'
import { Frame } from './frame'
import { useHealth } from './nodestate'
import { withSession } from './session'

const offerDecoder = object({ email: string, name: withDefault(string, ''), invitedBy: withDefault(string, ''), hasAccount: withDefault(boolean, false) })
type Offer = Decoded<typeof offerDecoder>

/** Where the link of an invitation leads: whoever fills it in is a user and signed in. */
export function InvitationPage({ code }: { code: string }): JSX.Element {
  const [offer, setOffer] = useState<Offer | undefined>(undefined)
  const [problem, setProblem] = useState<string | undefined>(undefined)
  const health = useHealth()
  useEffect(() => {
    const control = new AbortController()
    void request(`api/user/invite/${encodeURIComponent(code)}`, offerDecoder, { signal: control.signal, anonymous: true }).then((answer) => {
      if (answer.ok) setOffer(answer.value)
      else if (answer.error.kind !== 'aborted') setProblem(answer.error.kind === 'missing' ? t('invitation.gone') : errorSentence(answer.error))
    })
    return () => control.abort()
  }, [code])
  return (
    <Frame page="invitation" title={t('invitation.title')} health={health}>
      {problem && <Banner state="down" word={t('invitation.notOpen')}>{problem}</Banner>}
      {offer?.invitedBy && <p>{t('invitation.by', offer.invitedBy)}</p>}
      {offer && (offer.hasAccount ? <Joining code={code} offer={offer} /> : <Acceptance code={code} offer={offer} />)}
    </Frame>
  )
}

/** The invited address has an account already. It joins, and its owner signs in as usual. */
function Joining({ code, offer }: { code: string; offer: Offer }): JSX.Element {
  const [state, setState] = useState<'open' | 'busy' | 'done'>('open')
  const [error, setError] = useState<string | undefined>(undefined)
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault()
    if (state === 'busy') return
    setState('busy')
    const answer = await request('api/user/invite/complete', ignored, { method: 'POST', body: { inviteCode: code }, anonymous: true })
    const reason = answer.ok ? undefined : answer.error.kind === 'missing' ? t('invitation.gone') : errorSentence(answer.error)
    setState(answer.ok ? 'done' : 'open')
    setError(reason)
    announce(reason ?? t('invitation.joined'))
  }
  if (state === 'done')
    return (
      <>
        <Banner state="ok" word={t('invitation.accepted')}>{t('invitation.joined')}</Banner>
        <p><a href={`${basePath()}profile/select-org`}>{t('invitation.organisations')}</a></p>
      </>
    )
  return (
    <form method="post" onSubmit={(event) => void submit(event)}>
      <p>{t('invitation.hasAccount', offer.email)}</p>
      {error && <Banner state="down" word={t('invitation.notAccepted')}>{error}</Banner>}
      <Button type="submit" kind="primary" label={t('invitation.join')} busy={state === 'busy'} />
    </form>
  )
}

function Acceptance({ code, offer }: { code: string; offer: Offer }): JSX.Element {
  const [name, setName] = useState(offer.name)
  const [login, setLogin] = useState(offer.email)
  const [password, setPassword] = useState('')
  const [missing, setMissing] = useState(false)
  const [error, setError] = useState<string | undefined>(undefined)
  const [busy, setBusy] = useState(false)
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault()
    if (busy) return
    setMissing(true)
    if (!login.trim() || newPasswordProblem(password)) return
    setBusy(true)
    const body = { inviteCode: code, email: offer.email, name: name.trim(), username: login.trim(), password, confirmPassword: password }
    const answer = await withSession(await request('api/user/invite/complete', ignored, { method: 'POST', body, anonymous: true }))
    if (answer.ok) return location.assign(basePath())
    setBusy(false)
    const reason = answer.error.messageId === 'login.cookieRejected' ? t('invitation.cookieRejected') : errorSentence(answer.error)
    setError(answer.error.kind === 'missing' ? t('invitation.gone') : reason)
    announce(reason)
  }
  return (
    <form method="post" onSubmit={(event) => void submit(event)} noValidate>
      <p>{t('invitation.address', offer.email)}</p>
      {error && <Banner state="down" word={t('invitation.notAccepted')}>{error}</Banner>}
      <TextField label={t('invitation.name')} name="name" autocomplete="name" value={name} onValue={setName} />
      <TextField label={t('invitation.login')} name="user" autocomplete="username" autocapitalize="none" spellcheck={false} value={login} onValue={setLogin} error={missing && !login.trim() ? t('field.missing') : undefined} />
      <NewPasswordField label={t('login.password')} autofocus value={password} onValue={setPassword} error={missing ? newPasswordProblem(password) : undefined} />
      <Button type="submit" kind="primary" label={t('invitation.accept')} busy={busy} />
    </form>
  )
}
