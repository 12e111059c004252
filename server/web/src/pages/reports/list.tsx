import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { listReports, type Report } from '../../api/reports'
import { url } from '../../app/router'
import { may } from '../../app/session'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { Loaded } from '../../ui/loaded'
import { Blank } from '../../ui/states'
import { Table, type Column } from '../../ui/table'
import { actionsColumn, NameCell } from '../admin/cells'
import { frequencyText, ReportActions, ReportingNotice, ReportState, RunState, timeText, usePolledReports } from './parts'
import plus from 'icon:plus'
import searchIcon from 'icon:search'
import scheduleIcon from 'icon:calendar-clock'

const TwoLines = ({ first, second }: { first: JSX.Element | string; second: string }): JSX.Element => (
  <span class="report-cell">
    {first}
    {second && <span class="soft caption">{second}</span>}
  </span>
)

const columnsOf = (again: () => void): Column<Report>[] => [
  {
    id: 'name',
    title: t('table.name'),
    cell: (one) => (
      <TwoLines
        first={
          <span class="report-name">
            <NameCell name={one.name} path={`reports/${one.id}`} />
          </span>
        }
        second={one.dashboards[0]?.dashboard.name ?? ''}
      />
    ),
  },
  { id: 'state', title: t('reports.state'), cell: (one) => <TwoLines first={<ReportState report={one} />} second={one.problem} /> },
  {
    id: 'schedule',
    title: t('reports.schedule'),
    hide: 'phone',
    cell: (one) => (
      <TwoLines first={frequencyText(one.schedule)} second={one.nextRunAt ? t('reports.nextAt', timeText(one.nextRunAt)) : ''} />
    ),
  },
  {
    id: 'last',
    title: t('reports.lastRun'),
    cell: ({ lastRun }) => (lastRun ? <TwoLines first={<RunState run={lastRun} />} second={timeText(lastRun.scheduledAt)} /> : '–'),
  },
  { id: 'owner', title: t('reports.owner'), hide: 'narrow', cell: (one) => one.ownerLogin || '–' },
  { ...actionsColumn<Report>((one) => <ReportActions small report={one} onChanged={again} onDeleted={again} />), hide: 'phone' },
]

export function ReportList(): JSX.Element {
  const reports = usePolledReports(listReports)
  const [typed, setTyped] = useState('')
  const matches = (one: Report): boolean =>
    [one.name, one.recipients, one.ownerLogin, one.dashboards[0]?.dashboard.name]
      .join('\n')
      .toLowerCase()
      .includes(typed.trim().toLowerCase())
  const table = (all: Report[]): JSX.Element => {
    const rows = all.filter(matches).toSorted((one, other) => one.name.localeCompare(other.name))
    if (rows.length > 0)
      return <Table label={t('reports.title')} columns={columnsOf(reports.again)} rows={rows} keyOf={(one) => String(one.id)} />
    return (
      <Blank state="unknown" icon={scheduleIcon} title={all.length > 0 ? t('browse.noneFound') : t('reports.none')}>
        {all.length === 0 && t('reports.about')}
      </Blank>
    )
  }
  return (
    <div class="stack">
      <ReportingNotice />
      <div class="row wrap">
        <label class="input list-search">
          <Icon of={searchIcon} class="i-s" />
          <input
            type="search"
            aria-label={t('paged.search', t('reports.title'))}
            placeholder={t('choice.search')}
            value={typed}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </label>
        <span class="grow" />
        {may('reports:create') && (
          <a class="btn primary" href={url('reports/new')}>
            <Icon of={plus} />
            {t('reports.new')}
          </a>
        )}
      </div>
      <div class="card records">
        <Loaded data={reports}>{table}</Loaded>
      </div>
    </div>
  )
}
