import { computed } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { PanelView } from '../api/panelview'
import { PanelBody } from '../panels/body'
import { SelectionContext } from '../panels/legend'
import { isSafe, targetOf } from '../panels/linked'
import { withLegendToggled } from '../panels/seriesselection'
import { Blank, Loading } from '../ui/states'
import { Button } from '../ui/button'
import { Icon } from '../ui/icon'
import { t } from '../ui/i18n'
import { later } from '../ui/later'
import { failedSourceOf, isRuledOut, statusOf, type PanelCell } from './cell'
import { useDashboard } from './context'
import { failureText, PanelError } from './panelerror'
import { PanelMenu } from './panelmenu/panelmenu'
import { typeWords } from './paneltype'
import { ageText, isStale, measuredAt, startAge } from './staleness'
import externalLink from 'icon:external-link'
import infoIcon from 'icon:info'
import puzzleIcon from 'icon:puzzle'
import warningIcon from 'icon:triangle-alert'
import chartIcon from 'icon:chart-line'

const titleId = (cell: PanelCell) => `panel-${cell.key}-title`

/** Title with its variables replaced; the view's own once there is one. */
export const titleOf = (cell: PanelCell) => (cell.outdated.value ? undefined : cell.view.value?.title) ?? cell.placed.value.title

function Notices({ view }: { view: PanelView }): JSX.Element | null {
  if (!view.notices?.length) return null
  const text = view.notices.map((notice) => notice.text).join(' ')
  const bad = view.notices.some((notice) => notice.severity !== 'info')
  return <Button kind="ghost" small class={bad ? 'notice warning' : 'notice'} icon={bad ? warningIcon : infoIcon} name={text} />
}

const useDescription = later(() => import('./description'))

function HeadDescription({ view: { description = '', descriptionNodes } }: { view: PanelView }): JSX.Element {
  const Description = useDescription(Boolean(descriptionNodes))
  return descriptionNodes && Description ? <Description nodes={descriptionNodes} /> : <Button kind="ghost" small class="notice" icon={infoIcon} name={description} />
}

function HeadLink({ view }: { view: PanelView }): JSX.Element | null {
  const link = view.links?.find((one) => isSafe(one.url))
  if (!link || (view.links?.length ?? 0) > 1) return null
  return <a class="btn ghost small icon" {...targetOf(link)} aria-label={link.text} data-tip={link.tooltip ?? link.text}><Icon of={externalLink} /></a>
}

/** The age of values that could not be refreshed, and why. */
function StaleBadge({ cell }: { cell: PanelCell }): JSX.Element {
  const { session } = useDashboard()
  const view = cell.view.value
  useLayoutEffect(startAge, [])
  const why = view?.state === 'error' ? failureText(view) : undefined
  return <span class={`badge age ${why ? 'down' : 'degraded'}`} data-tip={why}>{t('panel.old', ageText(measuredAt(session, cell)))}{why && <span class="visually-hidden">: {why}</span>}</span>
}

/** A thin line while new data is on its way; alone, so that a refresh renders nothing else. */
function AskingLine({ cell }: { cell: PanelCell }): JSX.Element | null {
  return cell.asking.value && cell.view.value && !cell.view.value.streams ? <span class="asking" aria-hidden="true" /> : null
}

function heading(cell: PanelCell): JSX.Element {
  const title = titleOf(cell)
  return <h2 id={titleId(cell)} data-panel-title class={title ? 'clip' : 'visually-hidden'} title={title}>{title || typeWords(cell.placed.value.type)}</h2>
}

function Head({ cell, late, tabular, onTabular }: { cell: PanelCell; late: boolean; tabular: boolean; onTabular: () => void }): JSX.Element {
  const view = cell.view.value
  const { session, alerts } = useDashboard()
  const title = titleOf(cell)
  const isInterrupted = Boolean(view?.streams) && session.areStreamsInterrupted.value
  return (
    <div class={`p-head${title ? '' : ' bare'}`}>
      {heading(cell)}
      {alerts.badgeOf.value(cell)}
      {view?.timeInfo && <span class="unit">{view.timeInfo}</span>}
      {view?.description && <HeadDescription view={view} />}
      {view && <Notices view={view} />}
      {view && <HeadLink view={view} />}
      <span class="grow" />
      {isInterrupted && <span class="badge age down" role="status">{t('panel.streamInterrupted')}</span>}
      {late && !isInterrupted && <StaleBadge cell={cell} />}
      <AskingLine cell={cell} />
      <PanelMenu cell={cell} label={t('menu.of', title || typeWords(cell.placed.value.type))} tabular={tabular} onTabular={onTabular} />
    </div>
  )
}

const hasRows = (view: PanelView) => (view.table?.rows.length ?? 0) > 0

