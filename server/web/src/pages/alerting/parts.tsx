// Components shared by the alerting pages.
import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useId, useRef, useState } from 'preact/hooks'
import { withQuery } from '../../api/client'
import { place, url } from '../../app/router'
import { timeZone } from '../../app/session'
import { useShortcuts } from '../../app/shortcuts'
import { Button } from '../../ui/button'
import { errorSentence } from '../../ui/errors'
import { clockText, exactText } from '../../ui/format'
import { Glyph } from '../../ui/glyph'
import { t } from '../../ui/i18n'
import { Icon } from '../../ui/icon'
import { Blank, Failed, Loading } from '../../ui/states'
import { Table, type Column } from '../../ui/table'
import type { Live } from '../../ui/uselive'
import { ruleUrl } from './urls'
import { hasRule, shownLabels } from './labelsets'
import { useFailureReport, useLiveWithTimeout, type Load } from './loading'
import search from 'icon:search'
import x from 'icon:x'

/** A list with the details of the selected entry next to it. Below 1100 px, the details are above the list. */
export const MasterDetail = ({ children, detail }: { children: ComponentChildren; detail: ComponentChildren }): JSX.Element => (
  <div class={detail ? 'alert-split open' : 'alert-split'}>
    <div class="stack">{children}</div>
    {detail}
  </div>
)

/** Returns the focus to the entry's row before the details close. */
const focusRow = (): void =>
  (document.querySelector<HTMLElement>('.alert-split a[aria-current="true"]') ?? document.getElementById('main'))?.focus()

/** The details of the selected entry. They take the focus; Esc or the close button returns to the list. */
export function Detail({ title, back, children }: { title: string; back: string; children: ComponentChildren }): JSX.Element {
  const id = useId()
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [title])
  return (
    <aside
      class="card alert-detail"
      aria-labelledby={id}
      onKeyDown={(event) => {
        if (event.key === 'Escape' && event.target instanceof HTMLElement)
          event.currentTarget.querySelector<HTMLElement>('.alert-close')?.click()
      }}
    >
      <div class="card-head">
        <h2 id={id} ref={heading} tabIndex={-1}>
          {title}
        </h2>
        <a
          class="btn ghost small icon alert-close"
          href={url(back)}
          aria-label={t('dialog.close')}
          data-tip={t('dialog.close')}
          onClick={focusRow}
        >
          <Icon of={x} />
        </a>
      </div>
      {children}
    </aside>
  )
}

/** The URL of the list with the given entry selected, or with no selection. */
export const selectionUrl = (path: string, name: string, value: string | undefined): string =>
  url(withQuery(path, { ...Object.fromEntries(place.value.query), [name]: value }))

/** A timestamp: only the time for today, with the date for other days. The tooltip has the full timestamp. */
export function Timestamp({ at }: { at: number | undefined }): JSX.Element {
  if (!at || at < 0) return <span class="muted">–</span>
  const zone = timeZone.value
  return (
    <time dateTime={new Date(at).toISOString()} title={exactText(at, zone)}>
      {clockText(at, Date.now(), zone)}
    </time>
  )
}

/** Shows labels as chips, except those in `without`. */
export function Labels({ of, without = [] }: { of: Record<string, string>; without?: string[] }): JSX.Element | null {
  const shown = shownLabels(of, without)
  return shown.length === 0 ? null : (
    <span class="alert-labels">
      {shown.map(([name, value]) => (
        <span key={name} class="chip">
          <span class="k">{name}</span>
          {value}
        </span>
      ))}
    </span>
  )
}

/** The name and folder of an alert, as a link if a rule created the alert. */
export function AlertName({ of }: { of: { ruleUid: string; labels: Record<string, string>; reason?: string } }): JSX.Element {
  const { alertname = t('alerting.alert'), grafana_folder: folder } = of.labels
  return (
    <span>
      {folder && <span class="muted">{folder} › </span>}
      {hasRule(of) && of.reason !== 'RuleDeleted' ? (
        <a class="strong" href={ruleUrl(of.ruleUid)}>
          {alertname}
        </a>
      ) : (
        <b class="strong">{alertname}</b>
      )}
    </span>
  )
}

type FilterProps<Choice extends string> = {
  label: string
  text: string
  onText: (text: string) => void
  choices: { id: Choice; label: string; disabledReason?: string | undefined }[]
  choice: Choice
  onChoice: (choice: Choice) => void
}

/** A search field with a state filter. */
export function Filter<Choice extends string>({ label, text, onText, choices, choice, onChoice }: FilterProps<Choice>): JSX.Element {
  const field = useRef<HTMLInputElement>(null)
  useShortcuts(t('nav.alerting'), [{ keys: '/', label, run: () => field.current?.focus() }])
  return (
    <div class="row wrap">
      <label class="input browse-search alert-search">
        <Icon of={search} class="i-s" />
        <input
          ref={field}
          type="search"
          value={text}
          placeholder={label}
          aria-label={label}
          autocomplete="off"
          spellcheck={false}
          onInput={(event) => onText(event.currentTarget.value)}
        />
      </label>
      {choices.length > 0 && <SegmentedControl label={t('alerting.show')} choices={choices} choice={choice} onChoice={onChoice} />}
    </div>
  )
}

