import type { JSX } from 'preact'
import { basePath, withQuery } from '../api/client'
import { t } from '../ui/i18n'
import { signInOptions } from './options'
import { returnPath } from './redirect'

export function ProviderButtons(): JSX.Element | null {
  const { providers, showsForm } = signInOptions.value
  if (providers.length === 0) return showsForm ? null : <p>{t('login.noMethod')}</p>
  return (
    <div class="login-providers">
      {showsForm && <p class="login-or">{t('login.or')}</p>}
      {providers.map(({ provider, name }) => (
        <a
          key={provider}
          class={showsForm ? 'btn' : 'btn primary'}
          href={basePath() + withQuery(`login/${encodeURIComponent(provider)}`, { redirectTo: returnPath() })}
        >
          <span class="clip">{t('login.with', name)}</span>
        </a>
      ))}
    </div>
  )
}
