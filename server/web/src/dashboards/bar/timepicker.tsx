import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { visited } from '../../live/viewstream'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { later } from '../../ui/later'
import { Popover } from '../../ui/popover'
import { useDashboard } from '../context'
import { rangeTitle } from './rangewords'
import type { TimeControl } from './timecontrol'
import calendarIcon from 'icon:clock'
import chevronIcon from 'icon:chevron-down'

const useRangeChoice = later(() => import('./rangechoice'))

/** A range in words, and behind it everything to change it. Needs no dashboard. `preload` fetches that code before it is opened. */
export function RangePicker({ control, plain = false, preload = true }: { control: TimeControl; plain?: boolean; preload?: boolean }): JSX.Element {
  const anchor = useRef<HTMLButtonElement | null>(null)
  const [open, setOpen] = useState(false)
  const { words, moments } = rangeTitle(control.range, control.instants, control.zone, Date.now())
  const close = () => setOpen(false)
  const Choice = useRangeChoice(open || preload)
  return (
    <>
      <Button
        ref={(element: HTMLButtonElement | null) => { anchor.current = element }} icon={calendarIcon} after={chevronIcon} class="time-button" aria-haspopup="dialog" aria-expanded={open ? 'true' : 'false'} onClick={() => setOpen(!open)}
        label={<><b class="strong clip">{words || moments}</b>{words && !plain && ' '}{words && !plain && <span class="soft hide-narrow">{moments}</span>}</>} name={`${t('time.range')}: ${words} ${moments}`}
      />
      {open && Choice && <Popover anchor={anchor.current} onClose={close} align="end" label={t('time.range')} class="time-popover"><Choice control={control} onDone={close} /></Popover>}
    </>
  )
}

/** The range of the dashboard. */
export function TimePicker({ plain = false }: { plain?: boolean }): JSX.Element {
  const { range, instants, zone, session, url, setRange, change } = useDashboard()
  const line = session.dashboard.value
  const control: TimeControl = {
    range: range.value, instants: instants.value, zone: zone.value, weekStart: line?.weekStart ?? 1, quickRanges: line?.quickRanges, onRange: setRange,
    zoneChoice: { chosen: url.value.timezone ?? '', onZone: (timezone) => change({ timezone: timezone || null }) },
    comparison: visited.path ? undefined : { chosen: url.value.compareWith ?? '', onPeriod: (compareWith) => change({ compareWith }) },
  }
  // Fetched when the panels are drawn: it opens at once, also when the node has gone.
  return <RangePicker control={control} plain={plain} preload={session.ready.value} />
}
