import type { ComponentType, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { withQuery } from '../../api/client'
import { Page } from '../../app/page'
import { match, place, url, type Place } from '../../app/router'
import { isVisitor, may, sessionKnown } from '../../app/session'
import { msg, t, type PlainId } from '../../ui/i18n'
import { LinkTabs } from '../../ui/tabs'
import { NotPermitted } from '../notpermitted'
import { AlertPage } from './active/alertpage'
import { ActiveAlerts } from './active/list'
import { AsOf } from './asof'
import { EditRule, NewRule } from './editor/start'
import { History } from './history'
import { Freshness } from './loading'
import { Notifications } from './notifications'
import { ContactPoints } from './routing/contactpoints'
import { Policies } from './routing/policies'
import { Templates } from './routing/templates'
import { DeletedRules } from './rules/deleted'
import { RuleList } from './rules/list'
import { RulePage } from './rules/rulepage'
import { Silences } from './silences'
import { ImportPage } from './import/importpage'
import { ShadowMode } from './import/shadowmode'
import { DeliveryBadge, ShadowModeBanner, Undelivered } from './undelivered'
import type { SubpageProps } from './subpageprops'
import './alerting.css'

type Subpage = ComponentType<SubpageProps & { uid: string }>

const TABS: { id: string; name: PlainId; component: Subpage; needs?: string }[] = [
  { id: 'list', name: msg('alerting.rules'), component: RuleList },
  { id: 'groups', name: msg('alerting.activeAlerts'), component: ActiveAlerts },
  { id: 'history', name: msg('alerting.history'), component: History },
  { id: 'deliveries', name: msg('alerting.notifications'), component: Notifications },
  { id: 'silences', name: msg('alerting.silences'), component: Silences },
  { id: 'contact-points', name: msg('alerting.contactPoints'), component: ContactPoints },
  { id: 'routes', name: msg('alerting.policies'), component: Policies },
  { id: 'templates', name: msg('alerting.templates'), component: Templates },
  { id: 'import', name: msg('alerting.import'), component: ImportPage, needs: 'alert.provisioning:write' },
  { id: 'trial', name: msg('alerting.shadow'), component: ShadowMode, needs: 'alert.provisioning:write' },
]

type SubpageRoute = { pattern: string; tab: string; component: Subpage; needs?: string }
const ROUTES: SubpageRoute[] = [
  { pattern: 'grafana/:uid/view', tab: 'list', component: RulePage },
  { pattern: 'alert/:uid', tab: 'groups', component: AlertPage },
  { pattern: 'new/:kind?', tab: 'list', component: NewRule, needs: 'alert.rules:create' },
  { pattern: ':uid/edit', tab: 'list', component: EditRule, needs: 'alert.rules:write' },
  { pattern: 'bin', tab: 'list', component: DeletedRules, needs: 'alert.rules:write' },
  { pattern: 'as-of', tab: 'history', component: AsOf },
  { pattern: 'silence/*', tab: 'silences', component: Silences },
  { pattern: 'notifications/templates/*', tab: 'templates', component: Templates },
  { pattern: 'notifications/*', tab: 'contact-points', component: ContactPoints },
  ...TABS.map((tab) => ({ ...tab, pattern: tab.id, tab: tab.id })),
]

function resolveRoute({ path, query }: Place): Omit<SubpageRoute, 'pattern'> & { uid: string } {
  const uid = query.get('rule')
  if (uid && path === 'alerting/list') return { tab: 'list', component: RulePage, uid }
  if (path === 'alerting/notifications' && query.get('tab') === 'templates') return { tab: 'templates', component: Templates, uid: '' }
  for (const route of ROUTES) {
    const params = match(`alerting/${route.pattern}`, path)
    if (params) return { ...route, uid: params['uid'] ?? '' }
  }
  return { tab: 'list', component: RuleList, uid: '' }
}

/** Rules, their alerts and history, routing, and the notifications that were sent. */
export default function AlertingPage(): JSX.Element {
  // Keep showing this page while the next page's code is loading.
  const here = useRef(place.value)
  if (place.value.path.startsWith('alerting')) here.current = place.value
  const { tab, component: Current, needs, uid } = resolveRoute(here.current)
  const [ready, setReady] = useState<{ component: Subpage; uid: string }>()
  useLayoutEffect(() => {
    scrollTo(0, 0)
    document.querySelector('.alert-page > .tabs [aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'center' })
    if (ready && document.activeElement === document.body) document.getElementById('main')?.focus({ preventScroll: true })
  }, [Current, uid])
  const isKnown = sessionKnown.value
  const isDenied = isKnown && (isVisitor.value || !may(needs ?? 'alert.rules:read'))
  const alertmanager = here.current.query.get('alertmanager') ?? undefined
  const tabs = TABS.filter((one) => !one.needs || may(one.needs)).map(({ id, name }) => ({
    id,
    label: t(name),
    href: url(withQuery(`alerting/${id}`, id === 'groups' || id === 'silences' ? { alertmanager } : {})),
    badge: id === 'deliveries' && <DeliveryBadge />,
  }))
  return (
    <Page
      name="alerting"
      state={isDenied || (ready?.component === Current && ready.uid === uid) ? 'ready' : 'loading'}
      title={tabs.find((one) => one.id === tab && tab !== 'list')?.label ?? t('nav.alerting')}
    >
      <div class="page alert-page">
        <div class="page-head">
          <h1>{t('nav.alerting')}</h1>
        </div>
        <LinkTabs label={t('nav.alerting')} current={tab} tabs={tabs} />
        {isDenied && <NotPermitted>{isVisitor.value ? t('alerting.notPermitted') : t('error.forbiddenDo')}</NotPermitted>}
        {isKnown && !isDenied && (
          <Freshness>
            {Current !== ShadowMode && <ShadowModeBanner />}
            <Undelivered
              shown={Current === RuleList || Current === ActiveAlerts || Current === Notifications || Current === ContactPoints}
            />
            <Current key={uid} uid={uid} onReady={() => setReady({ component: Current, uid })} />
          </Freshness>
        )}
      </div>
    </Page>
  )
}
