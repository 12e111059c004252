import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { typeWords } from '../../../dashboards/paneltype'
import { moveByArrows } from '../../../queries/form/arrowkeys'
import { msg, t, type PlainId } from '../../../ui/i18n'
import { Icon } from '../../../ui/icon'
import { Thumbnail } from './thumbnails'
import searchIcon from 'icon:search'
import './gallery.css'

/** Every visualization with its description, most used first. */
export const DESCRIPTIONS: Record<string, PlainId> = {
  timeseries: msg('gallery.timeseries'),
  stat: msg('gallery.stat'),
  gauge: msg('gallery.gauge'),
  bargauge: msg('gallery.bargauge'),
  table: msg('gallery.table'),
  barchart: msg('gallery.barchart'),
  piechart: msg('gallery.piechart'),
  'state-timeline': msg('gallery.stateTimeline'),
  'status-history': msg('gallery.statusHistory'),
  heatmap: msg('gallery.heatmap'),
  histogram: msg('gallery.histogram'),
  logs: msg('gallery.logs'),
  text: msg('gallery.text'),
  alertlist: msg('gallery.alertlist'),
  dashlist: msg('gallery.dashlist'),
  annolist: msg('gallery.annolist'),
  trend: msg('gallery.trend'),
  xychart: msg('gallery.xychart'),
  candlestick: msg('gallery.candlestick'),
  geomap: msg('gallery.geomap'),
  traces: msg('gallery.traces'),
  nodeGraph: msg('gallery.nodeGraph'),
  canvas: msg('gallery.canvas'),
}

const descriptionOf = (type: string): string => (DESCRIPTIONS[type] ? t(DESCRIPTIONS[type]) : '')

/** Matches in the name rank above matches in the description. */
function typesFor(search: string): string[] {
  const words = search.toLowerCase().split(/\s+/)
  const fitting = (textOf: (type: string) => string): string[] =>
    Object.keys(DESCRIPTIONS).filter((type) => words.every((word) => textOf(type).toLowerCase().includes(word)))
  return [...new Set([...fitting((type) => `${typeWords(type)} ${type}`), ...fitting(descriptionOf)])]
}

type Props = { current: string; suggested: string[]; onPick: (type: string) => void }

function Cards({ title, types, current, onPick }: Omit<Props, 'suggested'> & { title: string; types: string[] }): JSX.Element | null {
  if (types.length === 0) return null
  return (
    <div class="viz-cards" role="group" aria-label={title}>
      <h2>{title}</h2>
      {types.map((type, at) => (
        <button
          key={type}
          type="button"
          class="viz-card"
          tabIndex={at === 0 ? 0 : -1}
          aria-pressed={type === current}
          onClick={() => onPick(type)}
        >
          <Thumbnail type={type} />
          <span>
            <b>{typeWords(type)}</b>
            <span class="caption soft">{descriptionOf(type)}</span>
          </span>
        </button>
      ))}
    </div>
  )
}

/** Typing filters, Enter selects the first match, and the arrow keys move between the cards. */
export function Gallery({ suggested, ...choice }: Props): JSX.Element {
  const [search, setSearch] = useState('')
  const root = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => root.current?.querySelector('input')?.focus(), [])
  const found = typesFor(search)
  const onSearchKey = (event: KeyboardEvent): void => {
    if (event.key === 'ArrowDown') root.current?.querySelector<HTMLElement>('.viz-card')?.focus()
    else if (event.key === 'Enter' && search.trim() && found[0]) choice.onPick(found[0])
    else return
    event.preventDefault()
  }
  return (
    <div ref={root} class="step-list" role="presentation" onKeyDown={(event) => moveByArrows(event, '.viz-card')}>
      <label class="input">
        <Icon of={searchIcon} />
        <input
          type="search"
          aria-label={t('gallery.search')}
          placeholder={t('gallery.search')}
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
          onKeyDown={onSearchKey}
        />
      </label>
      <Cards title={t('gallery.suggestions')} types={search.trim() ? [] : suggested} {...choice} />
      <Cards title={t('gallery.all')} types={found} {...choice} />
      {found.length === 0 && (
        <p class="soft" role="status">
          {t('gallery.nothing')}
        </p>
      )}
    </div>
  )
}
