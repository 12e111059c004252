// Durations as Prometheus writes them: `1h30m`.
const UNITS: Record<string, number> = { y: 31_536_000, w: 604_800, d: 86_400, h: 3600, m: 60, s: 1, ms: 0.001 }

export function secondsOf(text: string): number | undefined {
  if (!/^(0|(\d+(ms|[ywdhms]))+)$/.test(text)) return undefined
  return [...text.matchAll(/(\d+)(ms|[ywdhms])/g)].reduce((sum, [, count, unit = '']) => sum + Number(count) * (UNITS[unit] ?? 0), 0)
}

export function durationOf(seconds: number): string {
  const [unit, length] = Object.entries(UNITS).find(([, one]) => seconds > 0 && seconds % one === 0) ?? ['s', 1]
  return `${seconds / length}${unit}`
}
