import { msg } from '../../ui/i18n'

/** The usual values of a panel's `timeCompare` and of the URL parameter `compareWith`. The server takes any duration. */
export const COMPARISON_PERIODS = {
  '1d': msg('time.compareDay'),
  '1w': msg('time.compareWeek'),
  '1M': msg('time.compareMonth'),
  __previousPeriod: msg('time.comparePrevious'),
}