/** Whether every search word occurs in at least one of the texts. */
export function matchesSearch(searchText: string, texts: string[]): boolean {
  const all = texts.join('\n').toLocaleLowerCase()
  return searchText
    .toLocaleLowerCase()
    .split(/\s+/)
    .every((word) => all.includes(word))
}

/** Loads the main data of a page and calls `onReady` after the first response or error. Show `ListPlaceholder` while there is no value. */
export function useList<T>(load: Load<T>, period: number, onReady: () => void, key = ''): Live<T> {
  const list = useLiveWithTimeout(load, period, key)
  const isStale = list.value !== undefined && list.error?.kind !== 'refused' && list.error?.kind !== 'missing'
  useFailureReport(isStale ? list.error : undefined, list.at, list.again)
  const known = list.value !== undefined || list.error !== undefined
  useEffect(() => {
    if (known) onReady()
  }, [known])
  return list
}

export function ListPlaceholder({ list }: { list: Live<unknown> }): JSX.Element {
  return (
    <section class="card">
      {list.error ? <Failed error={list.error} acts={<Button label={t('states.retry')} onClick={list.again} />} /> : <Loading />}
    </section>
  )
}

type FilterState<Choice> = {
  text: string
  onText: (text: string) => void
  choice: Choice
  onChoice: (choice: Choice) => void
  clear: () => void
}

export function useFilter<Choice>(all: Choice, initialText = ''): FilterState<Choice> {
  const [text, onText] = useState(initialText)
  const [choice, onChoice] = useState(all)
  const clear = (): void => {
    onText('')
    onChoice(all)
  }
  return { text, onText, choice, onChoice, clear }
}

export function NoMatches({ title, onClear }: { title: string; onClear: () => void }): JSX.Element {
  return <Blank state="unknown" icon={search} title={title} acts={<Button label={t('alerting.showAll')} onClick={onClear} />} />
}

/** A single choice shown as a row of buttons. */
export function SegmentedControl<Choice extends string>({
  label,
  choices,
  choice,
  onChoice,
}: Omit<FilterProps<Choice>, 'text' | 'onText'>): JSX.Element {
  return (
    <span class="group alert-switch" role="group" aria-label={label}>
      {choices.map(({ id, ...one }) => (
        <Button key={id} {...one} aria-pressed={id === choice ? 'true' : 'false'} onClick={() => onChoice(id)} />
      ))}
    </span>
  )
}

export const Chips = ({ of }: { of: string[] }): JSX.Element => (
  <span class="alert-labels">
    {of.map((text, index) => (
      <span key={index} class="chip mono">
        {text}
      </span>
    ))}
  </span>
)

/** Marks an item as provisioned. */
export function Provisioned({ by }: { by: string | undefined }): JSX.Element | null {
  if (!by) return null
  const words: Record<string, string> = { file: t('alerting.byFile'), api: t('alerting.byApi'), dashboard: t('alerting.byDashboard') }
  return <span class="badge">{words[by] ?? t('alerting.provisioned')}</span>
}

const BATCH_SIZE = 50

/** Shows the first items and a button that shows more. */
export function ShowMore<T>({ of, children }: { of: T[]; children: (shown: T[]) => ComponentChildren }): JSX.Element {
  const [limit, setLimit] = useState(BATCH_SIZE)
  return (
    <>
      {children(of.slice(0, limit))}
      {of.length > limit && (
        <p class="card-body">
          <Button small label={t('alerting.showMore', of.length - limit)} onClick={() => setLimit(limit * 4)} />
        </p>
      )}
    </>
  )
}

/** A table of any length, or a message if it is empty. */
export function Rows<Row>({
  label,
  rows,
  columns,
  none,
}: {
  label: string
  rows: Row[]
  columns: Column<Row>[]
  none: string
}): JSX.Element {
  if (rows.length === 0) return <p class="card-body soft">{none}</p>
  const places = new Map(rows.map((row, index) => [row, index]))
  return (
    <ShowMore of={rows}>
      {(shown) => <Table label={label} columns={columns} rows={shown} keyOf={(row) => String(places.get(row))} />}
    </ShowMore>
  )
}

export const actionsColumn = <Row,>(actions: (row: Row) => ComponentChildren): Column<Row> => ({
  id: 'acts',
  title: t('node.acts'),
  quiet: true,
  number: true,
  cell: (row) => <span class="row tight alert-actions">{actions(row)}</span>,
})

/** Shows a request inside a card: loading, failed or loaded. */
export function RequestState<T>({
  to,
  children,
}: {
  to: Pick<Live<T>, 'value' | 'error'>
  children: (value: T) => ComponentChildren
}): JSX.Element {
  if (to.error)
    return (
      <p class="card-body field-error">
        <Glyph state="down" />
        {errorSentence(to.error)}
      </p>
    )
  return to.value === undefined ? <Loading /> : <>{children(to.value)}</>
}

export const Code = ({ children }: { children: string }): JSX.Element => (
  <pre class="alert-code alert-scroll mono" tabIndex={0}>
    {children}
  </pre>
)
