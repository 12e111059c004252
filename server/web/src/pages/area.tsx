import type { ComponentType, JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { Page } from '../app/page'
import { arriving, match, place } from '../app/router'
import { sessionKnown } from '../app/session'
import { t } from '../ui/i18n'
import { pendingLoads } from '../ui/loaded'
import { Blank } from '../ui/states'
import { LinkTabs } from '../ui/tabs'
import { tabsOf, type AreaTab } from './admin/tabs'
import { NotPermitted } from './notpermitted'
import compassIcon from 'icon:compass'

export type SubpageParams = { params: Record<string, string>; /** The URL is the one for adding an item. */ adding: boolean }
/** The first matching route is shown, under the tab whose path is `tab`. */
export type SubpageRoute = { pattern: string; tab: string; component: ComponentType<SubpageParams>; adding?: boolean }

type Props = { name: string; title: string; tabs: AreaTab[]; routes: SubpageRoute[] }

/** A page with one heading and several tabs, each with a list and its detail pages. */
export function Area({ name, title, tabs: areaTabs, routes }: Props): JSX.Element {
  // Keep showing this page while the next page's code is loading.
  const here = useRef(place.value.path)
  if (!arriving.value) here.current = place.value.path
  const path = here.current
  const route = routes.find((one) => match(one.pattern, path))
  const tabs = tabsOf(areaTabs)
  const tab = tabs.find((one) => one.id === route?.tab)
  useLayoutEffect(() => {
    scrollTo(0, 0)
    if (document.activeElement === document.body) document.getElementById('main')?.focus({ preventScroll: true })
  }, [path, tab?.id])
  return (
    <Page name={name} state={sessionKnown.value && pendingLoads.value === 0 ? 'ready' : 'loading'} title={tab?.label ?? title}>
      <div class="page">
        <div class="page-head">
          <h1>{title}</h1>
        </div>
        <LinkTabs label={title} current={tab?.id ?? ''} tabs={tabs} />
        {!route && (
          <Blank state="unknown" icon={compassIcon} title={t('notFound.title')}>
            {t('notFound.sentence', `/${path}`)}
          </Blank>
        )}
        {route && sessionKnown.value && !tab && <NotPermitted>{t('error.forbiddenDo')}</NotPermitted>}
        {route && tab && <route.component key={path} params={match(route.pattern, path) ?? {}} adding={route.adding ?? false} />}
      </div>
    </Page>
  )
}
