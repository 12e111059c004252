import 'virtual:tokens.css'
import '../ui/base.css'
import { render, type JSX } from 'preact'
import { basePath } from '../api/client'
import { startLanguage } from '../app/language'
import { startTheme } from '../app/theme'
import { t } from '../ui/i18n'
import { loadSignInOptions } from './options'
import { LoginPage } from './page'

/** All pages for people who are not signed in; only the first comes with this file. */
async function page(): Promise<JSX.Element> {
  const path = location.pathname.slice(basePath().length)
  if (path.startsWith('invite/')) {
    const { InvitationPage } = await import('./invitation')
    return <InvitationPage code={decodeURIComponent(path.slice('invite/'.length))} />
  }
  if (path === 'user/password/reset') {
    const { NewPasswordPage } = await import('./newpassword')
    return <NewPasswordPage code={new URLSearchParams(location.search).get('code') ?? ''} />
  }
  if (path === 'user/password/send-reset-email') {
    const { ForgottenPage } = await import('./forgotten')
    return <ForgottenPage />
  }
  if (path === 'user/console') {
    const { ConsolePage } = await import('./console')
    return <ConsolePage search={location.search} />
  }
  if (path === 'user/sign-in-test') {
    const { TestFinishedPage } = await import('./testfinished')
    return <TestFinishedPage />
  }
  await loadSignInOptions()
  return <LoginPage />
}

startTheme()
void startLanguage().then(page).then((shown) => {
  document.title = t('login.documentTitle')
  const root = document.getElementById('app')
  if (root) render(shown, root)
})
