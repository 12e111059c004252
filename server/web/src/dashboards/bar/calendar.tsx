import type { JSX } from 'preact'
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { announce } from '../../ui/announce'
import { Button } from '../../ui/button'
import { locale, t } from '../../ui/i18n'
import { addMonths, dateOf, dayAfterKey, weeksAround } from '../time/month'
import previousIcon from 'icon:chevron-left'
import nextIcon from 'icon:chevron-right'

/** Days are in the picker's time zone. `from` and `to` are undefined if they are not valid times. */
type Props = {
  from: string | undefined
  to: string | undefined
  today: string
  weekStart: number
  onDays: (from: string, to: string) => void
}

const formatWith = (options: Intl.DateTimeFormatOptions): ((day: string) => string) => {
  const format = new Intl.DateTimeFormat(locale.value, { ...options, timeZone: 'UTC' })
  return (day) => format.format(dateOf(day))
}

function MonthHeader({ day, titleId, onDay }: { day: string; titleId: string; onDay: (day: string) => void }): JSX.Element {
  return (
    <div class="row">
      <Button kind="ghost" small icon={previousIcon} name={t('time.monthBefore')} onClick={() => onDay(addMonths(day, -1))} />
      <b id={titleId} class="strong grow" aria-live="polite">
        {formatWith({ month: 'long', year: 'numeric' })(day)}
      </b>
      <Button kind="ghost" small icon={nextIcon} name={t('time.monthAfter')} onClick={() => onDay(addMonths(day, 1))} />
    </div>
  )
}

/** `active` is the only day in the tab order. */
type DayProps = Pick<Props, 'from' | 'to' | 'today'> & { day: string; active: string; name: string; onSelect: (day: string) => void }

function Day({ day, active, from, to, today, name, onSelect }: DayProps): JSX.Element {
  return (
    <td aria-selected={from !== undefined && to !== undefined && day >= from && day <= to}>
      <button
        type="button"
        class={day === from || day === to ? 'end' : day.startsWith(active.slice(0, 7)) ? undefined : 'muted'}
        tabIndex={day === active ? 0 : -1}
        aria-label={name}
        aria-current={day === today ? 'date' : undefined}
        onClick={() => onSelect(day)}
      >
        {Number(day.slice(8))}
      </button>
    </td>
  )
}

/** One month. The first click selects a day, the second extends the range to another day. */
export function Calendar({ from, to, today, weekStart, onDays }: Props): JSX.Element {
  const [active, setActive] = useState(to ?? today)
  const [anchor, setAnchor] = useState<string>()
  const grid = useRef<HTMLTableElement>(null)
  const movesFocus = useRef(false)
  const titleId = useId()
  useLayoutEffect(() => {
    // Show the month of a time that was typed.
    if (!grid.current?.contains(document.activeElement)) setActive(to ?? from ?? active)
  }, [from, to])
  useLayoutEffect(() => {
    if (movesFocus.current) grid.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus()
    movesFocus.current = false
  })
  const [nameOf, weekdayOf] = [formatWith({ dateStyle: 'full' }), formatWith({ weekday: 'short' })]
  const moveTo = (day: string): void => {
    movesFocus.current = true
    setActive(day)
  }
  const select = (day: string): void => {
    const [first = day, last = day] = [anchor ?? day, day].toSorted()
    onDays(first, last)
    setAnchor(anchor ? undefined : day)
    moveTo(day)
    if (!anchor) announce(t('time.selectEnd'))
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const next = event.altKey || event.ctrlKey || event.metaKey ? undefined : dayAfterKey(active, event, weekStart)
    if (!next) return
    event.preventDefault()
    moveTo(next)
  }
  const cell = (day: string): JSX.Element => <Day key={day} {...{ day, active, from, to, today }} name={nameOf(day)} onSelect={select} />
  const weeks = weeksAround(active, weekStart)
  return (
    <div class="calendar">
      <MonthHeader day={active} titleId={titleId} onDay={setActive} />
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role -- ARIA allows the grid role on a table */}
      <table ref={grid} role="grid" aria-labelledby={titleId} aria-multiselectable="true" onKeyDown={onKeyDown}>
        <thead>
          <tr>
            {weeks[0]?.map((day, i) => (
              <th key={i} scope="col">
                {weekdayOf(day)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {weeks.map((week) => (
            <tr key={week[0]}>{week.map(cell)}</tr>
          ))}
        </tbody>
      </table>
      <p class="help">{anchor ? t('time.selectEnd') : t('time.selectStart')}</p>
    </div>
  )
}
