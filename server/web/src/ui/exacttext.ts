// Apart from format.ts: the frame of every page needs this one alone.
import { locale } from './i18n'

/** The whole moment, for titles of short forms. */
export const exactText = (then: number, zone: string): string =>
  new Intl.DateTimeFormat(locale.value, { timeZone: zone, dateStyle: 'medium', timeStyle: 'medium', hourCycle: 'h23' }).format(then)
