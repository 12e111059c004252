// Components shared by the report list and the report page.
import type { JSX } from 'preact'
import { deleteReport, getReportingStatus, sendReport, setReportState, type Report, type Run, type Schedule } from '../../api/reports'
import type { Result } from '../../api/result'
import { url } from '../../app/router'
import { may, timeZone } from '../../app/session'
import { ask } from '../../ui/ask'
import { Banner } from '../../ui/banner'
import { Button } from '../../ui/button'
import { StateWord, type State } from '../../ui/glyph'
import { locale, msg, t, type PlainId } from '../../ui/i18n'
import { Menu, type MenuItem } from '../../ui/menu'
import { reportResult } from '../../ui/saving'
import type { Data } from '../../ui/usedata'
import { useLive } from '../../ui/uselive'
import { confirmAndDelete } from '../admin/deletion'
import more from 'icon:ellipsis-vertical'
import send from 'icon:send'

const POLL_MS = 5000

export const FREQUENCIES: Record<string, PlainId> = {
  hourly: msg('reports.hourly'),
  daily: msg('reports.daily'),
  weekly: msg('reports.weekly'),
  monthly: msg('reports.monthly'),
  last: msg('reports.monthEnd'),
  custom: msg('reports.custom'),
  once: msg('reports.once'),
  never: msg('reports.onDemand'),
}

const RUN_STATES: Record<string, [State, PlainId]> = {
  pending: ['info', msg('reports.pending')],
  sending: ['info', msg('reports.sending')],
  retrying: ['warning', msg('reports.retrying')],
  sent: ['ok', msg('reports.sent')],
  incomplete: ['warning', msg('reports.incomplete')],
  partial: ['warning', msg('reports.partial')],
  failed: ['down', msg('reports.failed')],
}

/** Adapts polling for `Loaded`, which shows an error instead of the previous value. */
export function usePolledReports<T>(load: (signal: AbortSignal) => Promise<Result<T>>): Data<T> {
  const live = useLive(load, POLL_MS)
  return { ...live, loading: live.at === 0 }
}

export const timeText = (at: number): string =>
  new Intl.DateTimeFormat(locale.value, { timeZone: timeZone.value, dateStyle: 'medium', timeStyle: 'short', hourCycle: 'h23' }).format(at)

function intervalText({ intervalFrequency, intervalAmount }: Schedule): string {
  if (intervalFrequency === 'hours') return t('reports.everyHours', intervalAmount)
  if (intervalFrequency === 'days') return t('reports.everyDays', intervalAmount)
  return intervalFrequency === 'weeks' ? t('reports.everyWeeks', intervalAmount) : t('reports.everyMonths', intervalAmount)
}

export function frequencyText(schedule: Schedule): string {
  const { frequency, workdaysOnly } = schedule
  const id = FREQUENCIES[frequency]
  const word = frequency === 'custom' ? intervalText(schedule) : id ? t(id) : frequency
  return workdaysOnly ? t('reports.onWorkdays', word) : word
}

export function RunState({ run }: { run: Run }): JSX.Element {
  const known = RUN_STATES[run.state]
  return <StateWord state={known?.[0] ?? 'unknown'} word={known ? t(known[1]) : run.state} />
}

const isPaused = (report: Report): boolean => report.state === 'paused' || report.state === 'draft'

export function ReportState({ report }: { report: Report }): JSX.Element {
  if (isPaused(report)) return <StateWord state="info" word={t('reports.paused')} />
  if (report.isUnlicensed) return <StateWord state="warning" word={t('reports.unlicensed')} />
  if (report.problem) return <StateWord state="down" word={t('reports.cannotRun')} />
  if (report.state === 'expired') return <StateWord state="info" word={t('reports.noRuns')} />
  return <StateWord state="ok" word={t('reports.scheduled')} />
}

/** Shows why reports are currently not sent, if that is the case. */
export function ReportingNotice(): JSX.Element | null {
  const status = usePolledReports(getReportingStatus).value
  if (!status) return null
  return (
    <>
      {!status.isLicensed && (
        <Banner state="warning" word={t('reports.needLicence')}>
          {status.licenceMessage} {t('reports.kept')}
        </Banner>
      )}
      {status.problem && (
        <Banner state="warning" word={t('reports.cannotSend')}>
          {status.problem}
        </Banner>
      )}
    </>
  )
}

type ActionProps = { report: Report; small?: boolean; onChanged: () => void; onDeleted: () => void }

export function ReportActions({ report, small = false, onChanged, onDeleted }: ActionProps): JSX.Element {
  const { id, name } = report
  const sendNow = async (): Promise<void> => {
    const question = { title: t('reports.sendTitle', name), effect: t('reports.sendEffect', report.recipients), act: t('reports.sendNow') }
    if (await ask(question)) await reportResult(sendReport(id), t('reports.queued', name), onChanged)
  }
  const pause: MenuItem = isPaused(report)
    ? { label: t('reports.resume'), run: () => void reportResult(setReportState(id, 'scheduled'), t('reports.resumed', name), onChanged) }
    : { label: t('reports.pause'), run: () => void reportResult(setReportState(id, 'paused'), t('reports.wasPaused', name), onChanged) }
  const edit: MenuItem = { kind: 'link', label: t('reports.edit'), href: url(`reports/edit/${id}`) }
  const remove: MenuItem = {
    label: t('browse.delete'),
    danger: true,
    run: () => void confirmAndDelete({ name, effect: t('reports.deleteEffect'), remove: () => deleteReport(id), onDone: onDeleted }),
  }
  const items = [...(may('reports:write') ? [edit, pause] : []), ...(may('reports:delete') ? [remove] : [])]
  return (
    <>
      {may('reports:send') && (
        <Button
          small={small}
          icon={send}
          label={t('reports.sendNow')}
          name={`${t('reports.sendNow')}: ${name}`}
          disabledReason={report.isUnlicensed ? t('reports.needLicence') : undefined}
          onClick={() => void sendNow()}
        />
      )}
      <Menu
        label={t('reports.actions', name)}
        items={items}
        trigger={(button) => <Button {...button} small={small} kind="ghost" icon={more} name={t('reports.actions', name)} />}
      />
    </>
  )
}
