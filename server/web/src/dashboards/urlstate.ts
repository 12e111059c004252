// What the address of a dashboard says, and the address of a state. Unknown parameters stay as they are.
import type { RangeText } from './time/range'

export type DashboardUrl = {
  /** Absent: as saved in the dashboard */
  range: RangeText | null
  timezone: string | null
  /** The earlier period that graphs also show. Empty or absent: as saved in each panel */
  compareWith?: string | undefined
  /** The ends of a locked range that followed the clock. The server rounds them as it did then. */
  rounded?: string | undefined
  refresh: string | null
  variables: Record<string, string[]>
  /** Panel shown alone: see findCell() */
  viewPanel: string | null
}

const UNIT_MS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000, M: 2_592_000_000, y: 31_536_000_000 }

/** The range of length `time.window` around `time`. Text that cannot be read is passed on, so that the server reports it. */
function readWindow(params: URLSearchParams): RangeText | null {
  const [time, length] = [params.get('time'), params.get('time.window')]
  if (!time || !length) return null
  const [, count, unit = 'ms'] = /^(\d+(?:\.\d+)?)(ms|[smhdwMy])?$/.exec(length) ?? []
  const half = Math.ceil(Number(count) * UNIT_MS[unit as keyof typeof UNIT_MS] / 2)
  const middle = /^\d+$/.test(time) ? Number(time) : Date.parse(time)
  return Number.isNaN(middle + half) ? { from: `time=${time}&time.window=${length}`, to: 'now' } : { from: String(middle - half), to: String(middle + half) }
}

export function readUrl(params: URLSearchParams): DashboardUrl {
  const [from, to] = [params.get('from'), params.get('to')]
  const variables: Record<string, string[]> = {}
  for (const key of new Set(params.keys())) if (key.startsWith('var-')) variables[key.slice(4)] = params.getAll(key)
  return {
    range: readWindow(params) ?? (from || to ? { from: from || 'now-6h', to: to || 'now' } : null),
    timezone: params.get('timezone') || params.get('tz'),
    compareWith: params.get('compareWith') || undefined,
    rounded: params.get('rounded') || undefined,
    refresh: params.get('refresh'),
    variables,
    viewPanel: (params.get('viewPanel') ?? params.get('panelId'))?.replace(/^panel-(?!.*\$)/, '') || null,
  }
}

/** The chosen tabs: `dtab=<slug>`, and within rows and tabs `<their slugs>-dtab=<slug>`. */
export const readTabs = (params: URLSearchParams): Record<string, string> => Object.fromEntries([...params].filter(([key]) => key.endsWith('dtab')))

export type UrlChange = Partial<DashboardUrl> & { tab?: { parameter: string; slug: string }; /** Empty text: the plain kiosk; null: none */ kiosk?: string | null }

function set(params: URLSearchParams, key: string, value: string | null) {
  if (value === null) params.delete(key)
  else params.set(key, value)
}

/** `search` with the given parts changed; what is not named stays. Begins with `?`, or is empty. */
export function writeUrl(search: string, change: UrlChange): string {
  const params = new URLSearchParams(search)
  if (change.range !== undefined) {
    for (const key of ['time', 'time.window', 'rounded']) params.delete(key)
    set(params, 'from', change.range?.from ?? null)
    set(params, 'to', change.range?.to ?? null)
  }
  if (change.timezone !== undefined) set(params, 'timezone', change.timezone)
  if (change.compareWith !== undefined) set(params, 'compareWith', change.compareWith || null)
  if (change.refresh !== undefined) set(params, 'refresh', change.refresh)
  if (change.viewPanel !== undefined) {
    set(params, 'viewPanel', change.viewPanel)
    params.delete('panelId')
  }
  if (change.tab) params.set(change.tab.parameter, change.tab.slug)
  if (change.kiosk !== undefined) set(params, 'kiosk', change.kiosk)
  for (const [name, values] of Object.entries(change.variables ?? {})) {
    params.delete(`var-${name}`)
    for (const value of values.length ? values : ['']) params.append(`var-${name}`, value)
  }
  const text = params.toString().replace(/(^|&)kiosk=(?=&|$)/, '$1kiosk')
  return text ? `?${text}` : ''
}

/** Refresh period in ms; 0 is off, null is not understood. */
export function refreshMs(text: string | null): number | null {
  if (!text || text === 'off') return 0
  const match = /^(\d+)(ms|s|m|h|d)$/.exec(text.trim())
  if (!match) return null
  const factor = UNIT_MS[match[2] as keyof typeof UNIT_MS]
  return Math.max(1000, Number(match[1]) * factor)
}
