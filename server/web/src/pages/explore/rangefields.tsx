import type { JSX } from 'preact'
import { reader, timeZone } from '../../app/session'
import { RangePicker } from '../../dashboards/bar/timepicker'
import { absoluteText, resolveRange, shift, zoomOut, type Instants, type RangeText } from '../../dashboards/time/range'
import type { TimeContext } from '../../dashboards/time/timetext'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import earlierIcon from 'icon:chevron-left'
import laterIcon from 'icon:chevron-right'
import zoomOutIcon from 'icon:zoom-out'

const WEEK_STARTS: Record<string, number> = { sunday: 0, saturday: 6 }

export const presentTime = (): TimeContext => ({
  now: Date.now(),
  zone: timeZone.value,
  weekStart: WEEK_STARTS[reader.value.weekStart ?? ''],
})

/** Resolves the range to absolute times. */
export function fixedRange(range: RangeText, now: number, change = (instants: Instants): Instants => instants): RangeText {
  const instants = resolveRange(range, { ...presentTime(), now })
  return instants ? absoluteText(change(instants)) : range
}

export function RangeFields({ range, onRange }: { range: RangeText; onRange: (range: RangeText) => void }): JSX.Element {
  const { now, zone, weekStart = 1 } = presentTime()
  const instants = resolveRange(range, presentTime())
  const move = (direction: -1 | 1): void => onRange(fixedRange(range, Date.now(), (shown) => shift(shown, direction, Date.now())))
  return (
    <>
      <span class="group">
        <Button icon={earlierIcon} name={t('keys.earlier')} onClick={() => move(-1)} />
        <RangePicker plain control={{ range, instants: instants ?? { from: now, to: now }, zone, weekStart, onRange }} />
        <Button icon={laterIcon} name={t('keys.later')} onClick={() => move(1)} />
        <Button
          icon={zoomOutIcon}
          name={t('explore.zoomOut')}
          onClick={() => onRange(fixedRange(range, Date.now(), (shown) => zoomOut(shown, 2, Date.now())))}
        />
      </span>
      {!instants && (
        <span class="field-error" role="alert">
          {t('explore.rangeExpected')}
        </span>
      )}
    </>
  )
}
