// Started by ../oidcprovider.py, with its options as one JSON argument. Prints a line for each token request.
import Provider from 'oidc-provider'

const { port, client, accounts, lifetime } = JSON.parse(process.argv[2])

const provider = new Provider(`http://127.0.0.1:${port}`, {
  clients: [{ ...client, grant_types: ['authorization_code', 'refresh_token'], backchannel_logout_session_required: true }],
  claims: { email: ['email', 'email_verified'], profile: ['name', 'preferred_username', 'groups'] },
  cookies: { keys: ['cookie-key-of-the-tests'] },
  features: { backchannelLogout: { enabled: true } },
  findAccount: (_, login) => ({
    accountId: login,
    claims: () => ({
      sub: login,
      preferred_username: login,
      email: `${login}@example.org`,
      email_verified: true,
      groups: [],
      ...accounts[login],
    }),
  }),
  // The provider's own dispatcher refuses loopback, where the nodes of the test wait for its sign-outs.
  fetch: (url, options) => fetch(url, { ...options, dispatcher: undefined, signal: AbortSignal.timeout(15000) }),
  issueRefreshToken: () => true,
  rotateRefreshToken: true,
  ttl: { AccessToken: lifetime },
})

// The built-in pages import a font from the internet.
provider.use(async (context, next) => {
  await next()
  if (typeof context.body === 'string') context.body = context.body.replace(/@import url\([^)]*\);/g, '')
})
for (const event of ['grant.success', 'grant.error']) {
  provider.on(event, (context) => console.log(`${event} ${context.oidc.params?.grant_type}`))
}
provider.on('backchannel.error', (_, error) => console.log(`backchannel.error ${error.message}`))
provider.listen(port, '127.0.0.1')
