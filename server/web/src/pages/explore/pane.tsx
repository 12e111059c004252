import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { addToHistory } from '../../api/queryhistory'
import { may, user } from '../../app/session'
import { keyName, useShortcuts } from '../../app/shortcuts'
import { rangeProblem, resolveRange } from '../../dashboards/time/range'
import { refreshMs } from '../../dashboards/urlstate'
import { isDeepEqual, objectsAt, textAt, type JsonObject } from '../../editor/json'
import { reportInvalidField } from '../../queries/form/invalid'
import { SettingFields } from '../../queries/form/settingfields'
import { isBlank, newQuery, queryTextOf } from '../../queries/languages'
import { usePreview, type Preview, type PreviewRequest } from '../../queries/preview'
import { QueryList } from '../../queries/querylist'
import { RESOLUTION } from '../../queries/resolution'
import { NO_SCOPE, QueryScope } from '../../queries/scope'
import { sourceOfTarget, withTargets } from '../../queries/targets'
import { Button } from '../../ui/button'
import { SelectField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { plainChoices } from '../alerting/forms/fields'
import { Answer, isEmptyResult } from './answer'
import { FoldingEditors } from './editors'
import { HistoryDialog } from './history'
import { layoutOf, mainKindOf, PANEL_TYPES, panelsOf, queriesOf, viewOfQueries, type Layout } from './panelof'
import type { Pane, ShownPane, ViewKind } from './place'
import { presentTime, RangeFields } from './rangefields'
import { ToDashboardDialog } from './todashboard'
import historyIcon from 'icon:history'
import playIcon from 'icon:play'

const PERIODS = ['5s', '10s', '30s', '1m', '5m']

const titleOf = (all: JsonObject[]): string => all.map(queryTextOf).find(Boolean)?.replace(/\s+/g, ' ').slice(0, 80) ?? t('explore.answer')

const sourceOfAll = (all: JsonObject[]): string => textAt(withTargets({}, all), 'datasource.uid')

const draftOf = (pane: Pane): JsonObject => ({
  targets: pane.queries.length > 0 ? queriesOf(pane) : [newQuery(sourceOfTarget({ datasource: pane.datasource }, {}), 'A')],
})

/** `isSettled`: the response is drawn in its final view. */
type Result = { preview: Preview; table: Preview; kind: ViewKind; isSettled: boolean; again: () => void }
type Folding = { isFolded: boolean; onFold: (isFolded: boolean) => void; foldAfterRun: () => void }

/** The layout of one run's response, and the request that draws the rest of that response as a table. */
type Fit = Layout & { queries: JsonObject[]; run: Preview['run']; rest: PreviewRequest | undefined }

/** Runs the queries in the URL. Uses the view that the URL names, or else one that suits the response, chosen once for each run. */
function useExploreResult(pane: Pane, queries: JsonObject[], style: JsonObject, box: { current: HTMLElement | null }): Result {
  const [reloadKey, setReloadKey] = useState(0)
  const [lastFit, setFit] = useState<Fit>()
  const fit = !pane.view && lastFit?.queries === queries ? lastFit : undefined
  const automatic = viewOfQueries(queries)
  const asked = pane.view ?? automatic
  const canRun = !queries.every(isBlank) && !rangeProblem(pane.range, presentTime())
  const panels = panelsOf(queries, asked, style, fit)
  const requestFor = (panel: JsonObject | undefined): PreviewRequest | undefined =>
    canRun && panel ? { panel: { ...panel, ...pane.options }, dashboard: {}, range: pane.range, variables: {}, reloadKey } : undefined
  const preview = usePreview(requestFor(panels.main), box)
  const table = usePreview(asked === 'both' ? requestFor(panels.table) : fit?.rest, box)
  const { run, stages, view, range } = preview
  useLayoutEffect(() => {
    // A refresh that fails or finds nothing keeps the view.
    const layout = range && stages[0]?.length ? layoutOf(automatic, stages[0], range) : { view: fit?.view ?? automatic, others: [] }
    const rest = requestFor(panelsOf(queries, automatic, style, layout).table)
    setFit({ ...layout, queries, run, rest: rest && { ...rest, run } })
  }, [run])
  const kind = fit?.view === 'graph' && fit.others.length > 0 ? 'both' : (fit?.view ?? asked)
  const isSettled = lastFit?.run === run && view?.type === PANEL_TYPES[mainKindOf(kind)]
  return { preview, table, kind, isSettled, again: () => setReloadKey((before) => before + 1) }
}

/** The interval starts when the previous response arrives. */
function RefreshField({ isBusy, onRefresh }: { isBusy: boolean; onRefresh: () => void }): JSX.Element {
  const [period, setPeriod] = useState('')
  useEffect(() => {
    const timer = period && !isBusy ? setInterval(() => document.hidden || onRefresh(), refreshMs(period) ?? 0) : undefined
    return () => clearInterval(timer)
  }, [period, isBusy])
  return (
    <SelectField
      label={t('explore.refresh')}
      value={period}
      onValue={setPeriod}
      options={[{ value: '', text: t('explore.off') }, ...plainChoices(PERIODS)]}
    />
  )
}

/** An editable value that starts again when `source` changes. */
function useDraft<Value>(initial: () => Value, source: unknown): [Value, (value: Value) => void] {
  const [draft, setDraft] = useState(initial)
  useLayoutEffect(() => setDraft(initial), [source])
  return [draft, setDraft]
}

/** The editors have something to correct or to say: an error, no data, or a data source that stands in for a missing one. */
const needsEditors = ({ preview, table }: Result): boolean =>
  preview.view?.state !== 'done' ||
  isEmptyResult(preview) ||
  Boolean(preview.view.error ?? table.view?.error ?? preview.missingSources?.length)

/** Editors start folded if there are queries to run. Each run folds or opens them, unless the user has typed on. */
function useFolding(queries: JsonObject[], result: Result, isEdited: boolean): Folding {
  const { preview, table, isSettled } = result
  const [isFolded, setFolded] = useState(!queries.every(isBlank))
  const isAwaited = useRef(false)
  const onFold = (isWanted: boolean): void => {
    isAwaited.current = false
    setFolded(isWanted)
  }
  const foldAfterRun = (): void => {
    isAwaited.current = true
  }
  useLayoutEffect(() => (queries.every(isBlank) ? setFolded(false) : foldAfterRun()), [queries])
  useLayoutEffect(() => {
    if (!isAwaited.current || !isSettled || preview.busy || table.busy) return
    onFold(!isEdited && !needsEditors(result))
  }, [preview, table, isSettled])
  return { isFolded, onFold, foldAfterRun }
}

/** In split view, only the focused pane handles the key. */
function runOnKey(event: KeyboardEvent, run: () => void): void {
  if (event.defaultPrevented || keyName(event) !== 'Ctrl+enter') return
  event.preventDefault()
  run()
}

type DialogName = 'history' | 'dashboard'

const PaneButtons = ({ onOpen, children }: { onOpen: (dialog: DialogName) => void; children: ComponentChildren }): JSX.Element => (
  <>
    {user.value && <Button icon={historyIcon} label={t('explore.history')} onClick={() => onOpen('history')} />}
    {(may('dashboards:write') || may('dashboards:create')) && (
      <Button label={t('explore.addToDashboard')} onClick={() => onOpen('dashboard')} />
    )}
    {children}
  </>
)

type PaneProps = {
  pane: Pane
  name: string
  onPane: (pane: Pane) => void
  onShown: (shown: ShownPane) => void
  onClick: (event: MouseEvent) => void
  children: ComponentChildren
}

/** Queries and their results. Edits reach the URL, the query history and the data sources only when the queries are run. */
export function ExplorePane({ pane, name, onPane, onShown, onClick, children }: PaneProps): JSX.Element {
  const queries = useMemo(() => queriesOf(pane), [JSON.stringify([pane.datasource, pane.queries])])
  const [draft, setDraft] = useDraft(() => draftOf(pane), queries)
  const [options, setOptions] = useDraft(() => pane.options, JSON.stringify(pane.options))
  const [style, setStyle] = useDraft(() => pane.style, JSON.stringify(pane.style))
  const [dialog, setDialog] = useState<DialogName>()
  const box = useRef<HTMLDivElement | null>(null)
  const result = useExploreResult(pane, queries, style ?? {}, box)
  const { preview, table, kind, again } = result
  const written = objectsAt(draft, 'targets')
  const { foldAfterRun, ...folding } = useFolding(queries, result, !isDeepEqual(written, queries))
  const isUnrun = !written.every(isBlank) && !isDeepEqual([written, options ?? null], [queries, pane.options ?? null])
  const onScreen = { ...pane, style, ...(isUnrun && { datasource: sourceOfAll(written), options, queries: written }) }
  useLayoutEffect(() => void onShown({ pane: onScreen, isUnrun, now: preview.run?.now }))
  const scope = { ...NO_SCOPE, missingSources: preview.missingSources, range: resolveRange(pane.range, presentTime()) ?? undefined }
  const facts = [...(preview.facts ?? []), ...(table.facts ?? [])]
  const added = (): JsonObject => ({ ...panelsOf(written, kind, style ?? {}).main, ...options, title: titleOf(written) })
  const run = (change: Partial<Pane> = {}): void => {
    if (!change.queries && reportInvalidField(box.current?.closest('section')?.querySelector('.explore-editors'))) return
    const [next, datasource] = [change.queries ?? written, sourceOfAll(change.queries ?? written)]
    if (!isDeepEqual(next, queries) && !next.every(isBlank) && user.value) void addToHistory(datasource, next)
    setDraft({ targets: next })
    setDialog(undefined)
    const view = datasource === sourceOfAll(queries) ? pane.view : undefined
    onPane({ ...pane, datasource, options, style, queries: next, view, ...change })
    if (!change.view) again()
    if (!change.view && !change.range) foldAfterRun()
  }
  useShortcuts(t('nav.explore'), [{ keys: 'Ctrl+enter', label: t('explore.run'), run }])
  return (
    <section class="explore-pane" aria-label={name} onKeyDown={(event) => runOnKey(event, run)} onClick={onClick}>
      <div class="explore-row">
        <RangeFields range={pane.range} onRange={(range) => run({ range })} />
        <RefreshField isBusy={preview.busy || table.busy} onRefresh={again} />
        <Button kind="primary" icon={playIcon} label={t('explore.run')} keys="Ctrl Enter" onClick={() => run()} />
      </div>
      <FoldingEditors {...folding} queries={written} actions={<PaneButtons onOpen={setDialog}>{children}</PaneButtons>}>
        <QueryScope.Provider value={scope}>
          <QueryList value={draft} onValue={(next) => setDraft(next)} facts={facts} onRun={run} />
        </QueryScope.Provider>
        {options && <SettingFields settings={RESOLUTION} value={options} onValue={(next) => setOptions(next)} />}
      </FoldingEditors>
      <Answer
        box={box}
        preview={preview}
        table={table}
        kind={kind}
        title={titleOf(queries)}
        look={{ value: style ?? {}, onValue: (next) => setStyle(next) }}
        onKind={(view) => run({ view })}
        onRun={again}
        onRange={(range) => onPane({ ...pane, range })}
      />
      {dialog === 'history' && <HistoryDialog onRun={(next) => run({ queries: next })} onClose={() => setDialog(undefined)} />}
      {dialog === 'dashboard' && <ToDashboardDialog panel={added()} range={pane.range} onClose={() => setDialog(undefined)} />}
    </section>
  )
}
