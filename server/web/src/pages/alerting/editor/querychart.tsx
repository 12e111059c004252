import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import type { TimeSeriesBody } from '../../../../generated/api'
import type { Condition, Evaluator, Rule, Step } from '../../../api/alertrules'
import { runQuery, type Frame } from '../../../api/queries'
import { ok, type Result } from '../../../api/result'
import { timeZone } from '../../../app/session'
import { createEnvironment } from '../../../dashboards/environment'
import { PanelContext } from '../../../panels/environment'
import { TimeSeriesPanel } from '../../../panels/timeseries/panel'
import { Tips } from '../../../panels/tips'
import { t } from '../../../ui/i18n'
import { Blank } from '../../../ui/states'
import { graphOf } from '../../../queries/frameviews'
import { useDebouncedRequest } from '../../../ui/typing'
import { RequestState, Rows, ShowMore } from '../parts'
import { conditionsOn, isInstant, isQueryEmpty, thresholdsOf, withInstant } from './steps'
import chartIcon from 'icon:chart-line'
import '../../../panels/panels.css'

const MIN_SECONDS = 3600
const POINTS = 300
const noop = (): void => {}

type Shown = { graph: TimeSeriesBody | undefined; table: Frame | undefined }

/** For a result without times, such as that of an SQL table query. */
function QueryRows({ frame: { schema, data } }: { frame: Frame }): JSX.Element {
  const columns = schema.fields.map(({ name }, column) => ({
    id: String(column),
    title: name,
    cell: (row: number) => String(data.values[column]?.[row] ?? ''),
  }))
  return (
    <div class="scroll-x">
      <ShowMore of={[...(data.values[0] ?? []).keys()]}>
        {(rows) => <Rows label={t('alerting.result')} rows={rows} columns={columns} none="" />}
      </ShowMore>
    </div>
  )
}

type LabelSet = Record<string, string>

/** The series that the alert with these labels comes from, or all if none fits. */
function seriesOfAlert(frames: Frame[], labels: LabelSet | undefined): Frame[] {
  const fits = ({ schema }: Frame): boolean =>
    schema.fields.every((field) => Object.entries(field.labels ?? {}).every(([name, value]) => (labels?.[name] ?? value) === value))
  return frames.some(fits) ? frames.filter(fits) : frames
}

async function graphOfQuery(step: Step, only: LabelSet | undefined, signal: AbortSignal): Promise<Result<Shown | null>> {
  const to = Date.now()
  const rangeSeconds = step.relativeTimeRange?.from ?? 0
  const from = to - 1000 * (isInstant(step) || rangeSeconds === 0 ? Math.max(MIN_SECONDS, rangeSeconds) : rangeSeconds)
  const query = {
    ...(isInstant(step) ? withInstant(step, false) : step).model,
    refId: 'A',
    hide: false,
    datasource: { uid: step.datasourceUid },
    maxDataPoints: POINTS,
    intervalMs: Math.max(Number(step.model['intervalMs']) || 0, Math.ceil((to - from) / POINTS / 1000) * 1000),
  }
  const response = await runQuery({ from: String(from), to: String(to), queries: [query] }, signal)
  return response.ok
    ? ok({
        graph: graphOf(seriesOfAlert(response.value, only), { from, to }),
        table: response.value.find((frame) => frame.data.values[0]?.length),
      })
    : response
}

/** Extends the axis to include the thresholds, however far they are from the values. */
function withThresholds(graph: TimeSeriesBody, conditions: Condition[]): TimeSeriesBody {
  const lines = (evaluator: Evaluator | undefined, colour: string) =>
    (evaluator ? thresholdsOf(evaluator) : []).map((value) => ({ value, colour, axis: 'y', mode: 'line' as const, dashed: true }))
  const thresholds = conditions.flatMap((one) => [...lines(one.evaluator, 'red'), ...lines(one.unloadEvaluator, 'green')])
  if (thresholds.length === 0) return graph
  const values = thresholds.map((one) => one.value)
  const margin = Math.max(...values.map(Math.abs)) / 20
  return {
    ...graph,
    thresholds,
    axes: graph.axes.map((axis) => ({ ...axis, softMin: Math.min(...values) - margin, softMax: Math.max(...values) + margin })),
  }
}

/** Charts a rule's query over the recent past, with its firing and recovery thresholds. */
export function QueryChart({ rule, step, only }: { rule: Rule; step: Step; only?: LabelSet }): JSX.Element {
  const minute = Math.floor(Date.now() / 60_000)
  const graph = useDebouncedRequest({ step, minute }, async (_, signal) =>
    isQueryEmpty(step) ? ok(null) : graphOfQuery(step, only, signal),
  )
  const none = useSignal([])
  const environment = useMemo(() => createEnvironment(timeZone, none, { select: noop, zoomIn: noop, zoomOut: noop }), [])
  const conditions = conditionsOn(rule, step.refId)
  const body = useMemo(() => graph.value?.graph && withThresholds(graph.value.graph, conditions), [graph.value, JSON.stringify(conditions)])
  return (
    <PanelContext.Provider value={environment}>
      <div class="alert-chart">
        <RequestState to={graph}>
          {() =>
            body ? (
              <TimeSeriesPanel body={body} title={t('alerting.queryNamed', step.refId)} panelKey={step.refId} />
            ) : graph.value?.table ? (
              <QueryRows frame={graph.value.table} />
            ) : (
              <Blank
                state="unknown"
                icon={chartIcon}
                title={isQueryEmpty(step) || graph.loading ? t('alerting.chartLater') : t('panel.noData')}
              />
            )
          }
        </RequestState>
      </div>
      <Tips />
    </PanelContext.Provider>
  )
}
