import type { Instants, RangeText } from '../time/range'

/** The time range that a picker shows and edits. */
export type TimeControl = {
  range: RangeText
  instants: Instants
  zone: string
  /** 0 is Sunday */
  weekStart: number
  /** Replaces the default quick ranges */
  quickRanges?: (RangeText & { display?: string })[] | undefined
  onRange(range: RangeText): void
  /** Present if the time zone can be changed; `chosen` is empty for the default zone */
  zoneChoice?: { chosen: string; onZone(zone: string): void }
  /** Present if graphs can be compared with an earlier period; `chosen` is empty for the panels' own settings */
  comparison?: { chosen: string; onPeriod(period: string): void } | undefined
}
