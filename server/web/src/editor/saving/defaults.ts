// Saves the current time range and variable values as the dashboard's defaults.
import { readFilter } from '../../dashboards/bar/labelfilter'
import type { DashboardModel } from '../../dashboards/dashboardmodel'
import { toDraft, toDashboardJson, settingsOf, variableListing, withSettings } from '../document/dashboarddraft'
import { layoutsIn } from '../document/layout'
import { objectsAt, textAt, withValue, type JsonObject } from '../json'

function withChoice(variable: JsonObject, model: DashboardModel): JsonObject {
  const name = textAt(variable, 'name')
  const current = model.session.variables.peek().find((line) => line.name === name)?.current
  if (!current || !(name in model.url.peek().variables)) return variable
  if (variable['type'] === 'adhoc')
    return {
      ...variable,
      filters: current.value
        .flatMap((text) => readFilter(text) ?? [])
        .map(({ label, operation, value }) => ({ key: label, operator: operation, value })),
    }
  const one = { text: current.text[0] ?? '', value: current.value[0] ?? '' }
  return { ...variable, current: variable['multi'] ? { ...current } : one, ...(variable['type'] === 'textbox' ? { query: one.value } : {}) }
}

export function withViewAsDefault(json: JsonObject, model: DashboardModel): JsonObject {
  let draft = toDraft(json)
  const { range } = model.url.peek()
  if (range) draft = withSettings(draft, { ...settingsOf(draft), time: range })
  const sections = draft.isV2
    ? layoutsIn(draft.layout)
        .slice(1)
        .map(({ steps }) => steps.slice(0, -1))
    : []
  for (const section of [undefined, ...sections]) {
    const { steps, lens } = variableListing(draft, section)
    for (const [at, stored] of objectsAt(draft, steps).entries())
      draft = withValue(draft, [...steps, at], lens.write(withChoice(lens.read(stored), model), stored))
  }
  return toDashboardJson(draft, json)
}
