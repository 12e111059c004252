import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { timeZone } from '../../app/session'
import { rangeWords } from '../../dashboards/bar/rangewords'
import { quickRanges } from '../../dashboards/time/offers'
import { absoluteText, rangeProblem, resolveRange, shareable, zoomOut, type Instants, type RangeText } from '../../dashboards/time/range'
import type { TimeContext } from '../../dashboards/time/timetext'
import { dateTimeText } from '../../dashboards/time/zone'
import { isSame } from '../../editor/json'
import { Button } from '../../ui/button'
import { SelectField, TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import zoomOutIcon from 'icon:zoom-out'

/** One end of the range, a moment as a date. What is typed counts when the field is left. */
function TimeField({
  label,
  time,
  onTime,
  error,
}: {
  label: string
  time: string
  onTime: (time: string) => void
  error: string | undefined
}): JSX.Element {
  const shown = /^\d{11,14}$/.test(time) ? dateTimeText(Number(time), timeZone.value) : time
  const [typed, setTyped] = useState(shown)
  useEffect(() => setTyped(shown), [shown])
  return <TextField label={label} value={typed} onValue={setTyped} onChange={(event) => onTime(event.currentTarget.value)} error={error} />
}

export const presentTime = (): TimeContext => ({ now: Date.now(), zone: timeZone.value })

/** The range as it is at this moment. */
export function fixedRange(range: RangeText, change = (instants: Instants): Instants => instants): RangeText {
  const instants = resolveRange(range, presentTime())
  return instants ? absoluteText(change(instants)) : range
}

export function RangeFields({ range, onRange }: { range: RangeText; onRange: (range: RangeText) => void }): JSX.Element {
  const chosen = quickRanges.findIndex((one) => isSame(one, range))
  const ranges = [
    { value: '-1', text: t('explore.custom') },
    ...quickRanges.map((one, at) => ({ value: String(at), text: rangeWords(one) ?? one.from })),
  ]
  const problem = rangeProblem(range, presentTime())
  const typed = (part: Partial<RangeText>): void => onRange(shareable({ ...range, ...part }, presentTime()))
  return (
    <>
      <SelectField
        label={t('explore.range')}
        value={String(chosen)}
        options={ranges}
        onValue={(at) => onRange(quickRanges[Number(at)] ?? fixedRange(range))}
      />
      {chosen < 0 && (
        <TimeField
          label={t('time.from')}
          time={range.from}
          onTime={(from) => typed({ from })}
          error={problem && problem !== 'to' ? t('explore.rangeExpected') : undefined}
        />
      )}
      {chosen < 0 && (
        <TimeField
          label={t('time.to')}
          time={range.to}
          onTime={(to) => typed({ to })}
          error={problem === 'to' ? t('time.expectedTo') : undefined}
        />
      )}
      <Button
        icon={zoomOutIcon}
        name={t('explore.zoomOut')}
        onClick={() => onRange(fixedRange(range, (instants) => zoomOut(instants, 2, Date.now())))}
      />
    </>
  )
}
