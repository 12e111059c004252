// The ways to sign in that the server offers.
import { signal } from '@preact/signals'
import * as Api from '../../generated/decoders'
import { request } from '../api/client'

const MAX_WAIT_MS = 1000

/** Offers the password form until the server responds. */
export const signInOptions = signal<Api.SignInOptions>({
  providers: [],
  showsForm: true,
  allowsPasswordReset: true,
  loginHint: '',
  passwordHint: '',
  error: '',
})

/** Resolves within a second, so that a slow node cannot block the page. A later response still applies. */
export function loadSignInOptions(): Promise<unknown> {
  const loaded = request('api/login/options', Api.SignInOptions, { anonymous: true }).then((response) => {
    if (response.ok) signInOptions.value = response.value
  })
  return Promise.race([loaded, new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS))])
}
