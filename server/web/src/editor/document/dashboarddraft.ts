// A common representation of classic and v2 dashboards: panels by name, the layout, and all other settings.
import { isObject, objectAt, objectsAt, textAt, valueAt, withValue, type JsonObject } from '../json'
import { allPanels, elementName, isRow, panelsOf, rowsOf } from './classicrows'
import { childrenOf, childSteps, gridsIn, nameOf, numberAt, type Steps } from './layout'
import { annotationLens, panelLens, plainLens, settingsLens, variableLens, type Lens } from './lenses'
import { applyPatch } from './merge'

export type DashboardDraft = { isV2: boolean; elements: JsonObject; layout: JsonObject; rest: JsonObject }

export const isV2 = (json: JsonObject): boolean => isObject(json['elements']) || valueAt(json, 'layout.kind') !== undefined

export function toDraft(json: JsonObject): DashboardDraft {
  if (isV2(json)) {
    const { elements, layout, ...rest } = json
    return { isV2: true, elements: objectAt(elements), layout: objectAt(layout), rest }
  }
  const elements = Object.fromEntries(
    allPanels(json)
      .filter((panel) => !isRow(panel))
      .map((panel) => [elementName(panel), panel]),
  )
  return { isV2: false, elements, layout: rowsOf(json), rest: withValue(json, 'panels', undefined) }
}

/** `before` is the dashboard that the draft was created from. It supplies the remaining properties of the rows. */
export function toDashboardJson(draft: DashboardDraft, before: JsonObject): JsonObject {
  const { rest, elements, layout } = draft
  if (draft.isV2) return { ...rest, elements, layout }
  const panels = panelsOf(layout, elements, before)
  return panels.length > 0 || before['panels'] ? { ...rest, panels } : rest
}

const lensOf = (draft: DashboardDraft, lens: Lens): Lens => (draft.isV2 ? lens : plainLens)

export const settingsOf = (draft: DashboardDraft): JsonObject => lensOf(draft, settingsLens).read(draft.rest)
export const withSettings = (draft: DashboardDraft, settings: JsonObject): DashboardDraft => ({
  ...draft,
  rest: lensOf(draft, settingsLens).write(settings, draft.rest),
})

/** A list in the draft, with the lens that presents its entries in the classic schema. */
export type Listing = { steps: Steps; lens: Lens }
export const variableListing = (draft: DashboardDraft, section: Steps = ['rest']): Listing => ({
  steps: draft.isV2 ? [...section, 'variables'] : ['rest', 'templating', 'list'],
  lens: lensOf(draft, variableLens),
})
export const annotationListing = (draft: DashboardDraft): Listing => ({
  steps: ['rest', 'annotations', ...(draft.isV2 ? [] : ['list'])],
  lens: lensOf(draft, annotationLens),
})
export const linkListing: Listing = { steps: ['rest', 'links'], lens: plainLens }
export const entriesOf = (draft: DashboardDraft, { steps, lens }: Listing): JsonObject[] => objectsAt(draft, steps).map(lens.read)

/** The paths to the `spec` of each section that encloses a position, outermost first. */
export const enclosingSections = (steps: Steps): Steps[] =>
  steps.flatMap((step, at) => ((step === 'rows' || step === 'tabs') && at + 2 < steps.length ? [steps.slice(0, at + 3)] : []))

/** The variables in scope at a position. A section's variable shadows an outer one of the same name. */
export function variablesAt(draft: DashboardDraft, steps: Steps): JsonObject[] {
  const all = [undefined, ...(draft.isV2 ? enclosingSections(steps) : [])].flatMap((section) =>
    entriesOf(draft, variableListing(draft, section)),
  )
  return [...new Map(all.map((variable) => [variable['name'], variable])).values()]
}

export type PanelPosition = { gridSteps: Steps; grid: JsonObject; itemSteps: Steps; item: JsonObject }

export function positionOf(draft: DashboardDraft, name: string): PanelPosition | undefined {
  for (const { layout: grid, steps } of gridsIn(draft.layout))
    for (const [at, item] of childrenOf(grid).entries())
      if (nameOf(item) === name) return { gridSteps: steps, grid, itemSteps: [...steps, ...childSteps(grid), at], item }
  return undefined
}

/** The id and title have the same path in every kind of element. */
export const metadataSteps = (draft: DashboardDraft, name: string): Steps => ['elements', name, ...(draft.isV2 ? ['spec'] : [])]
export const metadataOf = (draft: DashboardDraft, name: string): JsonObject => objectAt(draft, metadataSteps(draft, name))
export const idOf = (draft: DashboardDraft, name: string): number => numberAt(metadataOf(draft, name), 'id', 0)

export function nextId(draft: DashboardDraft): number {
  const ofPanels = Object.keys(draft.elements).flatMap((name) => [idOf(draft, name), Number(/^panel-(\d{1,15})$/.exec(name)?.[1] ?? 0)])
  return (
    [...ofPanels, ...childrenOf(draft.layout).map((row) => numberAt(row, 'spec.id', 0))].reduce((highest, id) => Math.max(highest, id), 0) +
    1
  )
}

export const contentOf = (draft: DashboardDraft, name: string): JsonObject =>
  lensOf(draft, panelLens).read(objectAt(draft.elements, [name]))

/** Returns the panel in the classic schema, including the repeat options that v2 stores in the layout. */
export function panelOf(draft: DashboardDraft, name: string): JsonObject {
  const { value, direction, maxPerRow } = objectAt(positionOf(draft, name)?.item, 'spec.repeat')
  return value ? { ...contentOf(draft, name), repeat: value, repeatDirection: direction, maxPerRow } : contentOf(draft, name)
}

function repeatOf(panel: JsonObject, item: JsonObject): JsonObject {
  const shape = item['kind'] === 'AutoGridLayoutItem' ? {} : { direction: panel['repeatDirection'], maxPerRow: panel['maxPerRow'] }
  return textAt(panel, 'repeat') ? { repeat: { mode: 'variable', value: panel['repeat'], ...shape } } : {}
}

export function withPanel(draft: DashboardDraft, name: string, panel: JsonObject): DashboardDraft {
  if (!draft.isV2) return withValue(draft, ['elements', name], panel)
  const [stored, place] = [valueAt(draft.elements, [name]), positionOf(draft, name)]
  const next = withValue(
    draft,
    ['elements', name],
    panelLens.write(withValue(panel, 'repeat', undefined), isObject(stored) ? stored : undefined),
  )
  if (!place) return next
  const { item, itemSteps } = place
  return withValue(
    next,
    [...itemSteps, 'spec'],
    applyPatch(objectAt(item, 'spec'), repeatOf(panelOf(draft, name), item), repeatOf(panel, item)),
  )
}
