import type { JSX } from 'preact'
import type { Schedule } from '../../api/reports'
import { Check, Field, SelectField, TextField } from '../../ui/field'
import { msg, t } from '../../ui/i18n'
import { Picker } from '../../ui/picker'
import { plainChoices, labelledChoices, type ValueProps } from '../alerting/forms/fields'
import { FREQUENCIES } from './parts'

const INTERVALS = { hours: msg('reports.hours'), days: msg('reports.days'), weeks: msg('reports.weeks'), months: msg('reports.months') }
const hasWorkdays = ({ frequency, intervalFrequency }: Schedule): boolean =>
  ['hourly', 'daily', 'hours', 'days'].includes(frequency === 'custom' ? intervalFrequency : frequency)

/** Without its offset, a date is a local time in the selected time zone. */
const localTime = (date: string): string => date.slice(0, '2027-01-31T08:00'.length)

export const scheduleToSave = (schedule: Schedule): Schedule => ({
  ...schedule,
  startDate: localTime(schedule.startDate),
  endDate: ['once', 'never'].includes(schedule.frequency) ? '' : localTime(schedule.endDate),
  workdaysOnly: schedule.workdaysOnly && hasWorkdays(schedule),
})

function DateField({
  value,
  onValue,
  required,
  ...about
}: ValueProps<string> & { label: string; help: string; required?: boolean }): JSX.Element {
  return (
    <Field {...about}>
      {(ids) => (
        <input
          {...ids}
          class="input"
          type="datetime-local"
          required={required}
          value={localTime(value)}
          onInput={(event) => onValue(event.currentTarget.value)}
        />
      )}
    </Field>
  )
}

export function ScheduleFields({ value, onValue }: ValueProps<Schedule>): JSX.Element {
  const bind = <Key extends keyof Schedule>(key: Key): ValueProps<Schedule[Key]> => ({
    value: value[key],
    onValue: (next) => onValue({ ...value, [key]: next }),
  })
  const setFrequency = (frequency: string): void =>
    onValue({ ...value, frequency, intervalFrequency: value.intervalFrequency || 'weeks', intervalAmount: value.intervalAmount || 2 })
  return (
    <>
      <div class="form">
        <SelectField label={t('reports.frequency')} options={labelledChoices(FREQUENCIES)} value={value.frequency} onValue={setFrequency} />
        <Picker
          label={t('reports.timeZone')}
          options={plainChoices([...new Set(['UTC', ...Intl.supportedValuesOf('timeZone')])])}
          value={{ value: value.timeZone, text: value.timeZone }}
          onValue={(zone) => bind('timeZone').onValue(zone.value)}
        />
      </div>
      {value.frequency === 'custom' && (
        <div class="form">
          <TextField
            label={t('reports.every')}
            type="number"
            required
            min={1}
            value={value.intervalAmount ? String(value.intervalAmount) : ''}
            onValue={(text) => bind('intervalAmount').onValue(Number(text))}
          />
          <SelectField {...bind('intervalFrequency')} label={t('reports.unit')} options={labelledChoices(INTERVALS)} />
        </div>
      )}
      {value.frequency !== 'never' && (
        <div class="form">
          <DateField {...bind('startDate')} required label={t('reports.start')} help={t('reports.startHelp')} />
          {value.frequency !== 'once' && <DateField {...bind('endDate')} label={t('reports.end')} help={t('reports.optional')} />}
        </div>
      )}
      {hasWorkdays(value) && <Check label={t('reports.workdays')} checked={value.workdaysOnly} onChecked={bind('workdaysOnly').onValue} />}
    </>
  )
}
