// Durations in the server's format (shared/base/duration.cpp): `1h30m`, `1.5h`, or a number of seconds.
const MILLIS: Record<string, number> = { y: 31_536e6, M: 2592e6, w: 6048e5, d: 864e5, h: 36e5, m: 60_000, s: 1000, ms: 1 }
const PART = /(\d+(?:\.\d*)?|\.\d+)(ms|[yMwdhms])/gy

export function secondsOf(text: string): number | undefined {
  const whole = /^[\d.]+$/.test(text) ? `${text}s` : text
  const parts = [...whole.matchAll(PART)]
  if (parts.length === 0 || parts.map(([part]) => part).join('') !== whole) return undefined
  return Math.round(parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (MILLIS[unit] ?? 0), 0)) / 1000
}

/** Formats a duration in a single Prometheus unit, so never in months. */
export function durationOf(seconds: number): string {
  const millis = Math.round(seconds * 1000)
  const [unit, length] = Object.entries(MILLIS).find(([name, one]) => name !== 'M' && millis > 0 && millis % one === 0) ?? ['s', 1000]
  return `${millis / length}${unit}`
}
