import type { JSX } from 'preact'
import { t } from '../../ui/i18n'
import { DASHBOARD_TABS } from '../admin/tabs'
import { Area, type SubpageRoute } from '../area'
import { ReportFormPage } from './form'
import { ReportHistory } from './history'
import { ReportList } from './list'
import './reports.css'

const ROUTES: SubpageRoute[] = [
  { pattern: 'reports', tab: 'reports', component: ReportList },
  { pattern: 'reports/new', tab: 'reports', component: ReportFormPage },
  { pattern: 'reports/edit/:id', tab: 'reports', component: ReportFormPage },
  { pattern: 'reports/:id', tab: 'reports', component: ReportHistory },
]

export default function ReportsPage(): JSX.Element {
  return <Area name="reports" title={t('nav.dashboards')} tabs={DASHBOARD_TABS} routes={ROUTES} />
}
