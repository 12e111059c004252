// Theme and density. early.js has put the stored choice, or the configured default, on <html> before the first paint.
import { computed, effect, signal } from '@preact/signals'
import { announce } from '../ui/announce'
import { t } from '../ui/i18n'
import { keep, kept } from './kept'

export type Theme = 'light' | 'dark' | 'contrast'
export type ThemeChoice = Theme | 'system'
export type Density = 'comfortable' | 'compact'
export const THEME_CHOICES: readonly ThemeChoice[] = ['system', 'light', 'dark', 'contrast']

const isTheme = (text: string | null | undefined): text is Theme => text === 'light' || text === 'dark' || text === 'contrast'

const fromAddress = (): Theme | undefined => {
  const wanted = new URLSearchParams(location.search).get('theme')
  return isTheme(wanted) ? wanted : undefined
}
const fromStore = (): ThemeChoice => {
  const theme = kept('mdash.theme') ?? document.documentElement.dataset['theme']
  return isTheme(theme) ? theme : 'system'
}

/** What the reader chose; `?theme=` holds for this page only. */
export const themeChoice = signal<ThemeChoice>(fromAddress() ?? fromStore())
export const density = signal<Density>(kept('mdash.density') === 'compact' ? 'compact' : 'comfortable')

const darkSystem = signal(false)
const contrastSystem = signal(false)
/** Paper is white, and browsers leave grounds away. */
const onPaper = signal(false)
/** What is shown: charts draw with the colours of this theme. */
export const shownTheme = computed<Theme>(() => {
  if (onPaper.value) return 'light'
  if (themeChoice.value !== 'system') return themeChoice.value
  if (contrastSystem.value) return 'contrast'
  return darkSystem.value ? 'dark' : 'light'
})

const THEME_NAMES = { system: () => t('theme.system'), light: () => t('theme.light'), dark: () => t('theme.dark'), contrast: () => t('theme.contrast') }
export const themeName = (choice: ThemeChoice): string => THEME_NAMES[choice]()

export function chooseTheme(choice: ThemeChoice): void {
  themeChoice.value = choice
  keep('mdash.theme', choice)
  announce(t('theme.now', themeName(choice)))
}

/** A preference kept at the server, applied where this browser has no choice of its own. */
export function adoptTheme(preference: string): void {
  if (fromAddress() === undefined && kept('mdash.theme') === null && (isTheme(preference) || preference === 'system')) themeChoice.value = preference
}

export function chooseDensity(choice: Density): void {
  density.value = choice
  keep('mdash.density', choice === 'compact' ? choice : undefined)
}

function follow(query: string, target: typeof darkSystem): void {
  const list = matchMedia(query)
  target.value = list.matches
  list.addEventListener('change', (event) => { target.value = event.matches })
}

export function startTheme(): void {
  follow('(prefers-color-scheme: dark)', darkSystem)
  follow('(prefers-contrast: more)', contrastSystem)
  follow('print', onPaper)
  const root = document.documentElement
  effect(() => {
    const theme = onPaper.value ? 'light' : themeChoice.value
    if (theme === 'system') delete root.dataset['theme']
    else root.dataset['theme'] = theme
  })
  effect(() => {
    if (density.value === 'compact') root.dataset['density'] = 'compact'
    else delete root.dataset['density']
  })
}
