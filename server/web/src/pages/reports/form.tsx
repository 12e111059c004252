import type { JSX } from 'preact'
import { mapResult } from '../../api/lists'
import { getDraft, saveReport, type ReportDraft } from '../../api/reports'
import { ok, type Result } from '../../api/result'
import { search } from '../../api/search'
import { navigate, place } from '../../app/router'
import { may, timeZone } from '../../app/session'
import { Check, SelectField, TextField } from '../../ui/field'
import { FormCard, useRecord } from '../../ui/formcard'
import { msg, t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { useData } from '../../ui/usedata'
import { NameField } from '../admin/cells'
import { nothingSelected } from '../admin/finders'
import { TextAreaField, labelledChoices } from '../alerting/forms/fields'
import type { SubpageParams } from '../area'
import { NotPermitted } from '../notpermitted'
import { DashboardFields } from './dashboardfields'
import { ReportingNotice } from './parts'
import { ScheduleFields, scheduleToSave } from './schedulefields'

const DAY_MS = 86_400_000
const ORIENTATIONS = { landscape: msg('reports.landscape'), portrait: msg('reports.portrait') }

/** Defaults to daily from tomorrow morning. `query` may set `dashboard`, `from`, `to` and `var-…`. */
async function newDraft(query: URLSearchParams, signal: AbortSignal): Promise<Result<ReportDraft>> {
  const uid = query.get('dashboard') ?? ''
  const variables = [...query.keys()].filter((key) => key.startsWith('var-')).map((key) => [key.slice('var-'.length), query.getAll(key)])
  const tomorrow = new Intl.DateTimeFormat('en-CA', { timeZone: timeZone.value }).format(Date.now() + DAY_MS)
  return mapResult(uid ? await search({ dashboardUIDs: [uid] }, signal) : ok([]), ([hit]) => ({
    id: 0,
    version: 0,
    name: hit?.title ?? '',
    recipients: '',
    replyTo: '',
    subject: '',
    message: '',
    schedule: {
      frequency: 'daily',
      startDate: `${tomorrow}T08:00`,
      endDate: '',
      intervalFrequency: '',
      intervalAmount: 0,
      workdaysOnly: false,
      timeZone: timeZone.value,
    },
    options: { orientation: 'landscape' },
    enableDashboardUrl: true,
    dashboards: [
      {
        dashboard: { uid, name: hit?.title ?? '' },
        timeRange: { from: query.get('from') ?? '', to: query.get('to') ?? '' },
        reportVariables: Object.fromEntries(variables),
      },
    ],
  }))
}

function ReportForm({ stored }: { stored: ReportDraft }): JSX.Element {
  const [draft, bind] = useRecord(stored)
  const shown = draft.dashboards[0]
  const save = (): Promise<Result<null>> | Result<null> =>
    shown?.dashboard.uid ? saveReport({ ...draft, schedule: scheduleToSave(draft.schedule) }) : nothingSelected(t('reports.dashboard'))
  return (
    <FormCard title={stored.id ? stored.name : t('reports.new')} value={draft} save={save} onSaved={() => navigate('reports')}>
      <NameField {...bind('name')} />
      <SelectField
        label={t('reports.orientation')}
        options={labelledChoices(ORIENTATIONS)}
        value={draft.options.orientation}
        onValue={(orientation) => bind('options').onValue({ orientation })}
      />
      {shown && <DashboardFields value={shown} onValue={(one) => bind('dashboards').onValue([one])} />}
      <h3>{t('reports.schedule')}</h3>
      <ScheduleFields {...bind('schedule')} />
      <h3>{t('reports.mail')}</h3>
      <TextField {...bind('recipients')} required label={t('reports.recipients')} help={t('reports.recipientsHelp')} />
      <TextField {...bind('replyTo')} label={t('reports.replyTo')} help={t('reports.optional')} />
      <TextField {...bind('subject')} maxLength={190} label={t('reports.subject')} help={t('reports.subjectHelp')} />
      <TextAreaField {...bind('message')} prose rows={3} label={t('reports.message')} />
      <Check label={t('reports.link')} checked={draft.enableDashboardUrl} onChecked={bind('enableDashboardUrl').onValue} />
      <p class="muted">{t('reports.ownerHelp')}</p>
    </FormCard>
  )
}

export function ReportFormPage({ params: { id } }: SubpageParams): JSX.Element {
  const stored = useData('report', (signal) => (id ? getDraft(Number(id), signal) : newDraft(place.peek().query, signal)))
  if (!may(id ? 'reports:write' : 'reports:create')) return <NotPermitted>{t('error.forbiddenDo')}</NotPermitted>
  return (
    <div class="stack">
      <ReportingNotice />
      <Loaded data={stored}>{(draft) => <ReportForm stored={draft} />}</Loaded>
    </div>
  )
}
