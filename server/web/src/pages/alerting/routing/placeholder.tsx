// The default contact point of a new organisation has a placeholder e-mail address.
import type { JSX } from 'preact'
import type { Integration, Routing } from '../../../api/alertrouting'
import { url } from '../../../app/router'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'

export const hasPlaceholder = ({ type, settings }: Integration): boolean =>
  type === 'email' && /^\s*<?example@email\.com>?\s*$/.test(String(settings['addresses']))

/** Whether the named contact point contains only the placeholder address. */
export function isPlaceholder(name: string | undefined, routing: Routing | undefined): boolean {
  const integrations = routing?.receivers.find((one) => one.name === name)?.grafana_managed_receiver_configs ?? []
  return integrations.length > 0 && integrations.every(hasPlaceholder)
}

export function ReceiverName({ name = '', routing }: { name: string | undefined; routing: Routing | undefined }): JSX.Element {
  const [badge, reason] = isPlaceholder(name, routing)
    ? [t('alerting.placeholder'), t('alerting.placeholderAbout')]
    : [t('alerting.reachesNobody'), routing?.receivers.find((one) => one.name === name)?.warnings?.[0]]
  return (
    <span>
      {name}{' '}
      {reason && (
        <a class="badge warning" href={url('alerting/contact-points')} title={reason}>
          {badge}
        </a>
      )}
    </span>
  )
}

export const PlaceholderWarning = (): JSX.Element => (
  <p class="caption alert-warning">
    <StateWord state="warning" word={t('alerting.placeholderAbout')} />
  </p>
)
