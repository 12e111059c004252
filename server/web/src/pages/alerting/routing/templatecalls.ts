import type { Config } from '../../../api/alertrouting'

const definedIn = (text: string): string[] => [...text.matchAll(/\{\{-?\s*define\s+["`]([^"`]+)/g)].map(([, one = '']) => one)
const namesIn = (config: Config): string[] => Object.entries(config.template_files).flatMap(([name, text]) => [name, ...definedIn(text)])

/** How to call a template group from a contact point: by the names that it defines or, if there are none, by its own name. */
export function templateCalls(name: string, text: string): string[] {
  const defined = definedIn(text)
  return (defined.length > 0 ? defined : [name]).map((one) => `{{ template ${JSON.stringify(one)} . }}`)
}

/** The names of the contact points and templates that call a template which only `before` has. */
export function strandedCallers(before: Config, after: Config): string[] {
  const kept = new Set(namesIn(after))
  const lost = new Set(namesIn(before).filter((name) => !kept.has(name)))
  const callers = [...after.alertmanager_config.receivers.map((one) => [one.name, one] as const), ...Object.entries(after.template_files)]
  const calls = (caller: unknown) => [...JSON.stringify(caller).matchAll(/(?:\{\{-?\s*template|\btmpl(?:\.Exec)?)\s+\\?["`]([^"`\\]+)/g)]
  return callers.filter(([, caller]) => calls(caller).some(([, name = '']) => lost.has(name))).map(([name]) => name)
}
