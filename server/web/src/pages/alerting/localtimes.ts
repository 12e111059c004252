import { timeZone } from '../../app/session'
import { exactText } from '../../ui/format'

/** The server's explanations give times in UTC. This writes them as the rest of the page does. */
export const withLocalTimes = (sentence: string): string =>
  sentence.replace(/(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) UTC/g, (text, date: string, time: string) => {
    const at = Date.parse(`${date}T${time}Z`)
    return at ? exactText(at, timeZone.value) : text
  })
