import type { ProblemList } from '../api/problems'
import type { State } from './glyph'

/** How the server's level of a problem is drawn. */
export const LEVEL_STATES: Record<ProblemList['level'], State> = {
  critical: 'down',
  warning: 'warning',
  unknown: 'unknown',
  advice: 'info',
  handled: 'info',
  good: 'ok',
}
