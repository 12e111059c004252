import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { announce } from '../../ui/announce'
import { Button } from '../../ui/button'
import { copyText, pastedText } from '../../ui/clipboard'
import { Field, SelectField, TextField } from '../../ui/field'
import { t } from '../../ui/i18n'
import { COMPARISON_PERIODS } from '../time/comparison'
import { parseClipboard, quickRanges, rememberRange } from '../time/rangeoptions'
import { rangeProblem, shareable, type RangeText } from '../time/range'
import { isRelative, resolveTime } from '../time/timetext'
import { dateText, isoTimeText, isZone, offsetText } from '../time/zone'
import { Calendar } from './calendar'
import { rangeWords } from './rangewords'
import type { TimeControl } from './timecontrol'
import copyIcon from 'icon:copy'
import './rangechoice.css'

type Props = { control: TimeControl; onDone: () => void }

const storeKey = 'mdash.ranges'

function recentRanges(): RangeText[] {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(storeKey) ?? '[]')
    return Array.isArray(kept) ? kept.filter((one): one is RangeText => typeof one?.from === 'string' && typeof one?.to === 'string') : []
  } catch {
    return []
  }
}

function remember(range: RangeText) {
  try { localStorage.setItem(storeKey, JSON.stringify(rememberRange(recentRanges(), range))) } catch { /* Storage is off: nothing is remembered. */ }
}

const problemText = { from: () => t('time.expectedFrom'), to: () => t('time.expectedTo'), order: () => t('time.expectedOrder') }

/** What the fields show for a time of the address: relative as typed, moments as a date. */
const editable = (text: string, zone: string) => (isRelative(text) || !/^\d+$/.test(text) ? text : isoTimeText(Number(text), zone))

/** The day of a typed time in the zone. */
function dayOf(text: string, zone: string, weekStart: number, end: boolean): string | undefined {
  const at = resolveTime(text, { now: Date.now(), zone, weekStart }, end)
  return at !== null && at >= 0 && at < Date.UTC(9000, 0) ? dateText(at, zone) : undefined
}

function Typed({ control, typed: { from, to }, onTyped, onDone }: Props & { typed: RangeText; onTyped: (range: RangeText) => void }): JSX.Element {
  const { zone } = control
  const [tried, setTried] = useState(false)
  const typed = { from: from.trim(), to: to.trim() }
  const problem = rangeProblem(typed, { now: Date.now(), zone })
  const apply = (event: Event) => {
    event.preventDefault()
    setTried(true)
    if (problem) return announce(problemText[problem]())
    const range = shareable(typed, { now: Date.now(), zone })
    control.onRange(range)
    if (!isRelative(range.from) || !isRelative(range.to)) remember(range)
    return onDone()
  }
  const paste = async () => {
    const found = parseClipboard(await pastedText())
    if (found) onTyped(found)
    else announce(t('time.nothingToPaste'))
  }
  return (
    <form class="stack tight" onSubmit={apply}>
      <TextField label={t('time.from')} value={from} onValue={(text) => onTyped({ from: text, to })} error={tried && problem === 'from' ? problemText.from() : undefined} autocomplete="off" spellcheck={false} />
      <TextField label={t('time.to')} value={to} onValue={(text) => onTyped({ from, to: text })} error={tried && (problem === 'to' || problem === 'order') ? problemText[problem]() : undefined} autocomplete="off" spellcheck={false} />
      <div class="row">
        <Button kind="primary" type="submit" label={t('time.apply')} />
        <Button kind="ghost" icon={copyIcon} name={t('time.copy')} keys="t c" onClick={() => void copyText(JSON.stringify(typed))} />
        <Button kind="ghost" label={t('time.paste')} keys="t v" onClick={() => void paste()} />
      </div>
    </form>
  )
}

const zones = (): string[] => ['utc', ...(Intl.supportedValuesOf?.('timeZone') ?? []).filter((zone) => zone !== 'UTC')]

const zoneWords = (zone: string) => (zone === 'UTC' ? zone : `${zone}, ${offsetText(Date.now(), zone)}`)

