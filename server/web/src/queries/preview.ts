// Previews an unsaved panel on the server. Within one run, the time, width and queries are fixed, so the server responds from its cache
// without querying a data source.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { send } from '../api/client'
import { array } from '../api/decode'
import { withLongNumbersQuoted } from '../api/longnumbers'
import type { Line, MissingSource, PanelView, QueryInfo, TableFilter } from '../api/panelview'
import { frameDecoder, type Frame } from '../api/queries'
import { reader, timeZone } from '../app/session'
import type { Instants, RangeText } from '../dashboards/time/range'
import { objectsAt, textAt, valueAt, type JsonObject } from '../editor/json'
import { parseLine, readView, type StreamEnd } from '../live/viewstream'
import { t } from '../ui/i18n'
import { isBlank } from './languages'
import { sourceOfTarget } from './targets'

type Run = { id: string; width: number; height: number; now?: number | undefined; staged?: string | undefined }

export type PreviewRequest = {
  panel: JsonObject
  /** The panel's context: variables, time zone, and the `panels` whose results it uses. */
  dashboard: JsonObject
  range: RangeText
  variables: Record<string, string[]>
  /** Changing this number runs the queries again. */
  reloadKey: number
  /** The frame that the user selected below a table. */
  frame?: number | undefined
  allRows?: boolean
  footerFilters?: TableFilter[]
  /** The variable by which the panel's row or tab repeats. The preview shows the first copy. */
  rowRepeat?: string | undefined
  /** Draws the response of another preview with the same queries, instead of running them again. */
  run?: Run | undefined
}

export type QueryFacts = Omit<QueryInfo, 'points'> & { points?: number | undefined }

export type Preview = {
  view?: PanelView
  /** The first rows of the data before the first transformation and after each one. */
  stages: Frame[][]
  facts?: QueryFacts[] | undefined
  values: Record<string, string[]>
  range?: Instants
  zone?: string
  missingSources?: MissingSource[] | undefined
  busy: boolean
  /** The run that `view` is from. Each run is another object. */
  run?: Run
  chooseFrame?: (frame: number) => void
  loadAllRows?: () => void
  filterFooter?: (filters: TableFilter[]) => void
  /** Saves the rows behind `view` as CSV. */
  download?: (title: string) => Promise<void>
}

const PREVIEW_ROW_ID = 2 ** 30

/** The panel fields that determine its data source queries. */
export const queryFieldsOf = ({
  datasource,
  targets,
  interval,
  maxDataPoints,
  timeFrom,
  timeShift,
  timeCompare,
}: JsonObject): JsonObject => ({ datasource, targets, interval, maxDataPoints, timeFrom, timeShift, timeCompare })

function requestOf(
  { panel, dashboard, range, variables, frame, allRows, footerFilters, rowRepeat }: PreviewRequest,
  run: Run,
  stages: boolean,
): object {
  const id = Number(panel['id']) || 1
  const marked = (one: JsonObject): JsonObject => ({
    ...one,
    libraryPanel: undefined,
    gridPos: { x: 0, y: 1, w: 24, h: 8 },
    targets: objectsAt(one, 'targets')
      .filter((target) => !isBlank({ ...target, datasource: sourceOfTarget(one, target) }))
      .map((target) => ({ ...target, requestId: run.id })),
  })
  const row = rowRepeat ? [{ id: PREVIEW_ROW_ID, type: 'row', repeat: rowRepeat, gridPos: { x: 0, y: 0, w: 24, h: 1 } }] : []
  return {
    dashboard: {
      schemaVersion: 41,
      ...dashboard,
      annotations: undefined,
      panels: [...row, ...[{ ...panel, id }, ...objectsAt(dashboard, 'panels')].map(marked)],
    },
    ...range,
    now: run.now,
    ...reader.peek(),
    variables,
    panels: [
      {
        id,
        width: run.width,
        height: run.height,
        frame,
        allRows,
        footerFilters,
        ...((rowRepeat || textAt(panel, 'repeat')) && { repeatIndex: 0 }),
      },
    ],
    reuse: true,
    stages,
  }
}

/** Views have the digits of long numbers as texts already, but the frames of the stages do not. */
const parsePreviewLine = (text: string): Line | null => parseLine(text.includes('"kind":"stages"') ? withLongNumbersQuoted(text) : text)

async function readPreview(body: object, onLine: (line: Line) => void, signal: AbortSignal): Promise<StreamEnd> {
  const requestView = (): Promise<StreamEnd> =>
    readView(send('api/panels/preview', { method: 'POST', body, signal }), onLine, signal, parsePreviewLine)
  const end = await requestView()
  return end.kind === 'moved' ? requestView() : end
}