/** Which type or source it is that cannot be shown. */
const unsupportedText = (view: PanelView) => (view.error?.message && (hasRows(view) || view.error.messageId !== 'panel.unsupported') ? view.error.message : `${typeWords(view.type)} ${t('panel.unsupported')}`)

function Unsupported({ view, title, cell, tabular }: { view: PanelView; title: string; cell: PanelCell; tabular: boolean }): JSX.Element {
  if (!hasRows(view)) return <Blank state="unknown" icon={puzzleIcon} title={t('panel.notDrawn')}>{unsupportedText(view)}</Blank>
  return (
    <div class="unsupported">
      <p class="caption">{unsupportedText(view)}</p>
      <PanelBody view={view} title={title} panelKey={cell.key} tabular={tabular} />
    </div>
  )
}

function Content({ cell, tabular }: { cell: PanelCell; tabular: boolean }): JSX.Element | null {
  const { session } = useDashboard()
  const [views, isToggled] = [[cell.view.value, cell.kept.value], cell.isLegendToggled.value]
  const [view, kept] = useMemo(() => views.map((one) => (one && isToggled ? withLegendToggled(one) : one)), [...views, isToggled])
  const title = titleOf(cell) || typeWords(cell.placed.value.type)
  if (!view) return <Loading />
  if (view.state === 'done' || (view.state === 'nodata' && view.stats)) return <PanelBody view={view} title={title} panelKey={cell.key} tabular={tabular} />
  if (view.state === 'nodata') return <Blank state="unknown" icon={chartIcon} title={view.noValue || t('panel.noData')} />
  if (view.state === 'unsupported') return <Unsupported view={view} title={title} cell={cell} tabular={tabular} />
  const retry = () => session.retry(cell.key)
  return kept ? <>{failedSourceOf(cell) === undefined && <PanelError view={view} onRetry={retry} banner />}<PanelBody view={kept} title={title} panelKey={cell.key} tabular={tabular} /></> : <PanelError view={view} onRetry={retry} />
}

const errorText = (view: PanelView | null): string | undefined => (view?.state === 'unsupported' ? unsupportedText(view) : view?.state === 'error' ? view.error?.message || t('panel.failed') : undefined)

/** Panels that begin further down, in grid rows, have only their title until they come near the window and are asked for. */
const ROWS_BUILT_AT_ONCE = 100

/** One panel: title, state, drawing. Its attributes say to assistive software and to checks what it shows. */
export function Panel({ cell, alone = false }: { cell: PanelCell; alone?: boolean }): JSX.Element {
  const { session, pointed } = useDashboard()
  const [tabular, setTabular] = useState(false)
  const section = useRef<HTMLElement>(null)
  const { placed } = cell
  const view = cell.view.value
  const state = statusOf(cell)
  const late = useMemo(() => computed(() => isStale(session, cell)), [session, cell]).value
  useEffect(() => {
    const element = section.current
    if (!element) return undefined
    const onKey = (event: KeyboardEvent) => { if (event.altKey && !event.ctrlKey && event.key.toLowerCase() === 't') { event.preventDefault(); setTabular((before) => !before) } }
    element.addEventListener('keydown', onKey)
    return () => element.removeEventListener('keydown', onKey)
  }, [])
  useEffect(() => { if (section.current?.matches(':hover')) pointed.value = cell.key }, [cell.key])
  const { x, y, w, h } = placed.value
  const isBuilt = useRef(false)
  isBuilt.current ||= y < ROWS_BUILT_AT_ONCE || view !== null || cell.asking.value
  return (
    <section
      ref={section} role="group" class={`panel${placed.value.transparent ? ' transparent' : ''}${late ? ' late' : ''}${cell.outdated.value ? ' outdated' : ''}${alone ? ' alone' : ''}${isBuilt.current ? '' : ' far'}`} style={alone ? {} : { '--x': x, '--y': y, '--w': w, '--h': h }}
      data-panel-id={placed.value.id} data-repeat-index={placed.value.repeatIndex} data-panel-type={view?.type ?? placed.value.type} data-state={state} data-key={cell.key}
      data-series={state === 'done' && view?.count !== undefined ? view.count : undefined} data-error={errorText(view)} aria-labelledby={titleId(cell)}
      aria-busy={state === 'loading' || cell.outdated.value ? 'true' : undefined} hidden={!alone && isRuledOut(cell)}
      onPointerEnter={() => { pointed.value = cell.key }} onPointerLeave={() => { if (pointed.peek() === cell.key) pointed.value = null }}
    >
      {isBuilt.current ? <Head cell={cell} late={late} tabular={tabular} onTabular={() => setTabular(!tabular)} /> : <div class="p-head">{heading(cell)}</div>}
      {isBuilt.current && <div class={`p-body kind-${view?.type ?? 'none'}`}><SelectionContext.Provider value={cell.selection}><Content cell={cell} tabular={tabular} /></SelectionContext.Provider></div>}
    </section>
  )
}
