import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { findRules, type RuleRow, type RuleRows } from '../../../api/alertrules'
import { withQuery } from '../../../api/client'
import { search } from '../../../api/search'
import { navigate, place, url } from '../../../app/router'
import { may, settings } from '../../../app/session'
import { Button } from '../../../ui/button'
import { Check, TextField } from '../../../ui/field'
import { countText, lengthText } from '../../../ui/format'
import { StateWord } from '../../../ui/glyph'
import { t } from '../../../ui/i18n'
import { Icon } from '../../../ui/icon'
import { isPhone } from '../../../ui/phone'
import { Blank, Loading } from '../../../ui/states'
import { Table, type Column } from '../../../ui/table'
import { ruleUrl } from '../urls'
import { withEmptyOption, contactPointChoices, sourceChoices, useFolders, useRouting } from '../forms/choices'
import { PickField, type Choices } from '../forms/fields'
import { FormError } from '../../../ui/saving'
import { useDebounced } from '../../../ui/typing'
import { withLocalTimes } from '../localtimes'
import { matcherText, parseMatchers } from '../matchers'
import type { SubpageProps } from '../subpageprops'
import { Filter, Labels, NoMatches, ListPlaceholder, Provisioned, useList } from '../parts'
import { listedRuleState, RULE_STATES, ruleState } from '../statelabels'
import { BulkBar } from './bulk'
import { filtersOfSearch } from './searchfilters'
import { ExportMenu } from '../exportmenu'
import plusIcon from 'icon:plus'
import bellIcon from 'icon:bell'

const POLL_INTERVAL_MS = 5000
const PAGE = 50
const FILTERS = ['query', 'state', 'folderUid', 'group', 'labels', 'datasourceUid', 'receiver', 'dashboardUid', 'unknownMetrics']

/** Filters are stored in the URL, so that the list can be shared and Back restores it. */
const filterValue = (name: string): string => place.value.query.get(name) ?? ''
const setFilter = (name: string, value: string): void =>
  navigate(withQuery('alerting/list', { ...Object.fromEntries(place.peek().query), offset: '', [name]: value }), { replace: true })

function filterFromUrl(): Record<string, string | string[]> {
  const { labels = '', ...rest } = Object.fromEntries(FILTERS.map((name) => [name, filterValue(name)]))
  return { ...rest, matcher: (parseMatchers(labels) ?? []).map(matcherText) }
}

async function replaceSearchParameter(text: string, signal: AbortSignal): Promise<void> {
  const found = text.includes('namespace:') ? await search({ type: 'dash-folder', limit: 5000 }, signal) : undefined
  const folders = found?.ok ? found.value.map(({ uid, title }) => ({ uid, name: title })) : []
  const filters = filtersOfSearch(text, { folders, sources: Object.values(settings.peek()?.datasources ?? {}) })
  if (!signal.aborted)
    navigate(withQuery('alerting/list', { ...Object.fromEntries(place.peek().query), search: '', ...filters }), { replace: true })
}

export function RuleList(props: SubpageProps): JSX.Element {
  const text = place.value.path.startsWith('alerting') && filterValue('search')
  useEffect(() => {
    const abort = new AbortController()
    if (text) void replaceSearchParameter(text, abort.signal)
    return () => abort.abort()
  }, [text])
  return text ? <Loading /> : <FilteredRules {...props} />
}

/** One page of rules, filtered and counted by the server. */
function FilteredRules({ onReady }: SubpageProps): JSX.Element {
  const filter = filterFromUrl()
  const offset = Math.max(0, Number.parseInt(filterValue('offset')) || 0)
  const typed = useDebounced(JSON.stringify([filter['query'], filter['matcher']]))
  const key = JSON.stringify({ ...filter, query: typed, matcher: '' })
  const list = useList((signal) => findRules({ ...filter, offset, limit: PAGE }, signal), POLL_INTERVAL_MS, onReady, key + offset)
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set())
  useEffect(() => setSelected(new Set()), [key])
  if (!list.value) return <ListPlaceholder list={list} />

  const { rules, total, totals, withUnknownMetrics } = list.value

  return (
    <div class="stack">
      <Toolbar totals={totals} />
      {isPhone() ? (
        <details class="alert-more" open={FILTERS.slice(2).some(filterValue)}>
          <summary>{t('alerting.filters')}</summary>
          <FilterFields />
        </details>
      ) : (
        <FilterFields />
      )}
      {(withUnknownMetrics > 0 || filterValue('unknownMetrics')) && (
        <Check
          label={t('alerting.onlyUnknownMetrics', countText(withUnknownMetrics))}
          checked={Boolean(filterValue('unknownMetrics'))}
          onChecked={(isOn) => setFilter('unknownMetrics', isOn ? 'true' : '')}
        />
      )}
      <section class="card">
        {list.error?.kind === 'refused' ? (
          <div class="card-body">
            <FormError error={list.error} />
          </div>
        ) : rules.length > 0 ? (
          <Table
            label={t('alerting.rules')}
            columns={columns()}
            rows={rules}
            keyOf={(rule) => rule.uid}
            nameOf={(rule) => rule.title}
            {...(may('alert.rules:write') && { selected, onSelected: setSelected })}
          />
        ) : offset > 0 || FILTERS.some(filterValue) ? (
          <NoMatches title={t('alerting.noRuleFits')} onClear={() => navigate('alerting/list')} />
        ) : (
          <Blank state="unknown" icon={bellIcon} title={t('alerting.noRules')}>
            {t('alerting.rulesAbout')}
          </Blank>
        )}
      </section>
      {total > PAGE && <Pager offset={offset} total={total} />}
      {selected.size > 0 && <BulkBar selected={selected} onSelected={setSelected} filter={filter} total={total} onEdited={list.again} />}
    </div>
  )
}

