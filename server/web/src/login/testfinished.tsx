import type { JSX } from 'preact'
import { t } from '../ui/i18n'
import { Frame } from './frame'
import { useHealth } from './nodestate'

/** The end of an OAuth test sign-in. Only the administrator who started the test sees its result. */
export function TestFinishedPage(): JSX.Element {
  return (
    <Frame page="sign-in-test" title={t('login.testFinished')} health={useHealth()}>
      <p>{t('login.testReturn')}</p>
    </Frame>
  )
}
