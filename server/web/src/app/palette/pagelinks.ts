// The pages that the palette leads to.
import { ADMIN_PLACES, DASHBOARD_PLACES, PROFILE_PLACES, type AreaPlace } from '../../pages/admin/places'
import { msg, t } from '../../ui/i18n'
import { may, mayOpen, user } from '../session'

/** `area` is shown beside the title. */
export type Place = { path: string; title: string; area?: string }

const IMPORTS = ['alert.provisioning:write']
const ALERTING_PLACES: AreaPlace[] = [
  { path: 'alerting/list', name: msg('uses.rules') },
  { path: 'alerting/groups', name: msg('alerting.activeAlerts') },
  { path: 'alerting/notifications', name: msg('alerting.notifications') },
  { path: 'alerting/silences', name: msg('alerting.silences') },
  { path: 'alerting/contact-points', name: msg('alerting.contactPoints') },
  { path: 'alerting/routes', name: msg('palette.policies') },
  { path: 'alerting/routes', name: msg('palette.muteTimings') },
  { path: 'alerting/routes', name: msg('palette.inhibitions') },
  { path: 'alerting/templates', name: msg('alerting.templates') },
  { path: 'alerting/history', name: msg('palette.history') },
  { path: 'alerting/bin', name: msg('palette.deletedRules'), needs: ['alert.rules:write'] },
  { path: 'alerting/import', name: msg('alerting.import'), needs: IMPORTS },
  { path: 'alerting/trial', name: msg('alerting.trial'), needs: IMPORTS },
  { path: 'alerting/compatibility', name: msg('alerting.compatibility'), needs: ['orgs:delete'] },
]

const within = (area: string, places: AreaPlace[]): Place[] =>
  places.filter(({ needs }) => needs?.some((action) => may(action)) ?? true).map(({ path, name }) => ({ path, title: t(name), area }))

/** The pages below those of the top bar that this user may open. */
export const innerPlaces = (): Place[] => [
  ...within(t('nav.dashboards'), DASHBOARD_PLACES.slice(1)),
  ...(user.value && mayOpen('alerting') ? within(t('nav.alerting'), ALERTING_PLACES) : []),
  ...within(t('palette.settings'), [...PROFILE_PLACES, ...ADMIN_PLACES]),
]
