import { searchWithoutToken } from '../../api/client'
import { tabOrganisation } from '../../api/organisation'
import { shownTheme } from '../../app/theme'
import { absoluteText, resolveRange, type RangeText } from '../time/range'
import type { DashboardModel } from '../dashboardmodel'
import { panelReference } from '../panelmenu/panelactions'
import { writeUrl } from '../urlstate'

export type LinkOptions = {
  /** The range as it is at this moment, so that others see the same */
  locked: boolean
  theme?: string | null
  viewPanel?: string | null
}

const movingEnds = (range: RangeText) => (['to', 'from'] as const).filter((end) => /^now[^/]*$/.test(range[end]))

/** Address of what is on the screen: organisation, range, zone and every variable's value. */
export function lockedLink(model: DashboardModel, options: LinkOptions): string {
  const variables = Object.fromEntries(model.session.variables.peek().filter((one) => one.type !== 'constant' && one.state === 'ready').map((one) => [one.name, one.current.value]))
  const search = writeUrl(searchWithoutToken(), {
    range: options.locked ? absoluteText(model.instants.peek()) : model.range.peek(), timezone: model.url.peek().timezone, variables, viewPanel: options.viewPanel ? panelReference(model, options.viewPanel) : null,
    ...(options.locked ? { refresh: null } : {}),
  })
  const params = new URLSearchParams(search)
  const rounded = model.url.peek().rounded ?? (options.locked ? movingEnds(model.range.peek()).join('-') : '')
  if (rounded) params.set('rounded', rounded)
  if (tabOrganisation()) params.set('orgId', String(tabOrganisation()))
  if (options.theme) params.set('theme', options.theme)
  else params.delete('theme')
  return `${location.origin}${location.pathname.replace(/playlists\/play\/.*/, `d/${model.uid}`)}?${params.toString()}`
}

/** The server's time at the last refresh. With it, a relative range gives what is on the screen, also in panels with their own range. */
export function shownMoment(model: DashboardModel): number {
  const [text, shown] = [model.range.peek(), model.instants.peek()]
  const now = Date.now() - (model.session.baseRequest().variablesAge ?? 0)
  const resolved = resolveRange(text, { now, zone: model.zone.peek() })
  const [moving] = movingEnds(text)
  return moving && resolved ? now + shown[moving] - resolved[moving] : now
}

/** Path of the dashboard, or of one panel, as the server renders it: in the zone and theme that are on the screen. */
export function renderPath(model: DashboardModel, { locked, encoding, panel }: { locked: boolean; encoding: 'png' | 'pdf'; panel?: string }): string {
  const query = new URL(lockedLink(model, { locked: false, theme: shownTheme.peek() })).searchParams
  if (locked) query.set('now', String(shownMoment(model)))
  const size = panel ? { panelId: panel, width: '1000', height: '500' } : encoding === 'png' ? { width: '1440', height: '-1' } : {}
  for (const [name, value] of Object.entries({ tz: model.zone.peek(), encoding, ...size })) query.set(name, value)
  return `render/${panel ? 'd-solo' : 'd'}/${encodeURIComponent(model.uid)}/_?${query}`
}
