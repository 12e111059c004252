import type { JSX } from 'preact'
import { resolveTime } from '../../dashboards/time/timetext'
import { refreshMs } from '../../dashboards/urlstate'
import { ParsedField } from '../../pages/alerting/forms/fields'
import { choice, flag, list, numeric, multiSelect, text, type SettingOption } from '../../queries/form/setting'
import { SettingFields, type Editing as Edited } from '../../queries/form/settingfields'
import { msg, t } from '../../ui/i18n'
import { settingsOf, withSettings } from '../document/dashboarddraft'
import { useEditing } from '../editing'
import { objectAt, textAt, withValue } from '../json'
import { numbered } from './variablekinds'

const ABOUT = [
  text('description', msg('edit.description'), { wide: true }),
  multiSelect('tags', msg('edit.tags')),
  choice('graphTooltip', msg('edit.cursor'), numbered(msg('edit.cursorOff'), msg('edit.cursorLine'), msg('edit.cursorTips'))),
  flag('editable', msg('edit.editable'), { defaultValue: true, wide: true }),
]
const TIME = [
  choice('timezone', msg('edit.zone'), [
    ['', msg('edit.readers')],
    ['browser', msg('edit.browsers')],
    ['utc'],
    ...Intl.supportedValuesOf('timeZone').map((zone): SettingOption => [zone]),
  ]),
  choice('weekStart', msg('edit.weekStart'), {
    '': msg('edit.readers'),
    monday: msg('edit.monday'),
    saturday: msg('edit.saturday'),
    sunday: msg('edit.sunday'),
  }),
  numeric('fiscalYearStartMonth', msg('edit.fiscal'), {
    defaultValue: 1,
    bounds: [1, 12],
    shape: {
      read: (month) => (typeof month === 'number' ? month + 1 : undefined),
      write: (month) => (typeof month === 'number' ? Math.round(month) - 1 : undefined),
    },
  }),
  multiSelect('timepicker.refresh_intervals', msg('edit.refreshChoices'), { example: '10s, 1m, 5m', wide: true }),
  flag('timepicker.hidden', msg('edit.hidePicker')),
  list(
    'timepicker.quick_ranges',
    msg('edit.rangeChoices'),
    [text('display', msg('edit.name')), text('from', msg('edit.from')), text('to', msg('edit.to'))],
    { add: [msg('edit.addRange'), () => ({ display: '', from: 'now-1h', to: 'now' })], order: 'manual' },
  ),
]

const isValidTime = (typed: string): boolean => resolveTime(typed, { now: Date.now(), zone: 'UTC' }) !== null
const isValidInterval = (typed: string): boolean => refreshMs(typed) !== null

export function General(): JSX.Element {
  const editing = useEditing()
  const edited: Edited = {
    value: settingsOf(editing.draft.value),
    onValue: (next, key) => editing.change(t('edit.editSettings'), (draft) => withSettings(draft, next), { key }),
  }
  const timed = { ...edited.value, time: { from: 'now-6h', to: 'now', ...objectAt(edited.value, 'time') } }
  const checked = (path: string, label: string, fits: (typed: string) => boolean, expected: string): JSX.Element => (
    <ParsedField
      label={label}
      expected={expected}
      value={edited.value[path] === false ? '' : textAt(timed, path)}
      show={String}
      parse={(typed) => (fits(typed) ? typed : undefined)}
      onValue={(next) => edited.onValue(withValue(path.startsWith('time.') ? timed : edited.value, path, next), path)}
    />
  )
  const [timeExpected, intervalExpected] = [t('edit.momentExpected'), t('edit.periodExpected')]
  return (
    <>
      {checked('title', t('edit.title'), Boolean, t('edit.required', t('edit.title')))}
      <SettingFields settings={ABOUT} {...edited} />
      <h2>{t('edit.time')}</h2>
      <div class="edit-pair">
        {checked('time.from', t('edit.from'), isValidTime, timeExpected)}
        {checked('time.to', t('edit.to'), isValidTime, timeExpected)}
        {checked('refresh', t('edit.refresh'), isValidInterval, intervalExpected)}
        {checked('timepicker.nowDelay', t('edit.nowDelay'), isValidInterval, intervalExpected)}
      </div>
      <SettingFields settings={TIME} {...edited} />
    </>
  )
}
