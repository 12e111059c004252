// Where a dashboard names a variable: `$x`, `${x:format}` and `[[x]]` in any text, repeats, and rules that show a part.
// And where it names a panel: in queries for its results, and in the filters of annotations.
import { isObject, isSame, listAt, objectAt, objectsAt, valueAt, withValue, type Json, type JsonObject } from '../json'
import { annotationListing, contentOf, idOf, panelOf, withPanel, type Board } from './board'
import { childrenOf, isGrid, nameOf, withChildren, type Steps } from './layout'

const REFERENCE = /(\$\{?|\[\[)(\w+)/g

function withVariableRenamed<Value extends Json | undefined>(value: Value, from: string, to: string): Value {
  if (typeof value === 'string')
    return value.replace(REFERENCE, (whole, lead: string, name: string) => (name === from ? lead + to : whole)) as Value
  if (Array.isArray(value)) return value.map((entry) => withVariableRenamed(entry, from, to)) as Value
  if (!isObject(value)) return value
  const isBare = (member: string): boolean =>
    member === 'repeat' || member === 'variable' || (member === 'value' && value['mode'] === 'variable')
  return Object.fromEntries(
    Object.entries(value).map(([member, inner]) => [member, inner === from && isBare(member) ? to : withVariableRenamed(inner, from, to)]),
  ) as Value
}

export const usesVariable = (value: Json | undefined, name: string): boolean => !isSame(value, withVariableRenamed(value, name, ''))

/** The other panels that show the results of these. */
export function usersOfResults(board: Board, names: string[]): string[] {
  const ids = new Set<Json | undefined>(names.map((name) => idOf(board, name)))
  return Object.keys(board.elements).filter(
    (name) => objectsAt(contentOf(board, name), 'targets').some((target) => ids.has(target['panelId'])) && !names.includes(name),
  )
}

/** What names a panel by its id names the id `to` instead. */
export function withUsesRenumbered(board: Board, name: string, to: number): Board {
  const [from, { steps }] = [idOf(board, name), annotationListing(board)]
  let next = board
  for (const user of usersOfResults(board, [name])) {
    const panel = panelOf(board, user)
    const targets = objectsAt(panel, 'targets').map((target) => (target['panelId'] === from ? withValue(target, 'panelId', to) : target))
    next = withPanel(next, user, { ...panel, targets })
  }
  for (const at of listAt(board, steps).keys()) {
    const ids = [...steps, at, ...(board.isV2 ? ['spec'] : []), 'filter', 'ids']
    const found = listAt(board, ids).indexOf(from)
    if (found >= 0) next = withValue(next, [...ids, found], to)
  }
  return next
}

/** Renames the uses of a variable of the dashboard or of a section, but not inside a section that has its own of that name. */
export function withUsesRenamed(board: Board, section: Steps | undefined, from: string, to: string): Board {
  const elements = { ...board.elements }
  const inSection = ({ layout, ...own }: JsonObject): JsonObject => ({
    ...withVariableRenamed(own, from, to),
    layout: inLayout(objectAt(layout)),
  })
  const hasOwn = (inner: JsonObject): boolean =>
    objectsAt(inner, 'spec.variables').some((variable) => valueAt(variable, 'spec.name') === from)
  function inLayout(layout: JsonObject): JsonObject {
    if (!isGrid(layout))
      return withChildren(
        layout,
        childrenOf(layout).map((inner) => (hasOwn(inner) ? inner : { ...inner, spec: inSection(objectAt(inner, 'spec')) })),
      )
    for (const name of childrenOf(layout).map(nameOf)) elements[name] = withVariableRenamed(elements[name], from, to)
    return withVariableRenamed(layout, from, to)
  }
  if (section) return { ...withValue(board, section, inSection(objectAt(board, section))), elements }
  return { ...board, rest: withVariableRenamed(board.rest, from, to), layout: inLayout(board.layout), elements }
}
