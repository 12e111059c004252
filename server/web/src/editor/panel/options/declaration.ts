// A panel type declares each of Grafana's options once: in a section of its form, or as unsupported. The server's notices come from the
// same declarations, through resources/paneloptions.json, which declaration.test.ts writes.
import type { Setting } from '../../../queries/form/setting'
import type { PlainId } from '../../../ui/i18n'

export type Section = { title: PlainId; settings: Setting[] }
/** By path, the values that need no notice, separated by `|`. */
export type Unsupported = { unsupported: Record<string, string> }
export type Declaration = (Section | Unsupported)[]

/** Each list has paths, separated by spaces. In `path=a|b`, the values a and b say what is drawn here anyway. */
export function unsupported(prefix: string, ...lists: string[]): Unsupported {
  const entries = lists.flatMap((list) => list.split(' ')).map((entry) => entry.split('='))
  return { unsupported: Object.fromEntries(entries.map(([path, values = '']) => [prefix + path, values])) }
}

export const sectionsIn = (declaration: Declaration): Section[] => declaration.filter((part) => 'settings' in part)
export const unsupportedIn = (declaration: Declaration): Record<string, string> =>
  Object.fromEntries(declaration.flatMap((part) => ('unsupported' in part ? Object.entries(part.unsupported) : [])))

/** As the server and `@grafana/schema` write it. */
export const schemaPathOf = ({ path, kind }: Setting): string =>
  path.replace(/^(options|fieldConfig\.defaults)\./, '').replace('.0', '.*') + (kind === 'several' ? '.*' : '')

const joined = (...values: unknown[]): string => values.filter(Boolean).join('|')

/** What the server checks. No values for a choice stand for the calculations. */
export function checksOf(declaration: Declaration, calculations: Setting['options']): Unsupported & { choices: Record<string, string> } {
  const checks = { choices: {} as Record<string, string>, unsupported: unsupportedIn(declaration) }
  for (const setting of sectionsIn(declaration).flatMap((part) => part.settings)) {
    const { options = [], otherValues, unsupportedValues, shape } = setting
    const [path, working] = [schemaPathOf(setting), joined(...options.map(([value]) => value), otherValues)]
    const isOwn = /^options|\.custom\./.test(setting.path)
    if (isOwn && typeof options[0]?.[0] === 'string' && !shape && otherValues !== '*')
      checks.choices[path] = options === calculations ? '' : joined(working, unsupportedValues)
    if (unsupportedValues || otherValues === '<length>') checks.unsupported[path] = working
  }
  return { ...checks, unsupported: Object.fromEntries(Object.entries(checks.unsupported).toSorted(([a], [b]) => (a < b ? -1 : 1))) }
}