function FilterFields(): JSX.Element {
  const [folders, routing] = [useFolders(), useRouting()]
  const select = (name: string, label: string, choices: Choices): JSX.Element => (
    <PickField
      label={label}
      value={filterValue(name)}
      onValue={(value) => setFilter(name, value)}
      options={withEmptyOption(t('alerting.all'), choices)}
    />
  )
  return (
    <div class="alert-fields alert-filters">
      {select('folderUid', t('alerting.folder'), folders.choices)}
      {filterValue('group') && select('group', t('alerting.group'), [])}
      {filterValue('dashboardUid') && select('dashboardUid', t('alerting.dashboard'), [])}
      <TextField
        label={t('alerting.labels')}
        placeholder="team=core"
        value={filterValue('labels')}
        onValue={(text) => setFilter('labels', text)}
        help={!parseMatchers(filterValue('labels')) && t('alerting.labelsExpected')}
        spellcheck={false}
      />
      {select('datasourceUid', t('explore.source'), sourceChoices())}
      {select('receiver', t('alerting.contactPoint'), contactPointChoices(routing))}
    </div>
  )
}

function Pager({ offset, total }: { offset: number; total: number }): JSX.Element {
  const step = (label: string, to: number): JSX.Element => (
    <Button
      label={label}
      disabledReason={to <= -PAGE || to >= total ? t('alerting.noMorePages') : undefined}
      onClick={() => {
        setFilter('offset', to > 0 ? String(to) : '')
        scrollTo(0, 0)
      }}
    />
  )
  return (
    <div class="row">
      <span class="soft grow" aria-live="polite">
        {t('alerting.pageOf', countText(offset + 1), countText(Math.min(total, offset + PAGE)), countText(total))}
      </span>
      {step(t('alerting.previous'), offset - PAGE)}
      {step(t('alerting.next'), offset + PAGE)}
    </div>
  )
}

const columns = (): Column<RuleRow>[] => [
  { id: 'state', title: t('alerting.state'), cell: (rule) => <StateWord {...ruleState(listedRuleState(rule))} /> },
  {
    id: 'name',
    title: t('alerting.rule'),
    cell: (rule) => (
      <span class="alert-why">
        <span class="row wrap tight">
          <a class="strong" href={ruleUrl(rule.uid)}>
            {rule.title}
          </a>
          <Provisioned by={rule.provenance} />
          {rule.unknownMetrics.length > 0 && <span class="badge warning">{t('alerting.unknownMetric')}</span>}
        </span>
        {rule.unknownMetrics[0] && <span class="soft caption alert-brief">{withLocalTimes(rule.unknownMetrics[0].notice)}</span>}
        {rule.lastError && (
          <span class="soft caption alert-brief" title={rule.lastError}>
            {rule.lastError}
          </span>
        )}
      </span>
    ),
  },
  {
    id: 'place',
    title: t('alerting.group'),
    hide: 'phone',
    cell: ({ folderUid, folderTitle, group }) => (
      <a class="soft alert-why" href={url(withQuery('alerting/list', { folderUid, group }))}>
        {folderTitle} › {group}
      </a>
    ),
  },
  { id: 'labels', title: t('alerting.labels'), hide: 'narrow', cell: (rule) => <Labels of={rule.labels} /> },
  {
    id: 'receivers',
    title: t('alerting.contactPoint'),
    hide: 'phone',
    cell: (rule) => (
      <span class="soft alert-why">{rule.receivers.join(', ') || (rule.state === 'recording' ? '–' : t('alerting.routedByPolicy'))}</span>
    ),
  },
  { id: 'firing', title: t('alerting.firing'), number: true, cell: (rule) => countText(rule.firing) },
  { id: 'pending', title: t('alerting.pending'), number: true, hide: 'phone', cell: (rule) => countText(rule.pending) },
  { id: 'every', title: t('alerting.every'), number: true, hide: 'narrow', cell: (rule) => lengthText(rule.intervalSeconds * 1000) },
]

function Toolbar({ totals }: Pick<RuleRows, 'totals'>): JSX.Element {
  const actions = may('alert.rules:create') && (
    <span class="row wrap">
      {Object.values(totals).some(Boolean) && <ExportMenu of="rules" />}
      <a class="btn" href={url('alerting/bin')}>
        {t('alerting.bin')}
      </a>
      <a class="btn primary" href={url('alerting/new')}>
        <Icon of={plusIcon} />
        {t('alerting.newRule')}
      </a>
    </span>
  )
  const states = RULE_STATES.filter((id, index) => index < 2 || totals[id] || id === filterValue('state')).map((id) => ({
    id,
    label: `${ruleState(id).word} ${countText(totals[id] ?? 0)}`,
  }))

  return (
    <div class="row wrap alert-toolbar">
      <div class="grow">
        <Filter
          label={t('alerting.searchRules')}
          text={filterValue('query')}
          onText={(text) => setFilter('query', text)}
          choice={filterValue('state')}
          onChoice={(state) => setFilter('state', state)}
          choices={[{ id: '', label: t('alerting.all') }, ...states]}
        />
      </div>
      {actions}
    </div>
  )
}
