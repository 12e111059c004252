// Separate from format.ts, because the application frame needs only this function.
import { locale } from './i18n'

/** The full timestamp, for the tooltips of abbreviated times. */
export const exactText = (then: number, zone: string): string =>
  new Intl.DateTimeFormat(locale.value, { timeZone: zone, dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' }).format(then)
