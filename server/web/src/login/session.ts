import { send } from '../api/client'
import { fail, type Result } from '../api/result'

/** A successful sign-in counts only if the browser has kept its cookie, which a browser setting or a proxy can prevent. */
export async function withSession<T>(signIn: Result<T>): Promise<Result<T>> {
  if (!signIn.ok) return signIn
  const probe = await send('api/login/ping', { anonymous: true, patient: false })
  return !probe.ok && probe.error.kind === 'signedOut' ? fail({ ...probe.error, messageId: 'login.cookieRejected' }) : signIn
}
