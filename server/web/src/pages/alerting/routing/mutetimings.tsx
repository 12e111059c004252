import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { timeIntervalsOf, type TimeInterval, type MuteTiming, type Policy } from '../../../api/alertrouting'
import { Button } from '../../../ui/button'
import { Card } from '../../../ui/card'
import { TextField } from '../../../ui/field'
import { t } from '../../../ui/i18n'
import { withEmptyOption } from '../forms/choices'
import { ListField, ParsedField, PickField, plainChoices, type ValueProps } from '../forms/fields'
import { Repeated } from '../forms/repeated'
import { FormDialog, validationFailure } from '../../../ui/saving'
import { actionsColumn, Rows } from '../parts'
import { editConfig, mayEditRouting, nameError, putAt, withRouting, type ConfigEdit } from './configedit'
import { EntryActions, useTrashWarning } from './entryactions'
import type { ConfigProps } from './configprops'
import { allPolicies, mapPolicies } from './policypaths'
import { parseTimes, splitAtMidnight, type Times } from './timeranges'
import { timeZone } from '../../../app/session'
import { zoneName } from '../../../dashboards/time/zone'
import { ExportMenu } from '../exportmenu'
import plusIcon from 'icon:plus'

const timesText = (times: Times): string => times.map((one) => `${one.start_time}-${one.end_time}`).join(', ')
const timeIntervalText = (one: TimeInterval): string =>
  [one.weekdays, one.days_of_month, one.months, one.years, timesText(one.times ?? []), one.location].flat().filter(Boolean).join(', ') ||
  t('alerting.always')

const newInterval = (): TimeInterval => (zoneName(timeZone.value) === 'UTC' ? {} : { location: zoneName(timeZone.value) })

const muteTimingEdit = (name: string, next: MuteTiming | undefined): ConfigEdit => ({
  part: (config) => config.alertmanager_config.mute_time_intervals.find((one) => one.name === name),
  apply: (config) => {
    const { mute_time_intervals: all, route } = config.alertmanager_config
    const renamed = (names: string[] | undefined) => names?.map((one) => (one === name && next ? next.name : one))
    return withRouting(config, {
      mute_time_intervals: putAt(
        all,
        all.findIndex((one) => one.name === name),
        next,
      ),
      route: mapPolicies(route, (one) => ({
        ...one,
        mute_time_intervals: renamed(one.mute_time_intervals),
        active_time_intervals: renamed(one.active_time_intervals),
      })),
    })
  },
})

export function MuteTimings({ config, routing, draft }: ConfigProps & { draft: Policy }): JSX.Element {
  const [edited, setEdited] = useState<MuteTiming>()
  const trashWarning = useTrashWarning('muteTimings')
  const used = new Set(
    [routing.route, draft].flatMap(allPolicies).flatMap((one) => [one.mute_time_intervals, one.active_time_intervals].flat()),
  )
  return (
    <Card
      title={t('alerting.timings')}
      aside={
        mayEditRouting() && (
          <span class="row wrap">
            {routing.mute_time_intervals.length > 0 && <ExportMenu small of="muteTimings" />}
            <Button
              small
              icon={plusIcon}
              label={t('alerting.newTiming')}
              onClick={() => setEdited({ name: '', time_intervals: [newInterval()] })}
            />
          </span>
        )
      }
    >
      <Rows
        label={t('alerting.timings')}
        rows={routing.mute_time_intervals}
        none={t('alerting.noTimings')}
        columns={[
          { id: 'name', title: t('alerting.name'), cell: (one) => <b class="strong alert-why">{one.name}</b> },
          {
            id: 'when',
            title: t('alerting.when'),
            cell: (one) => <span class="alert-why">{timeIntervalsOf(one).map(timeIntervalText).join('; ')}</span>,
          },
          actionsColumn<MuteTiming>((one) => (
            <EntryActions
              {...one}
              isUsed={used.has(one.name)}
              warning={trashWarning(one.name)}
              onEdit={() => setEdited(one)}
              onDelete={() => editConfig(config, muteTimingEdit(one.name, undefined))}
            />
          )),
        ]}
      />
      {edited && <MuteTimingForm config={config} routing={routing} first={edited} onClose={() => setEdited(undefined)} />}
    </Card>
  )
}

function MuteTimingForm({ config, routing, first, onClose }: ConfigProps & { first: MuteTiming; onClose: () => void }): JSX.Element {
  const [name, setName] = useState(first.name)
  const [intervals, setIntervals] = useState(timeIntervalsOf(first))
  const split = splitAtMidnight(intervals)
  return (
    <FormDialog
      title={first.name ? t('alerting.editNamed', first.name) : t('alerting.newTiming')}
      save={() =>
        split
          ? editConfig(config, muteTimingEdit(first.name, { name: name.trim(), time_intervals: split, renamedFrom: first.name }))
          : validationFailure(t('alerting.midnightWithDates'))
      }
      onClose={onClose}
    >
      <TextField
        required
        label={t('alerting.name')}
        value={name}
        onValue={setName}
        error={nameError(
          name,
          first.name,
          routing.mute_time_intervals.map((one) => one.name),
        )}
      />
      <Repeated<TimeInterval>
        boxed
        legend={t('alerting.periods')}
        add={t('alerting.addPeriod')}
        drop={t('alerting.remove')}
        initial={newInterval()}
        value={intervals}
        onValue={setIntervals}
      >
        {(one, change) => <TimeIntervalFields value={one} onValue={change} />}
      </Repeated>
    </FormDialog>
  )
}

const TimeIntervalFields = ({ value: one, onValue: change }: ValueProps<TimeInterval>): JSX.Element => (
  <>
    <div class="alert-fields">
      <ParsedField
        label={t('alerting.times')}
        placeholder="22:00-06:00"
        value={one.times ?? []}
        onValue={(times) => change({ ...one, times: times.length > 0 ? times : undefined })}
        show={timesText}
        parse={parseTimes}
        expected={t('alerting.timesExpected')}
      />
      <ListField
        label={t('alerting.weekdays')}
        placeholder="monday:friday, sunday"
        value={one.weekdays}
        onValue={(weekdays) => change({ ...one, weekdays })}
      />
      <PickField
        label={t('alerting.zone')}
        value={one.location ?? ''}
        onValue={(location) => change({ ...one, location: location || undefined })}
        options={withEmptyOption('UTC', plainChoices(Intl.supportedValuesOf('timeZone')))}
      />
    </div>
    <div class="alert-fields">
      <ListField
        label={t('alerting.days')}
        placeholder="1:5, -1"
        value={one.days_of_month}
        onValue={(days) => change({ ...one, days_of_month: days })}
      />
      <ListField
        label={t('alerting.months')}
        placeholder="1:3, december"
        value={one.months}
        onValue={(months) => change({ ...one, months })}
      />
      <ListField label={t('alerting.years')} placeholder="2030:2032" value={one.years} onValue={(years) => change({ ...one, years })} />
    </div>
  </>
)
