import { configuredDates, type DateFormatName } from '../dashboards/time/zone'

/** If the code cannot be fetched, the built-in formats stay. */
export async function adoptDateFormats(formats: Partial<Record<DateFormatName, string>>): Promise<void> {
  const module = await import('../dashboards/time/pattern').catch(() => undefined)
  configuredDates.text = (name, at, zone) => formats[name] && module?.patternText(at, zone, formats[name])
}
