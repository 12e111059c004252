// Stores what the author does in the preview, in the form that Grafana uses.
import type { PanelEdits } from '../../panels/environment'
import { objectAt, objectsAt, valueAt, withValue, type Json, type JsonObject } from '../json'

export const OVERRIDES = 'fieldConfig.overrides'

/** Sets or removes a property in the field's own override. That moves to the end if a later override could undo it. */
function withOverride(panel: JsonObject, name: string, id: string, value: Json | undefined): JsonObject {
  const isOwn = (one: JsonObject): boolean => valueAt(one, 'matcher.id') === 'byName' && valueAt(one, 'matcher.options') === name
  const overrides = objectsAt(panel, OVERRIDES)
  const at = overrides.findLastIndex(isOwn)
  const own = overrides[at] ?? { matcher: { id: 'byName', options: name } }
  const properties = [...objectsAt(own, 'properties').filter((one) => one['id'] !== id), ...(value === undefined ? [] : [{ id, value }])]
  const isUndone = overrides.slice(at + 1).some((one) => objectsAt(one, 'properties').some((property) => property['id'] === id))
  const others = overrides.filter((one) => one !== own)
  const place = at < 0 || isUndone ? others.length : at
  return withValue(panel, OVERRIDES, properties.length > 0 ? others.toSpliced(place, 0, { ...own, properties }) : others)
}

export const previewEdits = (
  isTable: boolean,
  change: (edit: (panel: JsonObject) => JsonObject, mergeKey?: string) => void,
): PanelEdits => ({
  colourSeries: (name, fixedColor, isDragged) =>
    change(
      (panel) => withOverride(panel, name, 'color', fixedColor && { mode: 'fixed', fixedColor }),
      isDragged ? `colour ${name}` : undefined,
    ),
  sortLegend: (sortBy, sortDesc) =>
    change((panel) => withValue(panel, 'options.legend', { ...objectAt(panel, 'options.legend'), sortBy, sortDesc })),
  ...(isTable && {
    table: {
      sortBy: (by) => change((panel) => withValue(panel, 'options.sortBy', by ? [by] : [])),
      resize: (name, width) => change((panel) => withOverride(panel, name, 'custom.width', width && Math.round(width)), `width ${name}`),
    },
  }),
})
