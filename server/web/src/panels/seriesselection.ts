// Which series of a panel are drawn, and whether it has a legend.
import type { PanelView } from '../api/panelview'

/** Shows only `names`, or all others. That decides about series that appear later. */
export type SeriesSelection = { shows: boolean; names: string[] }
export type NamedSeries = { name: string; hidden?: { viz?: boolean; legend?: boolean } }

/** The saved selection applies until the viewer makes one, and while the viewer's would show none of `series`. */
export function selectionFor(series: NamedSeries[], chosen: SeriesSelection | null): SeriesSelection {
  if (chosen && (!chosen.shows || series.some(({ name }) => chosen.names.includes(name)))) return chosen
  const drawn = new Set(series.filter(({ hidden }) => !hidden?.viz).map(({ name }) => name))
  return { shows: false, names: series.map(({ name }) => name).filter((name) => !drawn.has(name)) }
}

export function namesOff(series: NamedSeries[], { shows, names }: SeriesSelection): Set<string> {
  const named = new Set(names)
  return shows ? new Set(series.map(({ name }) => name).filter((name) => !named.has(name))) : named
}

export const toggled = ({ shows, names }: SeriesSelection, name: string): SeriesSelection => ({
  shows,
  names: names.includes(name) ? names.filter((other) => other !== name) : [...names, name],
})

/** Undoes the saved selection. A series that is not in the legend stays hidden, because it could not be switched off again. */
export const revealed = <Series extends NamedSeries>(series: Series): Series =>
  series.hidden?.viz && !series.hidden.legend ? { ...series, hidden: { ...series.hidden, viz: false } } : series

/** For bodies that list their hidden series separately. */
export const withHidden = <Series extends NamedSeries>(drawn: Series[], hidden: Series[] = []): Series[] =>
  drawn.concat(hidden.map((series) => ({ ...series, hidden: { viz: true } })))

/** `view` with its legend shown if it was hidden, and the reverse. */
export function withLegendToggled(view: PanelView): PanelView {
  const toggle = (part: object): object => {
    const { legend, chart } = part as { legend?: { shown: boolean }; chart?: object }
    return chart ? { ...part, chart: toggle(chart) } : legend ? { ...part, legend: { ...legend, shown: !legend.shown } } : part
  }
  return Object.fromEntries(Object.entries(view).map(([name, part]) => [name, toggle(part as object)])) as unknown as PanelView
}
