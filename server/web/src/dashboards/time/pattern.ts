// Writes a time by a pattern of `[date_formats]`. It is loaded only if one is set. C++ twin: shared/base/timeformat.cpp.
import { civilAt, offsetText, zoneName } from './zone'

const TOKEN = /\[([^\]]*)]|[MDQWw]o|YYYY|YY?|GGGG|gggg|([MDd])\2{0,3}|([WwHhkmsZ])\3?|S{1,3}|[EQAazXx]/g
const DAY_MS = 86_400_000

const dayOfYear = (date: Date): number => (date.getTime() - Date.UTC(date.getUTCFullYear(), 0, 0)) / DAY_MS
const ordinal = (number: number): string => number + ((Math.floor(number / 10) !== 1 && ['', 'st', 'nd', 'rd'][number % 10]) || 'th')

export function patternText(at: number, zone: string, pattern: string): string {
  const { year, month, day, weekday, hour, minute, second, ms } = civilAt(at, zone)
  const inDays = (days: number): Date => new Date(Date.UTC(year, month - 1, day + days))
  // The year of an ISO week is that of its Thursday. Other weeks end on Saturday, and have its year.
  const [thursday, saturday] = [inDays(4 - (weekday || 7)), inDays(6 - weekday)]
  const numbers: Record<string, number> = {
    Y: year,
    YY: year % 100,
    Q: Math.ceil(month / 3),
    M: month,
    D: day,
    d: weekday,
    E: weekday || 7,
    G: thursday.getUTCFullYear(),
    W: Math.ceil(dayOfYear(thursday) / 7),
    g: saturday.getUTCFullYear(),
    w: Math.ceil(dayOfYear(saturday) / 7),
    H: hour,
    h: hour % 12 || 12,
    k: hour || 24,
    m: minute,
    s: second,
    X: Math.floor(at / 1000),
    x: at,
  }
  const named = (options: Intl.DateTimeFormatOptions): string =>
    new Date(at).toLocaleString('en-US', { timeZone: zoneName(zone), ...options })
  return pattern.replace(TOKEN, (token, literal?: string) => {
    const [letter, length] = [token.charAt(0), token.length]
    if (literal !== undefined) return literal
    if (/^(MMM|dd)/.test(token))
      return named(letter === 'M' ? { month: 'long' } : { weekday: 'long' }).slice(0, length < 4 ? length : undefined)
    if (token.startsWith('DDD')) return String(dayOfYear(inDays(0))).padStart(length === 4 ? 3 : 1, '0')
    if (letter === 'S') return String(ms).padStart(3, '0').slice(0, length)
    if (letter === 'A') return hour < 12 ? 'AM' : 'PM'
    if (letter === 'a') return hour < 12 ? 'am' : 'pm'
    if (letter === 'Z')
      return offsetText(at, zone)
        .slice(3)
        .replace('−', '-')
        .replace(':', length > 1 ? '' : ':')
    if (letter === 'z') return named({ timeZoneName: 'short' }).replace(/.* /, '')
    const number = numbers[token] ?? numbers[letter]!
    return token.endsWith('o') ? ordinal(number) : String(number).padStart(length, '0')
  })
}
