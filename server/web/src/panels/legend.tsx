import { useSignal, type Signal } from '@preact/signals'
import { createContext, type JSX } from 'preact'
import { useContext, useMemo, useRef, useState } from 'preact/hooks'
import type { TimeSeriesBody } from '../api/panelview'
import { t } from '../ui/i18n'
import { later } from '../ui/later'
import { EditsContext } from './environment'
import { namesOff, selectionFor, toggled, type NamedSeries, type SeriesSelection } from './seriesselection'

export type LegendItem = { name: string; colour: string; /** Of the right half of the swatch */ second?: string; dash: number[] | null; texts: string[]; numbers: (number | null)[]; off: boolean; axisRight: boolean }
type LegendProps = {
  legend: TimeSeriesBody['legend']
  items: LegendItem[]
  solo: string | null
  onSolo: (name: string | null) => void
  onToggle: (name: string) => void
  beside: boolean
  /** The items are not fields, so their colours cannot be changed */
  isKey?: boolean
  title: string
}

type Shown = Pick<LegendProps, 'solo' | 'onSolo' | 'onToggle'> & { off: ReadonlySet<string>; /** The viewer's selection replaces the saved one */ isSelected: boolean }

/** Lets a selection outlive the chart, as when a panel is viewed alone. */
export const SelectionContext = createContext<Signal<SeriesSelection | null> | null>(null)

/** Which of `series` are off: as saved, or as the reader has selected them in a legend. */
export function useShownSeries(series: NamedSeries[]): Shown {
  const own = useSignal<SeriesSelection | null>(null)
  const stored = useContext(SelectionContext) ?? own
  const selection = useMemo(() => selectionFor(series, stored.value), [series, stored.value])
  const off = useMemo(() => namesOff(series, selection), [series, selection])
  return {
    off, isSelected: selection === stored.value,
    solo: selection.shows && selection.names.length === 1 ? selection.names[0]! : null,
    onSolo: (name) => { stored.value = { shows: name !== null, names: name === null ? [] : [name] } },
    onToggle: (name) => { stored.value = toggled(selection, name) },
  }
}

const most = 300
const searchFrom = 20

export function Swatch({ colour, second, dash }: { colour: string; second?: string | undefined; dash: number[] | null }): JSX.Element {
  return (
    <svg class="swatch" viewBox="0 0 16 4" aria-hidden="true">
      <path d={second ? 'M0 2h8' : 'M0 2h16'} stroke={colour} stroke-width="3" {...(dash?.length ? { 'stroke-dasharray': dash.join(' ') } : {})} />
      {second && <path d="M8 2h8" stroke={second} stroke-width="3" />}
    </svg>
  )
}

function compare(a: LegendItem, b: LegendItem, column: number): number {
  if (column < 0) return a.name.localeCompare(b.name, undefined, { numeric: true })
  const [x, y] = [a.numbers[column] ?? null, b.numbers[column] ?? null]
  if (x === null || y === null) return x === y ? (a.texts[column] ?? '').localeCompare(b.texts[column] ?? '', undefined, { numeric: true }) : x === null ? -1 : 1
  return x - y
}

type Sort = { column: number; desc: boolean } | null

const useSeriesColour = later(() => import('./seriescolour'))

type NameProps = { item: LegendItem } & Pick<LegendProps, 'solo' | 'onSolo' | 'onToggle' | 'isKey'>

function Name({ item, solo, onSolo, onToggle, isKey }: NameProps): JSX.Element {
  const button = useRef<HTMLButtonElement>(null)
  const [isColouring, setColouring] = useState(false)
  const SeriesColour = useSeriesColour(isColouring)
  const choose = (event: { ctrlKey: boolean; metaKey: boolean; shiftKey: boolean }) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) onToggle(item.name)
    else onSolo(solo === item.name ? null : item.name)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const isModified = event.ctrlKey || event.metaKey || event.shiftKey
    if (event.key !== (isModified ? 'Enter' : 'c')) return
    event.preventDefault()
    if (isModified) choose(event)
    else setColouring(!isKey)
  }
  return (
    <span class="legend-item">
      <span class="legend-colour" title={isKey ? undefined : t('legend.colour')} role="presentation" onClick={() => setColouring(!isKey)}>
        <Swatch colour={item.colour} second={item.second} dash={item.dash} />
      </span>
      <button
        ref={button} type="button" class={`legend-name${item.off ? ' off' : ''}`} aria-pressed={solo === item.name} title={item.name}
        onClick={choose} onKeyDown={onKeyDown}
      >
        <span class="clip">{item.name}</span>
        {item.off && <span class="visually-hidden">{t('legend.off')}</span>}
      </button>
      {isColouring && SeriesColour && <SeriesColour name={item.name} anchor={button.current} onClose={() => setColouring(false)} />}
    </span>
  )
}

