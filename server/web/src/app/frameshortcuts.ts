import { t } from '../ui/i18n'
import { isVisit } from './kiosk'
import { openActs, openHelp, openPalette } from './overlays'
import { navigate } from './router'
import { isVisitor, mayOpen } from './session'
import { useShortcuts } from './shortcuts'
import { chooseTheme, shownTheme } from './theme'

/** Keys that work on every page. */
export function useFrameShortcuts(): void {
  useShortcuts(t('help.everywhere'), isVisit.value ? [] : [
    { keys: 'Ctrl+k', label: t('palette.open'), run: openPalette },
    { keys: 'f', label: t('palette.open'), run: openPalette },
    { keys: '>', label: t('help.acts'), run: openActs },
    { keys: '?', label: t('help.open'), run: openHelp },
    { keys: 'g h', label: t('help.goHome'), run: () => navigate('') },
    { keys: 'g d', label: t('help.goDashboards'), run: () => navigate('dashboards') },
    ...(mayOpen('explore') ? [{ keys: 'g e', label: t('help.goExplore'), run: () => navigate('explore') }] : []),
    ...(mayOpen('alerting') ? [{ keys: 'g a', label: t('help.goAlerting'), run: () => navigate('alerting/list') }] : []),
    ...(isVisitor.value ? [] : [{ keys: 'g p', label: t('help.goProfile'), run: () => navigate('profile') }]),
    { keys: 'c t', label: t('help.theme'), run: () => chooseTheme(shownTheme.value === 'light' ? 'dark' : 'light') },
  ])
}
