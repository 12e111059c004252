// The pages that the command palette links to.
import { ADMIN_TABS, DASHBOARD_TABS, PROFILE_TABS, type AreaTab } from '../../pages/admin/tabs'
import { msg, t } from '../../ui/i18n'
import { may, mayOpen, user } from '../session'

/** `area` is shown beside the title. */
export type PageLink = { path: string; title: string; area?: string }

const IMPORTS = ['alert.provisioning:write']
const ALERTING_PAGES: AreaTab[] = [
  { path: 'alerting/list', name: msg('uses.rules') },
  { path: 'alerting/groups', name: msg('alerting.activeAlerts') },
  { path: 'alerting/deliveries', name: msg('alerting.notifications') },
  { path: 'alerting/silences', name: msg('alerting.silences') },
  { path: 'alerting/contact-points', name: msg('alerting.contactPoints') },
  { path: 'alerting/routes', name: msg('palette.policies') },
  { path: 'alerting/routes', name: msg('palette.muteTimings') },
  { path: 'alerting/routes', name: msg('palette.inhibitions') },
  { path: 'alerting/templates', name: msg('alerting.templates') },
  { path: 'alerting/history', name: msg('palette.history') },
  { path: 'alerting/bin', name: msg('palette.deletedRules'), needs: ['alert.rules:write'] },
  { path: 'alerting/import', name: msg('alerting.import'), needs: IMPORTS },
  { path: 'alerting/trial', name: msg('alerting.shadow'), needs: IMPORTS },
]
const SINGLE_SIGN_ON: AreaTab = { path: 'admin/authentication', name: msg('auth.search'), needs: ['settings:write'] }

const within = (area: string, places: AreaTab[]): PageLink[] =>
  places.filter(({ needs }) => needs?.some((action) => may(action)) ?? true).map(({ path, name }) => ({ path, title: t(name), area }))

/** The subpages of the top bar's sections that this user may open. */
export const subpageLinks = (): PageLink[] => [
  ...within(t('nav.dashboards'), DASHBOARD_TABS.slice(1)),
  ...(user.value && mayOpen('alerting') ? within(t('nav.alerting'), ALERTING_PAGES) : []),
  ...within(t('palette.settings'), [...PROFILE_TABS, ...ADMIN_TABS, SINGLE_SIGN_ON]),
]
