import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import type { LogLine, LogsBody, PanelView, TimeSeriesBody } from '../../api/panelview'
import { absoluteText, type Instants, type RangeText } from '../../dashboards/time/range'
import { listAt, textAt } from '../../editor/json'
import { PanelBody } from '../../panels/body'
import { Drawing } from '../../queries/drawing'
import { SearchableSelect } from '../../queries/form/controls'
import type { Editing } from '../../queries/form/settingfields'
import { graphOfLines } from '../../queries/frameviews'
import { Button } from '../../ui/button'
import { TextField } from '../../ui/field'
import { countText } from '../../ui/format'
import { t } from '../../ui/i18n'
import { plainChoices } from '../alerting/forms/fields'

const BARS = 60
const LEVEL_COLOURS: Record<string, string> = { critical: 'purple', error: 'red', warning: 'orange', info: 'green', debug: 'blue' }

/** A limit may have cut the lines off, so empty bars beyond them would not be true. */
function spanOf(lines: LogLine[], range: Instants): Instants {
  const [from, to] = lines.reduce(([first, last], { time }) => [Math.min(first, time), Math.max(last, time)], [range.to, range.from])
  return to - from >= BARS ? { from, to } : range
}

/** The log volume over the time range, by level. */
function volumeOf(lines: LogLine[], range: Instants): TimeSeriesBody | undefined {
  const step = (range.to - range.from) / BARS
  const counts = new Map<string, number[]>()
  for (const { level, time } of lines) {
    const [bars, at] = [
      counts.get(level) ?? Array.from({ length: BARS }, () => 0),
      Math.min(BARS - 1, Math.max(0, Math.floor((time - range.from) / step))),
    ]
    bars[at] = (bars[at] ?? 0) + 1
    counts.set(level, bars)
  }
  const times = Array.from({ length: BARS }, (_, at) => range.from + (at + 0.5) * step)
  const graph = graphOfLines(
    [...counts].map(([name, values]) => ({ name, times, values: values.map((count) => count || null) })),
    range,
  )
  return (
    graph && {
      ...graph,
      series: graph.series.map((one) => ({
        ...one,
        colour: LEVEL_COLOURS[one.name] ?? 'text',
        draw: 'bars',
        fill: 0.8,
        points: 'never',
        stack: { group: 'A', mode: 'normal' },
      })),
    }
  )
}

const pairsOf = (line: LogLine): string[] =>
  Object.entries({ ...line.labels, level: line.level }).map(([name, value]) => `${name}=${value}`)

/** The loaded log lines. The text and label filters run in the browser, without a new query. */
export function LogLines({
  view,
  logs,
  range,
  look: { value: style, onValue },
  onRange,
}: {
  view: PanelView
  logs: LogsBody
  range: Instants
  look: Editing
  onRange: (range: RangeText) => void
}): JSX.Element {
  const search = textAt(style, 'search')
  const chosen = useMemo(() => listAt(style, 'labels').map((pair) => textAt(pair)), [style])
  const pairs = useMemo(() => plainChoices([...new Set(logs.lines.flatMap(pairsOf))].toSorted()), [logs])
  const lines = useMemo(() => {
    // Values of the same label are combined with OR.
    const labelCount = new Set(chosen.map((pair) => pair.split('=')[0])).size
    return logs.lines.filter(
      (line) =>
        line.text.toLowerCase().includes(search.toLowerCase()) &&
        pairsOf(line).filter((pair) => chosen.includes(pair)).length === labelCount,
    )
  }, [logs, search, chosen])
  const timeseries = useMemo(() => volumeOf(lines, spanOf(logs.lines, range)), [lines])
  // Lines in the oldest millisecond may have been cut off, so the next query includes that millisecond.
  const oldest = logs.lines.reduce((earliest, line) => Math.min(earliest, line.time + 1), range.to)
  const [shown, loaded] = [countText(lines.length), countText(logs.lines.length)]
  return (
    <>
      <div class="explore-row">
        <TextField label={t('explore.findInLines')} value={search} onValue={(next) => onValue({ ...style, search: next })} />
        <SearchableSelect
          multi
          label={t('explore.levelAndLabels')}
          options={pairs}
          selected={chosen}
          onSelect={(next) => onValue({ ...style, labels: next })}
        />
        <Button
          label={t('explore.olderLines')}
          onClick={() => onRange(absoluteText({ from: oldest - (range.to - range.from), to: oldest }))}
        />
        <span class="soft caption" role="status">
          {view.notices?.length ? t('explore.linesOfAtLeast', shown, loaded) : t('explore.linesShown', shown, loaded)}
        </span>
      </div>
      {timeseries && (
        <div class="explore-volume">
          <PanelBody view={{ ...view, timeseries }} title={t('explore.linesOverTime')} panelKey="volume" tabular={false} />
        </div>
      )}
      <Drawing view={{ ...view, logs: { ...logs, lines } }} title={t('panelType.logs')} onRetry={() => {}} />
    </>
  )
}
