// The ways to sign in that the server offers.
import { signal } from '@preact/signals'
import type { SignInOptions } from '../../generated/api'
import { request } from '../api/client'
import { array, boolean, object, string, type Decoded, type Reads } from '../api/decode'

const MAX_WAIT_MS = 1000

const decoder = object({
  providers: array(object({ provider: string, name: string })),
  showsForm: boolean,
  allowsPasswordReset: boolean,
  loginHint: string,
  passwordHint: string,
  error: string,
} satisfies Reads<SignInOptions>)

/** Offers the password form until the server responds. Nodes of older versions lack the route. */
export const signInOptions = signal<Decoded<typeof decoder>>({
  providers: [],
  showsForm: true,
  allowsPasswordReset: true,
  loginHint: '',
  passwordHint: '',
  error: '',
})

/** Resolves within a second, so that a slow node cannot block the page. A later response still applies. */
export function loadSignInOptions(): Promise<unknown> {
  const loaded = request('api/login/options', decoder, { anonymous: true }).then((response) => {
    if (response.ok) signInOptions.value = response.value
  })
  return Promise.race([loaded, new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS))])
}
