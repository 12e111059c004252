import { Fragment, type ComponentChildren, type JSX } from 'preact'
import { getHistory, getReport, type Report, type Run } from '../../api/reports'
import { navigate, url } from '../../app/router'
import { Banner } from '../../ui/banner'
import { Card } from '../../ui/card'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { Blank } from '../../ui/states'
import { Table, type Column } from '../../ui/table'
import { EntryHeader } from '../admin/cells'
import type { SubpageParams } from '../area'
import { frequencyText, ReportActions, ReportingNotice, ReportState, RunState, timeText, usePolledReports } from './parts'

function Facts({ report }: { report: Report }): JSX.Element {
  const shown = report.dashboards[0]
  const variables = Object.entries(shown?.reportVariables ?? {}).map(([name, values]) => `${name} = ${values.join(', ')}`)
  const facts: [string, ComponentChildren][] = [
    [t('reports.state'), <ReportState key="state" report={report} />],
    [
      t('reports.dashboard'),
      shown?.dashboard.name && (
        <a key="dashboard" href={url(`d/${encodeURIComponent(shown.dashboard.uid)}`)}>
          {shown.dashboard.name}
        </a>
      ),
    ],
    [t('reports.timeRange'), shown?.timeRange.from ? `${shown.timeRange.from} – ${shown.timeRange.to}` : t('reports.asSaved')],
    [t('reports.variables'), variables.join('; ')],
    [t('reports.recipients'), report.recipients],
    [t('reports.schedule'), `${frequencyText(report.schedule)} (${report.schedule.timeZone})`],
    [t('reports.nextRun'), report.nextRunAt > 0 && timeText(report.nextRunAt)],
    [t('reports.owner'), report.ownerLogin],
  ]
  return (
    <dl class="card kv report-facts">
      {facts
        .filter(([, value]) => value)
        .map(([label, value]) => (
          <Fragment key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
    </dl>
  )
}

function detailsOf(run: Run): string {
  const error = run.reason ? `${run.error} (${run.reason})` : run.error
  return [error, run.retryAt > 0 && t('reports.retryAt', timeText(run.retryAt)), run.mayBeDuplicate && t('reports.duplicate')]
    .filter(Boolean)
    .join(' · ')
}

const runColumns = (): Column<Run>[] => [
  { id: 'time', title: t('reports.time'), cell: (run) => timeText(run.scheduledAt) },
  { id: 'state', title: t('reports.result'), cell: (run) => <RunState run={run} /> },
  { id: 'by', title: t('reports.startedBy'), hide: 'phone', cell: (run) => run.requestedBy || t('reports.schedule') },
  { id: 'to', title: t('reports.recipients'), hide: 'narrow', cell: (run) => run.recipients },
  { id: 'node', title: t('reports.node'), hide: 'narrow', cell: (run) => run.node },
  { id: 'attempts', title: t('reports.attempts'), number: true, hide: 'phone', cell: (run) => run.attempts },
  { id: 'details', title: t('states.details'), cell: (run) => <span class="report-cell">{detailsOf(run)}</span> },
]

export function ReportHistory({ params }: SubpageParams): JSX.Element {
  const id = Number(params['id'])
  const report = usePolledReports((signal) => getReport(id, signal))
  const history = usePolledReports((signal) => getHistory(id, signal))
  const again = (): void => {
    report.again()
    history.again()
  }
  const table = ({ runs }: { runs: Run[] }): JSX.Element =>
    runs.length > 0 ? (
      <Table label={t('reports.history')} columns={runColumns()} rows={runs} keyOf={(run) => run.id} />
    ) : (
      <Blank state="unknown" title={t('reports.notSentYet')} />
    )
  return (
    <Loaded data={report}>
      {(one) => (
        <div class="stack">
          <EntryHeader name={one.name}>
            <ReportActions report={one} onChanged={again} onDeleted={() => navigate('reports')} />
          </EntryHeader>
          <ReportingNotice />
          {one.problem && (
            <Banner state="down" word={t('reports.willFail')}>
              {one.problem}
            </Banner>
          )}
          <Facts report={one} />
          <Card title={t('reports.history')} class="records">
            <Loaded data={history}>{table}</Loaded>
          </Card>
        </div>
      )}
    </Loaded>
  )
}