function Table({ legend, items, title, limit, ...rest }: LegendProps & { limit: number }): JSX.Element {
  const named = legend.columns.findIndex((column) => column.id === legend.sortBy || column.title === legend.sortBy)
  const [ownSort, setOwnSort] = useState<Sort>(null)
  const edits = useContext(EditsContext)
  const sort = ownSort ?? (named >= 0 || legend.sortBy === 'name' ? { column: named, desc: legend.sortDesc ?? false } : null)
  const setSort = (next: NonNullable<Sort>) =>
    edits ? edits.sortLegend(legend.columns[next.column]?.title ?? 'Name', next.desc) : setOwnSort(next)
  const sorted = useMemo(() => (sort ? items.toSorted((a, b) => compare(a, b, sort.column) * (sort.desc ? -1 : 1)) : items), [items, sort])
  const head = (column: number, word: string) => (
    <th scope="col" aria-sort={sort?.column === column ? (sort.desc ? 'descending' : 'ascending') : undefined}>
      <button type="button" class="legend-sort" onClick={() => setSort(sort?.column !== column ? { column, desc: column >= 0 } : { column, desc: !sort.desc })}>
        {word}{sort?.column === column && <span aria-hidden="true">{sort.desc ? ' ▾' : ' ▴'}</span>}
      </button>
    </th>
  )
  return (
    <table class={legend.wrap ? 'legend-table wrapped' : 'legend-table'}>
      <caption class="visually-hidden">{t('legend.of', title)}</caption>
      <thead><tr>{head(-1, t('legend.name'))}{legend.columns.map((column, i) => head(i, column.title))}</tr></thead>
      <tbody>
        {sorted.slice(0, limit).map((item, i) => (
          <tr key={`${item.name} ${i}`} class={rest.solo === item.name ? 'hot' : undefined}>
            <td><Name item={item} {...rest} /></td>
            {legend.columns.map((column, place) => <td key={column.id}>{item.texts[place] ?? '–'}</td>)}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function List({ items, legend, title, ...rest }: LegendProps): JSX.Element {
  return (
    <ul class="legend-list" aria-label={t('legend.of', title)}>
      {items.map((item, i) => (
        <li key={`${item.name} ${i}`}>
          <Name item={item} {...rest} />
          {item.texts.map((text, place) => <span key={place} class="legend-value"><span class="muted">{legend.columns[place]?.title}</span> {text}</span>)}
        </li>
      ))}
    </ul>
  )
}

/** How many letters wide a legend beside its chart would like to be. */
function lettersOf({ items, legend }: LegendProps): number {
  const longest = (text: (item: LegendItem) => string | undefined) => items.reduce((length, item) => Math.max(length, text(item)?.length ?? 0), 0)
  return legend.columns.reduce((sum, { title }, i) => {
    const texts = longest((item) => item.texts[i])
    return sum + 2 + (legend.mode === 'table' ? Math.max(title.length + 1, texts) : title.length + texts)
  }, longest((item) => item.name) + 6)
}

export const legendWidth = ({ width, widthShare }: Partial<LegendProps['legend']>): string | undefined =>
  widthShare ? `${widthShare * 100}%` : width ? `${width}px` : undefined

/** Names, colours and statistics of what a chart shows. Enter or a click shows one alone, with Ctrl or Shift it is switched off or on. */
export function Legend(props: LegendProps): JSX.Element | null {
  const [search, setSearch] = useState('')
  const wanted = search.trim().toLowerCase()
  const found = wanted ? props.items.filter((item) => item.name.toLowerCase().includes(wanted)) : props.items
  const [showsAll, setShowsAll] = useState(false)
  const limit = Math.min(most, (!showsAll && props.legend.limit) || most)
  if (!props.items.length) return null
  return (
    <div class={`legend ${props.beside ? 'beside' : 'below'} ${props.legend.mode}`}
      style={props.beside ? { '--legend': legendWidth(props.legend) ?? `${lettersOf(props)}ch` } : {}}>
      {props.items.length >= searchFrom && props.legend.mode === 'table' && (
        <input type="search" class="input small legend-search" placeholder={t('legend.search')} aria-label={t('legend.search')} value={search} onInput={(event) => setSearch(event.currentTarget.value)} />
      )}
      {props.legend.mode === 'table' ? <Table {...props} items={found} limit={limit} /> : <List {...props} items={found.slice(0, limit)} />}
      {found.length > limit && limit < most && (
        <button type="button" class="legend-name" onClick={() => setShowsAll(true)}>{t('legend.showAll', found.length)}</button>
      )}
      {found.length > most && limit === most && <p class="caption muted">{t('legend.more', found.length - most)}</p>}
    </div>
  )
}
