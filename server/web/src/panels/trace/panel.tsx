import type { JSX } from 'preact'
import { useMemo, useRef, useState } from 'preact/hooks'
import type { Trace } from '../../api/panelview'
import { dateTimeText } from '../../dashboards/time/zone'
import { Button } from '../../ui/button'
import { t } from '../../ui/i18n'
import { usePanels } from '../environment'
import { SpanDetails } from './details'
import { useSpanSelection } from './selection'
import { findSpans, millisText, nextAmong } from './spans'
import { SpanTree } from './tree'
import './trace.css'

export function TracePanel({ body: trace }: { body: Trace }): JSX.Element {
  const selection = useSpanSelection(trace)
  const { selected, select, collapsed, collapseAll } = selection
  const [search, setSearch] = useState('')
  const [showsPath, setShowsPath] = useState(true)
  const found = useMemo(() => findSpans(trace, search), [trace, search])
  const matches = useMemo(() => new Set(found), [found])
  const errors = useMemo(() => [...trace.spans.keys()].filter((index) => trace.spans[index]?.isError), [trace])
  const [span, box] = [trace.spans[selected], useRef<HTMLDivElement>(null)]
  const start = dateTimeText(Math.floor(trace.start), usePanels().zone.value, 'ms')
  const closeDetails = (): void => {
    select(-1)
    box.current?.querySelector<HTMLElement>('.span-tree')?.focus()
  }
  return (
    <div ref={box} class="trace">
      <div class="row wrap">
        <span class="grow soft">
          {start} · {millisText(trace.duration)} · {t('trace.spans')}: {trace.spans.length} · <span class="mono">{trace.id}</span>
        </span>
        <input
          class="input"
          type="search"
          aria-label={t('trace.find')}
          placeholder={t('trace.find')}
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
          onKeyDown={(event) => event.key === 'Enter' && select(nextAmong(found, selected, event.shiftKey))}
        />
        {search.trim() && (
          <Button
            small
            aria-live="polite"
            label={t('trace.nextMatch', String(found.length))}
            onClick={() => select(nextAmong(found, selected))}
          />
        )}
        {errors.length > 0 && (
          <Button small label={t('trace.nextError', String(errors.length))} onClick={() => select(nextAmong(errors, selected))} />
        )}
        <span class="group">
          <Button small label={t('trace.criticalPath')} aria-pressed={showsPath} onClick={() => setShowsPath(!showsPath)} />
        </span>
        <Button
          small
          label={collapsed.size > 0 ? t('query.expandAll') : t('query.collapseAll')}
          onClick={() => collapseAll(collapsed.size === 0)}
        />
      </div>
      <div class="trace-body">
        <SpanTree trace={trace} selection={selection} matches={matches} showsPath={showsPath} />
        {span && <SpanDetails key={`${trace.id}/${selected}`} trace={trace} span={span} onClose={closeDetails} />}
      </div>
    </div>
  )
}
