import type { JSX } from 'preact'
import { withQuery } from '../../api/client'
import { url } from '../../app/router'
import { may } from '../../app/session'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { Menu } from '../../ui/menu'
import { tabOrganisation } from '../../api/organisation'

const EXPORTS = {
  rules: { path: 'api/ruler/grafana/api/v1/export/rules', permission: 'alert.rules:read' },
  contactPoints: { path: 'api/v1/provisioning/contact-points/export', permission: 'alert.provisioning.secrets:read' },
  policies: { path: 'api/v1/provisioning/policies/export', permission: 'alert.provisioning:read' },
  muteTimings: { path: 'api/v1/provisioning/mute-timings/export', permission: 'alert.provisioning:read' },
} as const

/** Downloads a provisioning file. Its secrets are redacted. */
export function ExportMenu({
  of,
  ruleUid,
  small = false,
}: {
  of: keyof typeof EXPORTS
  ruleUid?: string
  small?: boolean
}): JSX.Element | null {
  const { path, permission } = EXPORTS[of]
  const label = t('alerting.exportFile')
  const items = ['yaml', 'json'].map((format) => ({
    kind: 'link' as const,
    label: t('alerting.exportAs', format.toUpperCase()),
    href: url(withQuery(path, { ruleUid, format, download: true, orgId: tabOrganisation() })),
  }))
  return may(permission) ? (
    <Menu label={label} items={items} trigger={(button) => <Button {...button} small={small} label={label} />} />
  ) : null
}
