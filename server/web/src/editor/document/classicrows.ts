// Converts between the `panels` array of a classic dashboard and a rows layout. Panels outside any row get a section without a header.
import { isDeepEqual, objectAt, objectsAt, textAt, valueAt, withValue, type JsonObject } from '../json'
import { bottomOf, COLUMNS, readingOrder, type Box } from './boxes'
import { childrenOf, gridItem, nameOf, newItem, newLayout, newSection, numberAt, savedBox } from './layout'

type Group = { row?: JsonObject; panels: JsonObject[] }

export const isRow = (panel: JsonObject): boolean => panel['type'] === 'row'
export const elementName = (panel: JsonObject): string => `panel-${textAt(panel, 'id')}`
export const allPanels = (json: JsonObject): JsonObject[] =>
  objectsAt(json, 'panels').flatMap((panel) => (isRow(panel) ? [panel, ...objectsAt(panel, 'panels')] : [panel]))
export const gridPosOf = (panel: JsonObject): Box => ({
  x: numberAt(panel, 'gridPos.x', 0),
  y: numberAt(panel, 'gridPos.y', 0),
  w: numberAt(panel, 'gridPos.w', 12),
  h: numberAt(panel, 'gridPos.h', 8),
})
const byPosition = (a: JsonObject, b: JsonObject): number => readingOrder(gridPosOf(a), gridPosOf(b))

function groupsOf(json: JsonObject): Group[] {
  const groups: Group[] = [{ panels: [] }]
  for (const panel of objectsAt(json, 'panels').toSorted(byPosition)) {
    if (isRow(panel)) groups.push({ row: panel, panels: objectsAt(panel, 'panels').filter((inner) => !isRow(inner)) })
    else if (groups.at(-1)?.row?.['collapsed'] === true) groups.push({ panels: [panel] })
    else groups.at(-1)?.panels.push(panel)
  }
  return groups
}

const topOf = (boxes: Box[]): number => boxes.reduce((top, box) => Math.min(top, box.y), Infinity)

function sectionOf({ row, panels }: Group): JsonObject {
  const top = topOf(panels.map(gridPosOf))
  const layout = newLayout(
    'GridLayout',
    panels.map((panel) => gridItem(newItem(elementName(panel)), { ...gridPosOf(panel), y: gridPosOf(panel).y - top })),
  )
  if (!row) return newSection('RowsLayout', { hideHeader: true, layout })
  const repeat = textAt(row, 'repeat') ? { repeat: { mode: 'variable', value: row['repeat'] } } : {}
  return newSection('RowsLayout', { id: row['id'], title: textAt(row, 'title'), collapse: row['collapsed'] === true, ...repeat, layout })
}

export const rowsOf = (json: JsonObject): JsonObject => newLayout('RowsLayout', groupsOf(json).map(sectionOf))

const positionPanels = (panel: JsonObject, box: Box): JsonObject =>
  panel['gridPos'] && isDeepEqual(gridPosOf(panel), box) ? panel : { ...panel, gridPos: { ...objectAt(panel, 'gridPos'), ...box } }

function rowOf(spec: JsonObject, saved: JsonObject | undefined, y: number, hidden: JsonObject[]): JsonObject {
  let row = saved ?? { id: spec['id'], type: 'row', title: '', collapsed: false, gridPos: { x: 0, y, w: COLUMNS, h: 1 }, panels: [] }
  if (textAt(row, 'title') !== textAt(spec, 'title')) row = { ...row, title: textAt(spec, 'title') }
  if (textAt(row, 'repeat') !== textAt(spec, 'repeat.value')) row = withValue(row, 'repeat', textAt(spec, 'repeat.value') || undefined)
  if (Boolean(row['collapsed']) !== Boolean(spec['collapse'])) row = { ...row, collapsed: spec['collapse'] === true }
  if (hidden.length + objectsAt(row, 'panels').length > 0) row = { ...row, panels: hidden }
  return positionPanels(row, { ...gridPosOf(row), y })
}

/** Updates the content of the panels and keeps their positions. */
const updatePanelContents = (panels: JsonObject[], elements: JsonObject): JsonObject[] =>
  panels.map((panel) => {
    if (!isRow(panel)) return withValue(objectAt(elements, [elementName(panel)]), 'gridPos', panel['gridPos'])
    return objectsAt(panel, 'panels').length > 0 ? { ...panel, panels: updatePanelContents(objectsAt(panel, 'panels'), elements) } : panel
  })

/** Sections above the first changed section keep their positions from `before`. */
export function panelsOf(layout: JsonObject, elements: JsonObject, before: JsonObject): JsonObject[] {
  const [groups, sections] = [groupsOf(before), childrenOf(layout)]
  const firstChanged = groups.findIndex((group, at) => !isDeepEqual(sectionOf(group), sections[at]))
  const same = firstChanged < 0 ? groups.length : firstChanged
  const unmoved = new Set(groups.slice(0, same).flatMap((group) => [group.row, ...group.panels]))
  const list = updatePanelContents(
    objectsAt(before, 'panels').filter((panel) => unmoved.has(panel)),
    elements,
  )
  const rows = new Map(groups.map(({ row }) => [row?.['id'], row]))
  let y = bottomOf(list.map(gridPosOf))
  for (const section of sections.slice(same)) {
    const spec = objectAt(section, 'spec')
    const hasHeader = valueAt(spec, 'hideHeader') !== true
    const top = y + Number(hasHeader)
    const panels = childrenOf(objectAt(spec, 'layout')).map((item) =>
      positionPanels(objectAt(elements, [nameOf(item)]), { ...savedBox(item), y: savedBox(item).y + top }),
    )
    const [hidden, shown] = spec['collapse'] === true ? [panels, []] : [[], panels]
    if (hasHeader) list.push(rowOf(spec, rows.get(spec['id']), y, hidden))
    list.push(...shown)
    y = Math.max(top, bottomOf(shown.map(gridPosOf)))
  }
  return list
}

/** Whether every panel has a unique id and a position. Other dashboards are upgraded before editing. */
export function isArrangeable(json: JsonObject): boolean {
  const panels = allPanels(json)
  const isPlain = (panel: JsonObject): boolean =>
    numberAt(panel, 'id', 0) > 0 && Boolean(panel['gridPos']) && !panel['repeatPanelId'] && !objectsAt(panel, 'panels').some(isRow)
  return objectsAt(json, 'rows').length === 0 && panels.every(isPlain) && new Set(panels.map(elementName)).size === panels.length
}
