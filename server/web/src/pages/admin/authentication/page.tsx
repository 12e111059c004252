import type { JSX } from 'preact'
import { t } from '../../../ui/i18n'
import { Area, type SubpageRoute } from '../../area'
import { ADMIN_TABS } from '../tabs'
import { MethodPage } from './method'
import { AuthenticationOverview } from './overview'

const ROUTES: SubpageRoute[] = [
  { pattern: 'admin/authentication', tab: 'admin/authentication', component: AuthenticationOverview },
  { pattern: 'admin/authentication/:provider', tab: 'admin/authentication', component: MethodPage },
]

/** A separate page, so that the other administration tabs do not load its forms. */
export default function AuthenticationPage(): JSX.Element {
  return <Area name="admin" title={t('nav.admin')} tabs={ADMIN_TABS} routes={ROUTES} />
}
