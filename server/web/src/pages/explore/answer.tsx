import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import type { RangeText } from '../../dashboards/time/range'
import { hasTable } from '../../panels/body'
import { Drawing, DrawingArea } from '../../queries/drawing'
import { choice, flag, under, type Setting } from '../../queries/form/setting'
import { SettingFields, type Editing } from '../../queries/form/settingfields'
import type { Preview } from '../../queries/preview'
import { announce } from '../../ui/announce'
import { Button } from '../../ui/button'
import { msg, t, type PlainId } from '../../ui/i18n'
import { Blank, Loading } from '../../ui/states'
import { LogLines } from './loglines'
import { mainKindOf, ownViewOf, PANEL_TYPES } from './panelof'
import type { PanelKind, ViewKind } from './place'
import downloadIcon from 'icon:download'
import compassIcon from 'icon:compass'
import chartIcon from 'icon:chart-line'

const VIEWS: [ViewKind, PlainId][] = [
  ['graph', msg('explore.graph')],
  ['table', msg('explore.table')],
  ['both', msg('explore.graphAndTable')],
  ['logs', msg('panelType.logs')],
  ['trace', msg('panelType.traces')],
  ['nodes', msg('panelType.nodeGraph')],
]

const LOOKS: Record<PanelKind, Setting[]> = {
  graph: [
    choice('style', msg('explore.style'), {
      lines: msg('query.lines'),
      stacked: msg('explore.stacked'),
      bars: msg('explore.bars'),
      points: msg('explore.points'),
    }),
  ],
  table: [],
  trace: [],
  nodes: [],
  logs: under('logs', [
    choice('sortOrder', msg('query.order'), { Descending: msg('query.newestFirst'), Ascending: msg('query.oldestFirst') }),
    flag('showLabels', msg('query.labels')),
    flag('wrapLogMessage', msg('explore.wrapLines')),
  ]),
}

type BodyProps = { preview: Preview; kind: PanelKind; title: string; look: Editing; onRun: () => void; onRange: (range: RangeText) => void }
type AnswerProps = Omit<BodyProps, 'kind'> & {
  kind: ViewKind
  table: Preview
  box: { current: HTMLDivElement | null }
  onKind: (kind: ViewKind) => void
}

/** Some data sources find nothing and still return their columns, of which a graph would draw the legend. */
export const isEmptyResult = ({ view, stages }: Preview): boolean =>
  view?.state === 'nodata' || (view?.state === 'done' && stages[0]?.every(({ data }) => !data.values[0]?.length) === true)

function Body({ preview, kind, title, look, onRun, onRange }: BodyProps): JSX.Element {
  const { view, busy, range } = preview
  if (!view && !busy)
    return (
      <Blank state="unknown" icon={compassIcon} title={t('explore.ask')}>
        {t('explore.askDo')}
      </Blank>
    )
  if (view?.type !== PANEL_TYPES[kind]) return <Loading />
  if (isEmptyResult(preview) && !view.notices?.length)
    return (
      <Blank state="unknown" icon={chartIcon} title={t('explore.nothing')}>
        {t('explore.nothingDo')}
      </Blank>
    )
  return view.logs && range ? (
    <LogLines view={view} logs={view.logs} range={range} look={look} onRange={onRange} />
  ) : (
    <Drawing view={view} title={title} onRetry={onRun} />
  )
}

function DownloadButton({ preview: { view, download } }: { preview: Preview }): JSX.Element | null {
  if (!view || !hasTable(view)) return null
  return <Button kind="ghost" small icon={downloadIcon} name={t('menu.csv')} onClick={() => void download?.(t('nav.explore'))} />
}

function TableBelowGraph(body: Omit<BodyProps, 'kind'>): JSX.Element {
  return (
    <div class="card" role="group" aria-label={t('explore.table')} aria-busy={body.preview.busy}>
      <div class="step-head">
        <b class="grow">{t('explore.table')}</b>
        <DownloadButton preview={body.preview} />
      </div>
      <div class="explore-body below-graph">
        <DrawingArea preview={body.preview} onRange={body.onRange}>
          <Body {...body} kind="table" />
        </DrawingArea>
      </div>
    </div>
  )
}

/** What came back: lines, a table, logs, nothing, or why not. */
export function Answer({ box, onKind, kind: chosen, table, ...body }: AnswerProps): JSX.Element {
  const kind = mainKindOf(chosen)
  const { preview, look } = body
  const { view } = preview
  const isOffered = (one: ViewKind): boolean =>
    (one !== 'trace' && one !== 'nodes') || one === chosen || one === ownViewOf(preview.stages[0] ?? [])
  const count = view?.timeseries && t('explore.answered', view.count ?? view.timeseries.series.length)
  const said = view && (view.error?.message ?? count ?? (view.state === 'nodata' ? t('explore.nothing') : t('explore.answer')))
  useEffect(() => {
    if (said) announce(said)
  }, [said])
  return (
    <><div class="card" role="group" aria-label={t('explore.answer')} aria-busy={preview.busy}>
      <div class="step-head explore-looks">
        <span class="group" role="group" aria-label={t('explore.view')}>
          {VIEWS.filter(([one]) => isOffered(one)).map(([one, word]) => (
            <Button key={one} small label={t(word)} aria-pressed={one === chosen} onClick={() => onKind(one)} />
          ))}
        </span>
        <span class="grow soft caption">{count}</span>
        <SettingFields settings={LOOKS[kind]} {...look} />
        <DownloadButton preview={preview} />
      </div>
      <div ref={box} class={`explore-body as-${chosen}`}>
        <DrawingArea preview={preview} onRange={body.onRange}>
          <Body {...body} kind={kind} />
        </DrawingArea>
      </div>
    </div>
    {table.view && <TableBelowGraph {...body} preview={table} />}
    </>
  )
}
