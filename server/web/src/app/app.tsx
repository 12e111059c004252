import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import { useLayoutEffect } from 'preact/hooks'
import { AskHost } from '../ui/ask'
import { t } from '../ui/i18n'
import { ToastHost } from '../ui/toast'
import { ConnectionBanner } from './connectionbanner'
import { useFrameShortcuts } from './frameshortcuts'
import { kiosk } from './kiosk'
import { OverlayHost } from './overlayhost'
import { Page } from './page'
import { arriving, view, type PageModule } from './router'
import { organisationId, user } from './session'
import { StatusLine } from './statusbar'
import { clearStatus, statusLate } from './statusline'
import { TopBar } from './topbar'

const PAGES_WITHOUT_ORGANISATION = ['profile', 'admin', 'cluster', 'visit', 'apidocs']
const outsidePage = signal<PageModule>()

/** The frame around every page. */
export function App(): JSX.Element {
  const shown = view.value
  const isOutside = shown && user.value && !organisationId.value && !PAGES_WITHOUT_ORGANISATION.includes(shown.route.page)
  if (isOutside) void import('../pages/outside').then((module) => (outsidePage.value = module))
  const Component = isOutside ? outsidePage.value?.default : shown?.component
  const bare = kiosk.value
  useFrameShortcuts()
  useLayoutEffect(() => clearStatus, [shown?.route])
  return (
    <>
      <a class="skip" href="#main" onClick={skip}>{t('app.skip')}</a>
      {bare === 'off' && <TopBar />}
      {arriving.value && <div class="arriving" aria-hidden="true" />}
      {Component && shown
        ? <Component key={shown.route.page} params={shown.params} />
        : <Page name={shown?.route.page ?? 'home'} state="loading" title="" />}
      <ConnectionBanner />
      {(bare !== 'full' || statusLate.value) && <StatusLine />}
      <ToastHost />
      <AskHost />
      <OverlayHost />
    </>
  )
}

/** Without an entry in the history and without a fragment in the address. */
function skip(event: MouseEvent): void {
  event.preventDefault()
  document.getElementById('main')?.focus()
}
