// Scheduled reports.
import type { Report as Written, ReportingStatus, ReportRun } from '../../generated/api'
import { request } from './client'
import {
  array,
  boolean,
  isRecord,
  number,
  object,
  optional,
  record,
  string,
  withDefault,
  type Decoded,
  type Decoder,
  type Reads,
} from './decode'
import { sendWrite } from './lists'
import type { Result } from './result'

const text = withDefault(string, '')
const count = withDefault(number, 0)
const flag = withDefault(boolean, false)
const values: Decoder<string[]> = (value, field) => array(string)([value].flat(), field)

const run = object({
  id: string,
  scheduledAt: number,
  requestedBy: text,
  recipients: string,
  state: string,
  attempts: number,
  mayBeDuplicate: flag,
  node: text,
  retryAt: count,
  error: text,
  reason: text,
} satisfies Reads<ReportRun>)
const scheduleFields = object({
  startDate: text,
  endDate: text,
  frequency: string,
  intervalFrequency: text,
  intervalAmount: count,
  workdaysOnly: flag,
  timeZone: text,
})
/** The API has a second spelling of the frequency `last`. */
const schedule: typeof scheduleFields = (value, field) =>
  scheduleFields(isRecord(value) && value['dayOfMonth'] === 'last' ? { ...value, frequency: 'last' } : value, field)
const reportDashboard = object({
  dashboard: object({ uid: string, name: text }),
  timeRange: withDefault(object({ from: text, to: text }), { from: '', to: '' }),
  reportVariables: withDefault(record(values), {}),
})
const definition = {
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
}
const draft = object(definition)
const report = object({
  ...definition,
  state: text,
  ownerLogin: text,
  nextRunAt: count,
  isUnlicensed: flag,
  problem: text,
  lastRun: optional(run),
} satisfies Partial<Record<keyof Written, unknown>>)
const status = object({ isLicensed: boolean, licenceMessage: string, problem: text } satisfies Reads<ReportingStatus>)

export type Run = Decoded<typeof run>
export type Schedule = Decoded<typeof schedule>
export type ReportDashboard = Decoded<typeof reportDashboard>
/** A new report has the id 0. */
export type ReportDraft = Decoded<typeof draft>
export type Report = Decoded<typeof report>
export type ReportingState = Decoded<typeof status>

export const listReports = (signal: AbortSignal): Promise<Result<Report[]>> => request('api/reports', array(report), { signal })
export const getReport = (id: number, signal: AbortSignal): Promise<Result<Report>> => request(`api/reports/${id}`, report, { signal })
export const getDraft = (id: number, signal: AbortSignal): Promise<Result<ReportDraft>> => request(`api/reports/${id}`, draft, { signal })
export const getReportingStatus = (signal: AbortSignal): Promise<Result<ReportingState>> =>
  request('api/reports/status', status, { signal })
export const getHistory = (id: number, signal: AbortSignal): Promise<Result<{ runs: Run[] }>> =>
  request(`api/reports/${id}/history`, object({ runs: array(run) }), { signal })

export const saveReport = ({ id, ...body }: ReportDraft): Promise<Result<null>> =>
  id ? sendWrite('PUT', `api/reports/${id}`, body) : sendWrite('POST', 'api/reports', body)
export const setReportState = (id: number, state: 'scheduled' | 'paused'): Promise<Result<null>> =>
  sendWrite('PATCH', `api/reports/${id}`, { state })
export const deleteReport = (id: number): Promise<Result<null>> => sendWrite('DELETE', `api/reports/${id}`)
export const sendReport = (id: number): Promise<Result<null>> => sendWrite('POST', 'api/reports/email', { id, useEmailsFromReport: true })
