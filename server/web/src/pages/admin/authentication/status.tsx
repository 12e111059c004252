import type { JSX } from 'preact'
import type { SignInMethod } from '../../../api/signin'
import { Banner } from '../../../ui/banner'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'

export const sourceText = (method: SignInMethod): string => (method.isStored ? t('auth.database') : t('auth.file'))

export function MethodStatus({ method }: { method: SignInMethod }): JSX.Element {
  if (!method.isEnabled) return <span class="soft">{t('admin.disabled')}</span>
  return method.problem ? <StateWord state="warning" word={t('auth.misconfigured')} /> : <StateWord state="ok" word={t('auth.enabled')} />
}

export function MethodProblem({ method }: { method: SignInMethod }): JSX.Element | null {
  if (!method.isEnabled || !method.problem) return null
  return (
    <Banner state="warning" word={t('auth.unusable', method.name)}>
      {method.problem}
    </Banner>
  )
}
