// What the palette can lead to: pages, actions, folders, dashboards, alert rules, contact points, data sources; recent ones first.
import type { Hit } from '../../api/search'
import { ADMIN_TABS, DASHBOARD_TABS } from '../../pages/admin/tabs'
import { ruleUrl } from '../../pages/alerting/urls'
import { withCurrentFolder } from '../../pages/browse/currentfolder'
import { t } from '../../ui/i18n'
import type { Shapes } from '../../ui/icon'
import { openHelp } from '../overlays'
import { navigate } from '../router'
import { addedSources, hidesSignOut, may, mayOpen, signOut } from '../session'
import { chooseDensity, chooseTheme, density, THEME_CHOICES, themeName } from '../theme'
import { sections } from '../topbar'
import type { Visit } from '../recent'
import type { AlertingHits } from './alerting'
import { matchText, type Match } from './fuzzy'
import { subpageLinks, type PageLink } from './pagelinks'
import bell from 'icon:bell'
import database from 'icon:database'
import sendIcon from 'icon:send'
import folderIcon from 'icon:folder'
import dashboardIcon from 'icon:layout-dashboard'
import arrow from 'icon:arrow-right'
import play from 'icon:play'
import star from 'icon:star'

export type Entry = { id: string; group: string; title: string; place?: string; keys?: string; icon: Shapes; match?: Match; run: () => void }

const SHOWN = 8
const TABS = [...DASHBOARD_TABS.slice(1), ...ADMIN_TABS]

const hitEntry = (group: string, hit: Hit): Entry => ({
  id: `${group}:${hit.uid}`, group, title: hit.title, place: hit.folderTitle ?? '', icon: hit.type === 'dash-folder' ? folderIcon : hit.isStarred ? star : dashboardIcon,
  run: () => navigate(hit.url),
})

function acts(): Entry[] {
  const group = t('palette.acts')
  const act = (id: string, title: string, run: () => void, keys?: string): Entry => ({ id: `act:${id}`, group, title, icon: play, run, ...(keys ? { keys } : {}) })
  return [
    ...(mayOpen('import') ? [act('new', t('newDashboard.title'), () => navigate(withCurrentFolder('dashboards/new'))), act('import', t('browse.import'), () => navigate(withCurrentFolder('dashboards/import')))] : []),
    ...(may('datasources:create') ? [act('source', t('datasources.add'), () => navigate('datasources/new'))] : []),
    ...(may('alert.rules:create') ? [act('rule', t('palette.newRule'), () => navigate('alerting/new'))] : []),
    ...(may('alert.instances:create') ? [act('silence', t('palette.newSilence'), () => navigate('alerting/silence/new'))] : []),
    ...TABS.flatMap(({ add }) => (add && may(add.needs) ? [act(add.path, t(add.name), () => navigate(add.path))] : [])),
    act('organisation', t('account.switchOrganisation'), () => navigate('profile/select-org')),
    ...THEME_CHOICES.map((choice) => act(`theme-${choice}`, t('palette.theme', themeName(choice)), () => chooseTheme(choice))),
    act('density', density.value === 'compact' ? t('palette.comfortable') : t('palette.compact'), () => chooseDensity(density.value === 'compact' ? 'comfortable' : 'compact')),
    act('help', t('help.open'), openHelp, '?'),
    ...(hidesSignOut() ? [] : [act('signout', t('account.signOut'), signOut)]),
  ]
}

const placeEntry = ({ path, title, area = '' }: PageLink): Entry => ({ id: `place:${path}:${title}`, group: t('palette.places'), title, place: area, icon: arrow, run: () => navigate(path) })
const places = (): Entry[] => [...sections().map(({ label, path }) => ({ title: label, path })), ...subpageLinks()].map(placeEntry)

/** Pages by their title, or by their area: "settings" lists all of its pages. */
function foundPlaces(query: string): Entry[] {
  const all = places()
  const titled = best(all, query, 5)
  const isOfArea = (entry: Entry): boolean => query.length > 3 && Boolean(entry.place?.toLocaleLowerCase().startsWith(query.toLocaleLowerCase()))
  return [...titled, ...all.filter((entry) => isOfArea(entry) && !titled.some(({ id }) => id === entry.id))]
}

function namedThings({ rules, contactPoints }: Pick<AlertingHits, 'rules' | 'contactPoints'>, query: string): Entry[][] {
  const entry = (group: string, icon: Shapes, key: string, title: string, path: string, place = ''): Entry => ({ id: `${group}:${key}`, group, title, place, icon, run: () => navigate(path) })
  const sources = may('datasources:write') ? addedSources.value : []
  return [
    rules.map(({ uid, title, folderTitle }) => entry(t('uses.rules'), bell, uid, title, ruleUrl(uid), folderTitle)),
    contactPoints.map((name) => entry(t('alerting.contactPoints'), sendIcon, name, name, 'alerting/contact-points')),
    sources.map(({ uid = '', name }) => entry(t('nav.datasources'), database, uid, name, `datasources/edit/${encodeURIComponent(uid)}`)),
  ].map((entries) => best(entries, query, 5))
}

/** What is shown for a typed text. `>` leaves acts only, `#` dashboards only. */
export function entriesFor(typed: string, hits: Hit[], visits: Visit[], alerting: Pick<AlertingHits, 'rules' | 'contactPoints'>): Entry[] {
  const text = typed.trimStart()
  const query = text.replace(/^[>#]\s*/, '')
  const dashboards = hits.filter((hit) => hit.type === 'dash-db')
  if (text.startsWith('>')) return best(acts(), query, 50)
  if (text.startsWith('#')) return best(dashboards.map((hit) => hitEntry(t('palette.dashboards'), hit)), query, 50)
  if (query === '') return [...remembered(dashboards, visits), ...places()]
  const groups = [
    best(dashboards.map((hit) => hitEntry(t('palette.dashboards'), hit)), query, SHOWN),
    best(hits.filter((hit) => hit.type === 'dash-folder').map((hit) => hitEntry(t('palette.folders'), hit)), query, 4),
    foundPlaces(query),
    ...namedThings(alerting, query),
    best(acts(), query, 4),
  ]
  // Groups whose best title has the typed text in one piece come before those that have only its letters.
  const isLoose = ([first]: Entry[]): number => Number((first?.match?.ranges.length ?? 1) > query.trim().split(/\s+/).length)
  return groups.toSorted((a, b) => isLoose(a) - isLoose(b)).flat()
}

/** Recently opened dashboards, then starred ones. */
function remembered(dashboards: Hit[], visits: Visit[]): Entry[] {
  const byUid = new Map(dashboards.map((hit) => [hit.uid, hit]))
  const seen = visits.map((visit) => byUid.get(visit.uid)).filter((hit): hit is Hit => hit !== undefined).slice(0, SHOWN)
  const starred = dashboards.filter((hit) => hit.isStarred && !seen.includes(hit)).slice(0, SHOWN)
  return [...seen.map((hit) => hitEntry(t('palette.recent'), hit)), ...starred.map((hit) => hitEntry(t('palette.starred'), hit))]
}

function best(entries: Entry[], query: string, limit: number): Entry[] {
  if (query === '') return entries.slice(0, limit)
  const found: (Entry & { match: Match })[] = []
  for (const entry of entries) {
    const match = matchText(entry.title, query)
    if (match) found.push({ ...entry, match })
  }
  return found.toSorted((a, b) => b.match.score - a.match.score).slice(0, limit)
}
