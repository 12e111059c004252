import type { JSX } from 'preact'
import { withQuery } from '../../api/client'
import { url } from '../../app/router'
import { may } from '../../app/session'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { Menu, type MenuItem } from '../../ui/menu'
import { tabOrganisation } from '../../api/organisation'

const EXPORTS = {
  rules: { path: 'api/ruler/grafana/api/v1/export/rules', permission: 'alert.rules:read' },
  contactPoints: { path: 'api/v1/provisioning/contact-points/export', permission: 'alert.provisioning.secrets:read' },
  policies: { path: 'api/v1/provisioning/policies/export', permission: 'alert.provisioning:read' },
  muteTimings: { path: 'api/v1/provisioning/mute-timings/export', permission: 'alert.provisioning:read' },
} as const
const EVERYTHING = { ...EXPORTS.contactPoints, path: 'api/alerting/export' }

/** Downloads a provisioning file with the objects `of` one kind, or with all alerting. */
export function ExportMenu({
  of,
  ruleUid,
  small = false,
}: {
  of?: keyof typeof EXPORTS
  ruleUid?: string
  small?: boolean
}): JSX.Element | null {
  const label = t('alerting.exportFile')
  const link = (
    text: string,
    { path, permission }: { path: string; permission: string },
    query: Parameters<typeof withQuery>[1],
  ): MenuItem[] =>
    may(permission)
      ? [{ kind: 'link', label: text, href: url(withQuery(path, { ...query, download: true, orgId: tabOrganisation() })) }]
      : []
  const items = [
    ...['yaml', 'json'].flatMap((format) =>
      of ? link(t('alerting.exportAs', format.toUpperCase()), EXPORTS[of], { ruleUid, format }) : [],
    ),
    ...link(t('alerting.exportAll'), EVERYTHING, {}),
    ...link(t('alerting.exportAllWithSecrets'), EVERYTHING, { decrypt: true }),
  ]
  return items.length > 0 ? (
    <Menu label={label} items={items} trigger={(button) => <Button {...button} small={small} label={label} />} />
  ) : null
}