/** Uses the server's time, because the browser's clock may be wrong. */
async function serverTime(signal: AbortSignal): Promise<number | undefined> {
  const body = { dashboard: { panels: [] }, from: 'now-1h', to: 'now' }
  const lines: Line[] = []
  await readPreview(body, (line) => lines.push(line), signal)
  return lines.find((line) => line.kind === 'dashboard')?.range.to
}

/** The server counts every cell as a point, which says nothing about spans, log lines or the rows of a table. */
const factsOf = ({ queries, logs, table }: PanelView): QueryFacts[] | undefined =>
  logs || table ? queries?.map((query) => ({ ...query, points: undefined })) : queries

async function fetchPreview(input: PreviewRequest, run: Run, signal: AbortSignal): Promise<Partial<Preview>> {
  run.now ??= await serverTime(signal)
  const data = JSON.stringify([input.panel['transformations'], input.panel['type'], input.panel['repeat']])
  const stages = run.staged !== data
  const values: Preview['values'] = {}
  const response: Partial<Preview> = { run, values, download: (title) => downloadPreview(input, run, title), ...(stages && { stages: [] }) }
  let message = t('panel.unanswered')
  const onLine = (line: Line | { kind: 'stages'; stages: unknown }): void => {
    if (line.kind === 'dashboard') Object.assign(response, { range: line.range, zone: line.timezone, missingSources: line.missingSources })
    else if (line.kind === 'variable') values[line.name] = line.current.value
    else if (line.kind === 'error') message = line.message
    else if (line.kind === 'panel' && line.view) Object.assign(response, { view: line.view }, stages && { facts: factsOf(line.view) })
    else if (line.kind === 'stages') {
      const read = array(array(frameDecoder))(line.stages, 'stages')
      if (read.ok) response.stages = read.value
    }
  }
  const end = await readPreview(requestOf(input, run, stages), onLine, signal)
  if (end.kind === 'end') run.staged = data
  response.view ??= {
    type: textAt(input.panel, 'type'),
    title: '',
    state: 'error',
    error: { messageId: '', message: end.kind === 'refused' ? end.message : message },
  }
  return response
}

async function downloadPreview(input: PreviewRequest, run: Run, title: string): Promise<void> {
  const body = { ...requestOf(input, run, false), inspect: true, data: { stage: 'transformed' } }
  const lines: Line[] = []
  await readPreview(body, (line) => lines.push(line), new AbortController().signal)
  const { downloadData } = await import('../dashboards/sharing/csv')
  await downloadData(lines.find((line) => line.kind === 'panel')?.view, title, timeZone.peek())
}

const EMPTY_PREVIEW: Preview = { stages: [], values: {}, busy: false }

/** Keeps a preview of the size of `box` up to date. An option change waits for the pending response, and a new run cancels it. */
export function usePreview(input: PreviewRequest | undefined, box: { current: HTMLElement | null }): Preview {
  const [preview, setPreview] = useState(EMPTY_PREVIEW)
  const [frame, chooseFrame] = useState<number>()
  const frameKey = input && JSON.stringify([valueAt(input.panel, 'options.frameIndex'), input.panel['targets']])
  useLayoutEffect(() => chooseFrame(undefined), [frameKey])
  const [allRowsRequests, requestAllRows] = useState(0)
  const [footerFilters, filterFooter] = useState<TableFilter[]>([])
  const newest = useRef(input)
  newest.current = input && { ...input, frame, footerFilters, allRows: allRowsRequests > 0 }
  const follow = useRef(() => {})
  const key = input && JSON.stringify([queryFieldsOf(input.panel), input.range, input.variables, input.reloadKey, input.run?.id])
  useLayoutEffect(() => {
    setPreview((before) => (key ? { ...before, busy: true } : EMPTY_PREVIEW))
    if (!key) return undefined
    const control = new AbortController()
    const run: Run = {
      id: Math.random().toString(36).slice(2),
      width: box.current?.clientWidth || 1000,
      height: box.current?.clientHeight || 400,
      ...input?.run,
      staged: undefined,
    }
    let [isRequesting, isOutdated] = [false, false]
    const catchUp = async (): Promise<void> => {
      for (isRequesting = true; isOutdated && newest.current;) {
        isOutdated = false
        const response = await fetchPreview(newest.current, run, control.signal)
        if (control.signal.aborted) return
        setPreview((before) => ({ ...before, ...response, busy: false }))
      }
      isRequesting = false
    }
    follow.current = () => {
      isOutdated = true
      if (!isRequesting) void catchUp()
    }
    return () => control.abort()
  }, [key])
  useLayoutEffect(() => follow.current(), [JSON.stringify(input), frame, footerFilters, allRowsRequests])
  return useMemo(() => ({ ...preview, chooseFrame, filterFooter, loadAllRows: () => requestAllRows((count) => count + 1) }), [preview])
}