function Zone({ shown, chosen, onZone }: { shown: string } & NonNullable<TimeControl['zoneChoice']>): JSX.Element {
  const [text, setText] = useState(chosen)
  const all = useMemo(zones, [])
  const wrong = text !== '' && !isZone(text)
  const choose = (zone: string) => {
    setText(zone)
    if (zone === '' || isZone(zone)) onZone(zone)
  }
  return (
    <div class="stack tight">
      <Field label={t('time.zone')} error={wrong ? t('time.expectedZone') : undefined}>
        {(ids) => <input {...ids} class="input" list="zones" value={text} placeholder={zoneWords(shown)} autocomplete="off" spellcheck={false} onInput={(event) => choose(event.currentTarget.value)} />}
      </Field>
      <datalist id="zones">{all.map((zone) => <option key={zone} value={zone} />)}</datalist>
    </div>
  )
}

function Comparison({ chosen, onPeriod }: NonNullable<TimeControl['comparison']>): JSX.Element {
  const options = [
    { value: '', text: t('time.compareAsSaved') },
    { value: '__noPeriod', text: t('time.compareNone') },
    ...Object.entries(COMPARISON_PERIODS).map(([value, id]) => ({ value, text: t(id) })),
  ]
  if (!options.some(({ value }) => value === chosen)) options.push({ value: chosen, text: chosen })
  return <SelectField label={t('time.compare')} value={chosen} onValue={onPeriod} options={options} />
}

function Quick({ control, onDone }: Props): JSX.Element {
  const [search, setSearch] = useState('')
  const now = control.range
  const offered: (RangeText & { display?: string })[] = control.quickRanges ?? quickRanges
  const all = useMemo(() => offered.map(({ display, ...range }) => ({ range, words: display || (rangeWords(range) ?? `${range.from} – ${range.to}`) })), [offered])
  const found = all.filter(({ words, range }) => `${words} ${range.from}`.toLowerCase().includes(search.trim().toLowerCase()))
  const pick = (range: RangeText) => { control.onRange(range); onDone() }
  return (
    <div class="quick">
      <input type="search" class="input small" placeholder={t('time.searchQuick')} aria-label={t('time.searchQuick')} value={search} onInput={(event) => setSearch(event.currentTarget.value)}
        onKeyDown={(event) => { if (event.key === 'Enter' && found[0]) pick(found[0].range) }} />
      <ul aria-label={t('time.quick')}>
        {found.map(({ range, words }) => (
          <li key={words}><button type="button" class="menu-item" aria-current={range.from === now.from && range.to === now.to ? 'true' : undefined} onClick={() => pick(range)}>{words}</button></li>
        ))}
      </ul>
    </div>
  )
}

function Recent({ control, onDone }: Props): JSX.Element | null {
  const recent = recentRanges().filter((range) => rangeProblem(range, { now: Date.now(), zone: control.zone }) === null)
  if (!recent.length) return null
  return (
    <div class="stack tight">
      <span class="label">{t('time.recent')}</span>
      <ul>{recent.map((range) => <li key={range.from + range.to}><button type="button" class="menu-item" onClick={() => { control.onRange(range); onDone() }}>{editable(range.from, control.zone)} – {editable(range.to, control.zone)}</button></li>)}</ul>
    </div>
  )
}

/** Everything to change the range by. Its code comes after the page. */
export default function RangeChoice(props: Props): JSX.Element {
  const { range, zone, weekStart, zoneChoice, comparison } = props.control
  const [typed, setTyped] = useState({ from: editable(range.from, zone), to: editable(range.to, zone) })
  return (
    <>
      <div class="time-left">
        <Typed {...props} typed={typed} onTyped={setTyped} />
        {zoneChoice ? <Zone shown={zone} {...zoneChoice} /> : <p class="help">{t('time.zone')}: {zoneWords(zone)}</p>}
        {comparison && <Comparison {...comparison} />}
        <Recent {...props} />
      </div>
      <Calendar
        from={dayOf(typed.from, zone, weekStart, false)} to={dayOf(typed.to, zone, weekStart, true)} today={dateText(Date.now(), zone)} weekStart={weekStart}
        onDays={(from, to) => setTyped({ from, to })}
      />
      <Quick {...props} />
    </>
  )
}
