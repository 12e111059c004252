// Prepares a merge, so that one side's renamed or deleted variable does not break what the other side has added.
import { isDeepEqual, listAt, textAt, withValue, type JsonObject } from '../json'
import { entriesOf, variableListing, type DashboardDraft } from './dashboarddraft'
import { layoutsIn, type Steps } from './layout'
import type { ConflictResolver } from './merge'
import { sectionPathTitle } from './names'
import { usesVariable, withReferencesRenamed } from './references'

type Sides = Record<'old' | 'mine' | 'theirs', DashboardDraft>

/** The sections that can have variables, by their titles. The dashboard itself is `undefined`. */
const scopesOf = (draft: DashboardDraft): Map<string, Steps | undefined> =>
  new Map(
    layoutsIn(draft.layout).map(({ steps }) =>
      draft.isV2 && steps.length > 1 ? [`/${sectionPathTitle(draft, steps)}`, steps.slice(0, -1)] : ['', undefined],
    ),
  )
const variablesIn = (draft: DashboardDraft, scope: string): JsonObject[] =>
  scopesOf(draft).has(scope) ? entriesOf(draft, variableListing(draft, scopesOf(draft).get(scope))) : []
const indexIn = (list: JsonObject[], name: string): number => list.findIndex((one) => textAt(one, 'name') === name)

/** Without `to`, it removes the variable and keeps the references. */
function withVariable(draft: DashboardDraft, scope: string, from: string, to?: string): DashboardDraft {
  const [section, at] = [scopesOf(draft).get(scope), indexIn(variablesIn(draft, scope), from)]
  const { steps } = variableListing(draft, section)
  if (!to) return withValue(draft, steps, listAt(draft, steps).toSpliced(at, 1))
  return withValue(withReferencesRenamed(draft, section, from, to), [...steps, at, ...(draft.isV2 ? ['spec'] : []), 'name'], to)
}

/** Repeats the renames of `author` on the other two. Deleting a variable that the other side has begun to use is a conflict. */
export function followVariables(sides: Sides, author: 'mine' | 'theirs', decide: ConflictResolver): Sides {
  const follower = author === 'mine' ? 'theirs' : 'mine'
  let { old, [follower]: other } = sides
  for (const scope of scopesOf(sides.old).keys()) {
    const [before = [], after = [], others = []] = [sides.old, sides[author], other].map((draft) => variablesIn(draft, scope))
    const added = after.filter((one) => indexIn([...before, ...others], textAt(one, 'name')) < 0)
    for (const [at, variable] of before.entries()) {
      const name = textAt(variable, 'name')
      if (indexIn(after, name) >= 0 || indexIn(others, name) < 0 || !scopesOf(sides[author]).has(scope)) continue
      const renamed = added.find((one) => isDeepEqual({ ...one, name }, variable)) ?? added.find((one) => one === after[at])
      const isNewlyUsed = Object.keys(other.elements).some(
        (key) => usesVariable(other.elements[key], name) && !usesVariable(old.elements[key], name),
      )
      if (renamed) {
        added.splice(added.indexOf(renamed), 1)
        old = withVariable(old, scope, name, textAt(renamed, 'name'))
        other = withVariable(other, scope, name, textAt(renamed, 'name'))
      } else if (isNewlyUsed && decide({ path: [`$${name}`], mine: undefined, theirs: undefined, [follower]: `$${name}` })) {
        old = withVariable(old, scope, name) // so that the other side's counts as added
      }
    }
  }
  return { ...sides, old, [follower]: other }
}
