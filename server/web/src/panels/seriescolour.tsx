import type { JSX } from 'preact'
import { useContext } from 'preact/hooks'
import type { PanelView } from '../api/panelview'
import { objectsAt, valueAt, withValue, type JsonObject } from '../editor/json'
import { Swatches } from '../queries/form/colourcontrol'
import { t } from '../ui/i18n'
import { Popover } from '../ui/popover'
import { ColoursContext, EditsContext, type OwnColours } from './environment'
import '../queries/form/form.css'

const SERIES_LISTS = ['timeseries.series', 'trend.chart.series', 'bars.series', 'bars.hiddenSeries', 'slices.items', 'slices.hiddenItems']

function recoloured(view: JsonObject, byName: OwnColours['byName']): JsonObject {
  const own = (series: JsonObject): JsonObject => {
    const colour = byName.get(String(series['name']))
    return colour ? { ...series, colour, colours: undefined, stops: undefined } : series
  }
  return SERIES_LISTS.filter((path) => valueAt(view, path)).reduce(
    (next, path) => withValue(next, path, objectsAt(next, path).map(own)),
    view,
  )
}

export default function SeriesColour({
  name,
  anchor,
  onClose,
}: {
  name: string
  anchor: HTMLElement | null
  onClose: () => void
}): JSX.Element {
  const [edits, colours] = [useContext(EditsContext), useContext(ColoursContext)]
  const choose = (colour: string | undefined, isDragged: boolean): void => {
    const byName = new Map(colours?.value?.byName).set(name, colour)
    if (edits) edits.colourSeries(name, colour, isDragged)
    else if (colours) colours.value = { byName, apply: (view) => recoloured(view as JsonObject, byName) as PanelView }
    if (!isDragged) onClose()
  }
  return (
    <Popover anchor={anchor} label={t('legend.colourOf', name)} class="colour-picker" onClose={onClose}>
      <Swatches
        chosen={colours?.value?.byName.get(name) ?? ''}
        onPick={(colour) => choose(colour, false)}
        onCustom={(hex) => choose(hex, true)}
      />
    </Popover>
  )
}
