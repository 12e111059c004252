// What people type into the time picker and share in URLs: `now-6h`, `now-1d/d`, dates, epoch milliseconds.
import { civilAt, instantOf, offsetAt } from './zone'

export type Unit = 'ms' | 's' | 'm' | 'h' | 'd' | 'w' | 'M' | 'Q' | 'y'
export type TimeContext = { now: number; zone: string; /** First day of the week, 0 is Sunday */ weekStart?: number | undefined; /** Month, 0 is January */ fiscalStart?: number | undefined }

const fixed: Partial<Record<Unit, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 }
const term = /^\s*(?:([+-])\s*(\d{0,10})\s*(ms|fQ|fy|[smhdwMQy])|\/\s*1?(fQ|fy|[smhdwMQy]))/

const plain = (unit: string): Unit => (unit === 'fQ' ? 'Q' : unit === 'fy' ? 'y' : unit as Unit)

/** Moves by calendar units in the zone; the 31st becomes the last day of a shorter month. */
export function addTime(at: number, amount: number, unit: Unit, zone: string): number {
  const length = fixed[unit]
  if (length !== undefined) return at + amount * length
  const civil = civilAt(at, zone)
  if (unit === 'd' || unit === 'w') return instantOf({ ...civil, day: civil.day + amount * (unit === 'w' ? 7 : 1) }, zone)
  const months = civil.month - 1 + amount * (unit === 'y' ? 12 : unit === 'Q' ? 3 : 1)
  const year = civil.year + Math.floor(months / 12)
  const month = ((months % 12) + 12) % 12 + 1
  const lastDay = new Date(Date.UTC(year, month, 0)).getUTCDate()
  return instantOf({ ...civil, year, month, day: Math.min(civil.day, lastDay) }, zone)
}

export function startOf(at: number, unit: Unit, context: TimeContext): number {
  const { year, month, day, weekday } = civilAt(at, context.zone)
  switch (unit) {
    case 'd': return instantOf({ year, month, day }, context.zone)
    case 'w': return instantOf({ year, month, day: day - ((weekday - (context.weekStart ?? 1) + 7) % 7) }, context.zone)
    case 'M': return instantOf({ year, month }, context.zone)
    case 'Q': return instantOf({ year, month: Math.floor((month - 1) / 3) * 3 + 1 }, context.zone)
    case 'y': return instantOf({ year }, context.zone)
    default: return at - ((at + offsetAt(at, context.zone)) % (fixed[unit] ?? 1))
  }
}

function rounded(at: number, unit: string, context: TimeContext, end: boolean): number {
  const months = unit.startsWith('f') ? context.fiscalStart ?? 0 : 0
  const moved = (from: number, by: number) => (by ? addTime(from, by, 'M', context.zone) : from)
  const start = (within: number) => moved(startOf(moved(within, -months), plain(unit), context), months)
  return end ? start(addTime(start(at), 1, plain(unit), context.zone)) - 1 : start(at)
}

function applyMath(from: number | null, math: string, context: TimeContext, end: boolean): number | null {
  if (from === null) return null
  let at = from
  let rest = math
  while (rest.trim()) {
    const match = term.exec(rest)
    if (!match) return null
    if (match[4]) at = rounded(at, match[4], context, end)
    else at = addTime(at, (match[2] ? Number(match[2]) : 1) * (match[1] === '-' ? -1 : 1), plain(match[3] ?? 's'), context.zone)
    rest = rest.slice(match[0].length)
  }
  return Number.isFinite(at) ? at : null
}

const date = /^(\d{4})-(\d{1,2})(?:-(\d{1,2})(?:[T, ]+(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,](\d{1,3})\d*)?)?)?)?\s*(Z|[+-]\d{2}:?\d{2})?$/

/** Other spellings of a date as ISO's. One whose day and month could be swapped stays, and is refused. */
const asIso = (text: string): string =>
  text
    .replace(/^((?:19|20)\d\d)(\d\d)(\d\d)(?=T|$)/, '$1-$2-$3')
    .replace(/T(\d\d)(\d\d)(\d\d)/, 'T$1:$2:$3')
    .replace(/^(\d{4})\/(\d+)\//, '$1-$2-')
    .replace(/^([a-z]+) (\d+), /i, '$2 $1 ')
    .replace(/^(\d+)([./ -])(\w+)\2(\d{4})/, (whole, day: string, mark: string, month: string, year: string) => {
      if (!Number(month)) return `${year}-${new Date(`${month} 1 2000`).getMonth() + 1}-${day}`
      if (mark === '/' && +month > 12) return `${year}-${day}-${month}`
      return mark === '.' || (mark === '/' && (+day > 12 || +day === +month)) ? `${year}-${month}-${day}` : whole
    })

function absolute(text: string, context: TimeContext, end: boolean): number | null {
  const match = date.exec(asIso(text))
  if (!match) return null
  const [, year, month, day, hour, minute, second, ms, offset] = match
  const number = (part: string | undefined, otherwise: number) => (part === undefined ? otherwise : Number(part))
  const civil = { year: Number(year), month: Number(month), day: number(day, 1), hour: number(hour, 0), minute: number(minute, 0), second: number(second, 0), ms: Number((ms ?? '0').padEnd(3, '0')) }
  const isDay = new Date(Date.UTC(civil.year, civil.month - 1, civil.day)).getUTCMonth() === civil.month - 1
  if (!isDay || civil.hour * 60 + civil.minute > 1440 || civil.minute > 59 || civil.second > 59) return null
  const at = offset ? instantOf(civil, 'UTC') - offsetMs(offset) : instantOf(civil, context.zone)
  if (!end || hour !== undefined) return at
  return rounded(at, day === undefined ? 'M' : 'd', context, true)
}

function offsetMs(text: string): number {
  if (text === 'Z') return 0
  const sign = text.startsWith('-') ? -1 : 1
  return sign * (Number(text.slice(1, 3)) * 60 + Number(text.slice(-2))) * 60_000
}

/** Instant of a time text, or null if it is none. `end` rounds `/d` and bare dates up to the last millisecond. */
export function resolveTime(text: string, context: TimeContext, end = false): number | null {
  const trimmed = text.trim()
  if (trimmed.startsWith('now')) return applyMath(context.now, trimmed.slice(3), context, end)
  const bars = trimmed.indexOf('||')
  if (bars > 0) return applyMath(absolute(trimmed.slice(0, bars), context, false), trimmed.slice(bars + 2), context, end)
  return absolute(trimmed, context, end) ?? (/^-?\d{5,16}$/.test(trimmed) ? Number(trimmed) : null)
}

export const isRelative = (text: string) => text.trim().startsWith('now')
