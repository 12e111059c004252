import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Page } from '../../app/page'
import { place, url } from '../../app/router'
import { isVisitor, sessionKnown } from '../../app/session'
import { t } from '../../ui/i18n'
import { LinkTabs } from '../../ui/tabs'
import { NotPermitted } from '../notpermitted'
import { Notifications } from './notifications'
import { Rules } from './rules'
import { Silences } from './silences'
import './alerting.css'

type Tab = 'list' | 'notifications' | 'silences'
/** Part of a page that says when it can be used. */
export type PartProps = { onReady: () => void }

/** Addresses that messages have carried since long: a rule as `grafana/:uid/view`, a new silence as `silence/new?matcher=…`. */
export function tabOf(path: string): Tab {
  const [, first] = path.split('/')
  if (first === 'notifications') return 'notifications'
  return first === 'silences' || first === 'silence' ? 'silences' : 'list'
}

/** Rules and how they stand, what was told to whom, and what is silenced. */
export default function AlertingPage(): JSX.Element {
  const { path } = place.value
  const tab = tabOf(path)
  const [ready, setReady] = useState<Tab | undefined>(undefined)
  const names = { list: t('alerting.rules'), notifications: t('alerting.notifications'), silences: t('alerting.silences') }
  const onReady = (): void => setReady(tab)
  const body = (): ComponentChildren => {
    if (tab === 'notifications') return <Notifications onReady={onReady} />
    return tab === 'silences' ? (
      <Silences onReady={onReady} />
    ) : (
      <Rules onReady={onReady} shared={/^alerting\/grafana\/([^/]+)\/view$/.exec(path)?.[1]} />
    )
  }
  const isKnown = sessionKnown.value
  return (
    <Page
      name="alerting"
      state={isKnown && (isVisitor.value || ready === tab) ? 'ready' : 'loading'}
      title={tab === 'list' ? t('nav.alerting') : names[tab]}
    >
      <div class="page">
        <div class="page-head">
          <h1>{t('nav.alerting')}</h1>
        </div>
        <LinkTabs
          label={t('nav.alerting')}
          current={tab}
          tabs={[
            { id: 'list', label: names.list, href: url('alerting/list') },
            { id: 'notifications', label: names.notifications, href: url('alerting/notifications') },
            { id: 'silences', label: names.silences, href: url('alerting/silences') },
          ]}
        />
        {isVisitor.value ? <NotPermitted>{t('alerting.notPermitted')}</NotPermitted> : body()}
      </div>
    </Page>
  )
}
