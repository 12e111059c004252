// What the person has chosen in the bars, as the dashboard's own choice.
import { readFilter } from '../../dashboards/bar/labelfilter'
import type { DashboardModel } from '../../dashboards/model'
import { boardOf, jsonOf, settingsOf, variableListing, withSettings } from '../document/board'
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
  let board = boardOf(json)
  const { range } = model.url.peek()
  if (range) board = withSettings(board, { ...settingsOf(board), time: range })
  const sections = board.isV2
    ? layoutsIn(board.layout)
        .slice(1)
        .map(({ steps }) => steps.slice(0, -1))
    : []
  for (const section of [undefined, ...sections]) {
    const { steps, lens } = variableListing(board, section)
    for (const [at, stored] of objectsAt(board, steps).entries())
      board = withValue(board, [...steps, at], lens.write(withChoice(lens.read(stored), model), stored))
  }
  return jsonOf(board, json)
}
