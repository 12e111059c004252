import type { JSX } from 'preact'
import { place } from '../../app/router'
import { Banner } from '../../ui/banner'
import { t } from '../../ui/i18n'
import { linkedMatchers } from './matchers'

export function UnreadableLink(): JSX.Element | null {
  const { unreadable } = linkedMatchers(place.value.query)
  return unreadable === undefined ? null : (
    <Banner state="down" word={t('alerting.error')}>
      {t('alerting.unreadableMatcher', unreadable)}
    </Banner>
  )
}
