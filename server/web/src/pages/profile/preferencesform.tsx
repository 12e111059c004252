import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { changePreferences } from '../../api/account'
import { request } from '../../api/client'
import { ok } from '../../api/result'
import { search } from '../../api/search'
import { loadSession, preferencesDecoder, user, type Preferences } from '../../app/session'
import { Card } from '../../ui/card'
import { Check, SelectField } from '../../ui/field'
import { FormCard, useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { Picker, SearchPicker } from '../../ui/picker'
import { useData } from '../../ui/usedata'
import { optionText } from '../admin/cells'
import { contentFinder } from '../admin/finders'
import { OwnProfile } from './profileform'
import { LANGUAGES, nearestLanguage } from '../../app/language'
import { chooseSingleKeys, singleKeys } from '../../app/shortcuts'
import { chooseDensity, chooseTheme, density, themeChoice, themeName, THEME_CHOICES, type ThemeChoice } from '../../app/theme'
import '../datasources/datasources.css'

/** A language in its own words. */
function languageOption(tag: string): { value: string; text: string } {
  const name = new Intl.DisplayNames([tag], { type: 'language' }).of(tag) ?? tag
  return { value: tag, text: name.charAt(0).toLocaleUpperCase(tag) + name.slice(1) }
}

const WEEK_STARTS = [
  { value: '', text: t('preferences.weekDefault') }, { value: 'monday', text: t('preferences.monday') }, { value: 'saturday', text: t('preferences.saturday') }, { value: 'sunday', text: t('preferences.sunday') },
]

function zones(): string[] {
  try { return Intl.supportedValuesOf('timeZone') } catch { return [] }
}

/** What holds in this browser, and what holds wherever one signs in. */
export function PreferencesForm(): JSX.Element {
  return (
    <div class="record-columns">
      <div class="stack">{user.value && <OwnProfile />}<HereCard /></div>
      <PreferencesCard owner="user" title={t('preferences.everywhere')} />
    </div>
  )
}

function HereCard(): JSX.Element {
  return (
    <Card title={t('preferences.here')}>
      <div class="card-body form">
        <SelectField label={t('theme.menu')} value={themeChoice.value} onValue={(choice) => chooseTheme(choice as ThemeChoice)} options={THEME_CHOICES.map((choice) => ({ value: choice, text: themeName(choice) }))} />
        <SelectField label={t('preferences.density')} value={density.value} onValue={(choice) => chooseDensity(choice === 'compact' ? 'compact' : 'comfortable')} help={t('preferences.densityHelp')}
          options={[{ value: 'comfortable', text: t('preferences.comfortable') }, { value: 'compact', text: t('preferences.compact') }]} />
        <Check label={t('help.singleKeys')} checked={singleKeys.value} onChecked={chooseSingleKeys} />
      </div>
    </Card>
  )
}

/** `owner`: `user`, `org` or `teams/<id>`. */
type CardProps = { owner: string; title: string }

export function PreferencesCard(props: CardProps): JSX.Element {
  const stored = useData(props.owner, (signal) => request(`api/${props.owner}/preferences`, preferencesDecoder, { signal }))
  return <Loaded data={stored}>{(kept) => <StoredPreferences {...props} kept={kept} />}</Loaded>
}

function StoredPreferences({ owner, title, kept }: CardProps & { kept: Preferences }): JSX.Element {
  const [draft, bind, onValue] = useRecord(kept)
  const shared = owner === 'user' ? undefined : { load: () => request(`api/${owner}/preferences`, preferencesDecoder), onValue }
  const home = draft.homeDashboardUID
  const hits = useData(home, (signal) => (home ? search({ dashboardUIDs: [home] }, signal) : Promise.resolve(ok([]))))
  const unset = { value: '', text: t('datasources.default') }
  const zoneOptions = useMemo(() => [unset, { value: 'browser', text: t('preferences.zoneBrowser') }, { value: 'utc', text: 'UTC' }, ...zones().map((name) => ({ value: name, text: name }))], [])
  const themes = [unset, ...THEME_CHOICES.map((choice) => ({ value: choice, text: themeName(choice) }))]
  return (
    <FormCard title={title} value={draft} shared={shared} done={t('preferences.saved')} save={() => changePreferences(draft, owner)} onSaved={() => void loadSession()}>
      <SelectField {...bind('theme')} label={t('preferences.theme')} options={themes} help={t('preferences.themeHelp')} />
      <Picker label={t('preferences.zone')} options={zoneOptions} value={{ value: draft.timezone, text: optionText(zoneOptions, draft.timezone) }} onValue={({ value }) => bind('timezone').onValue(value)} />
      <SelectField {...bind('weekStart')} label={t('preferences.week')} options={WEEK_STARTS} />
      <SearchPicker label={t('preferences.home')} find={contentFinder('dash-db', unset)} value={home ? { value: home, text: hits.value?.[0]?.title ?? home } : unset}
        onValue={({ value }) => bind('homeDashboardUID').onValue(value)} />
      <SelectField {...bind('language')} value={draft.language && (nearestLanguage(draft.language) ?? 'en')} label={t('preferences.language')}
        options={[unset, ...LANGUAGES.map(languageOption)]} help={t('preferences.languageHelp')} />
    </FormCard>
  )
}
