// Quick ranges, recently used ranges and ranges pasted from the clipboard.
import type { RangeText } from './range'

export const quickRanges: RangeText[] = [
  ...['5m', '15m', '30m', '1h', '3h', '6h', '12h', '24h', '2d', '7d', '30d', '90d', '6M', '1y', '2y', '5y'].map((span) => ({
    from: `now-${span}`,
    to: 'now',
  })),
  { from: 'now-1d/d', to: 'now-1d/d' },
  { from: 'now-2d/d', to: 'now-2d/d' },
  { from: 'now-7d/d', to: 'now-7d/d' },
  { from: 'now-1w/w', to: 'now-1w/w' },
  { from: 'now-1M/M', to: 'now-1M/M' },
  { from: 'now-1y/y', to: 'now-1y/y' },
  { from: 'now/d', to: 'now/d' },
  { from: 'now/d', to: 'now' },
  { from: 'now/w', to: 'now/w' },
  { from: 'now/w', to: 'now' },
  { from: 'now/M', to: 'now/M' },
  { from: 'now/M', to: 'now' },
  { from: 'now/y', to: 'now/y' },
  { from: 'now/y', to: 'now' },
]

/** Returns at most `keep` ranges, newest first and without duplicates. */
export function rememberRange(recent: RangeText[], range: RangeText, keep = 6): RangeText[] {
  return [range, ...recent.filter((one) => one.from !== range.from || one.to !== range.to)].slice(0, keep)
}

/** Parses a copied range: `{"from":…,"to":…}` or two times with a separator. */
export function parseClipboard(text: string): RangeText | null {
  try {
    const value: unknown = JSON.parse(text)
    if (value && typeof value === 'object' && 'from' in value && 'to' in value) return { from: String(value.from), to: String(value.to) }
  } catch {
    /* Not JSON, so try two times on one line. */
  }
  const parts = text.trim().split(/\s+(?:to|–|—|-)\s+|\s*\.\.\s*|\s+(?=now)/)
  return parts.length === 2 && parts[0] && parts[1] ? { from: parts[0], to: parts[1] } : null
}
