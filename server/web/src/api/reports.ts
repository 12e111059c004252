// Scheduled reports.
import * as Api from '../../generated/decoders'
import { request } from './client'
import { array, boolean, number, object, record, string, withDefault, type Decoded, type Decoder, refined, sparse } from './decode'
import { sendWrite } from './lists'
import { ok, type Result } from './result'

const text = withDefault(string, '')
const count = withDefault(number, 0)
const flag = withDefault(boolean, false)
const values: Decoder<string[]> = (value, field) => array(string)([value].flat(), field)

/** The API has a second spelling of the frequency `last`. */
const schedule: Decoder<Omit<Api.ReportSchedule, 'dayOfMonth'>> = (value, field) => {
  const decoded = Api.ReportSchedule(value, field)
  if (!decoded.ok) return decoded
  const { dayOfMonth, ...rest } = decoded.value
  return ok(dayOfMonth === 'last' ? { ...rest, frequency: 'last' } : rest)
}
const reportDashboard = object({
  dashboard: object({ uid: string, name: text }),
  timeRange: sparse(Api.ReportTimeRange, {}),
  reportVariables: withDefault(record(values), {}),
})
/** Only what the form edits, because it is sent back. */
const draft = object({
  id: number,
  version: count,
  name: string,
  recipients: string,
  replyTo: text,
  subject: text,
  message: text,
  schedule,
  options: object({ orientation: text }),
  enableDashboardUrl: flag,
  dashboards: array(reportDashboard),
})
const report = refined(Api.Report, { schedule, dashboards: array(reportDashboard) })

export type Run = Api.ReportRun
export type Schedule = Decoded<typeof schedule>
export type ReportDashboard = Decoded<typeof reportDashboard>
/** A new report has the id 0. */
export type ReportDraft = Decoded<typeof draft>
export type Report = Decoded<typeof report>
export type ReportingState = Api.ReportingStatus

export const listReports = (signal: AbortSignal): Promise<Result<Report[]>> => request('api/reports', array(report), { signal })
export const getReport = (id: number, signal: AbortSignal): Promise<Result<Report>> => request(`api/reports/${id}`, report, { signal })
export const getDraft = (id: number, signal: AbortSignal): Promise<Result<ReportDraft>> => request(`api/reports/${id}`, draft, { signal })
export const getReportingStatus = (signal: AbortSignal): Promise<Result<ReportingState>> =>
  request('api/reports/status', Api.ReportingStatus, { signal })
export const getHistory = (id: number, signal: AbortSignal): Promise<Result<{ runs: Run[] }>> =>
  request(`api/reports/${id}/history`, Api.ReportRunList, { signal })

export const saveReport = ({ id, ...body }: ReportDraft): Promise<Result<null>> =>
  id ? sendWrite('PUT', `api/reports/${id}`, body) : sendWrite('POST', 'api/reports', body)
export const setReportState = (id: number, state: 'scheduled' | 'paused'): Promise<Result<null>> =>
  sendWrite('PATCH', `api/reports/${id}`, { state })
export const deleteReport = (id: number): Promise<Result<null>> => sendWrite('DELETE', `api/reports/${id}`)
export const sendReport = (id: number): Promise<Result<null>> => sendWrite('POST', 'api/reports/email', { id, useEmailsFromReport: true })
