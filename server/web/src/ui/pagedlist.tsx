import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { withQuery } from '../api/client'
import { PAGE_SIZE, type ListPage, type PageLoader, type PageRequest } from '../api/lists'
import { navigate, place } from '../app/router'
import { countText } from './format'
import { t } from './i18n'
import { Icon } from './icon'
import { Loaded } from './loaded'
import { Pager, type PagerProps } from './pager'
import { Blank } from './states'
import { Table } from './table'
import { useDebounced } from './typing'
import { useData, type Data } from './usedata'
import searchIcon from 'icon:search'
import './card.css'
import './records.css'

export type Pages<Row> = Data<ListPage<Row>> & {
  typed: string
  pageRequest: PageRequest
  onTyped: (text: string) => void
  onPage: (page: number) => void
}

/** Loads one page of a list at a time. The search text and page number are in the URL, so Back restores them. */
export function usePages<Row>(lister: PageLoader<Row>): Pages<Row> {
  const [typed, onTyped] = useState(place.peek().query.get('query') ?? '')
  const query = useDebounced(typed.trim(), 150)
  const [paging, setPaging] = useState({ query, page: Math.max(1, Math.trunc(Number(place.peek().query.get('page'))) || 1) })
  const pageRequest = { query, page: paging.query === query ? paging.page : 1 }
  const onPage = (page: number): void => setPaging({ query, page })
  const url = withQuery('', { query, page: pageRequest.page > 1 ? pageRequest.page : undefined })
  const data = useData(url, (signal) => lister(pageRequest, signal))
  const path = useRef(location.pathname).current
  useEffect(() => {
    if (location.pathname === path) navigate(path + url, { replace: true })
  }, [url])
  useEffect(() => {
    const last = Math.ceil((data.value?.total ?? Infinity) / PAGE_SIZE) || 1
    if (pageRequest.page > last) onPage(last)
  }, [data.value])
  return { ...data, typed, pageRequest, onTyped, onPage }
}

type Props<Row> = Omit<Parameters<typeof Table<Row>>[0], 'rows'> & {
  pages: Pages<Row>
  /** A description that is shown while the list is empty. */
  about?: string
  actions?: ComponentChildren
}

export function PagedList<Row>({ pages, about, actions, ...table }: Props<Row>): JSX.Element {
  const name = t('paged.search', table.label)
  const nothing = pages.pageRequest.query ? (
    <Blank state="unknown" icon={searchIcon} title={t('browse.noneFound')}>
      {t('choice.nothing')}
    </Blank>
  ) : (
    <Blank state="unknown" title={t('paged.none')}>
      {about}
    </Blank>
  )
  return (
    <div class="stack">
      <div class="row wrap">
        <ListSearch label={name} value={pages.typed} onValue={pages.onTyped} />
        <span class="grow" />
        {actions}
      </div>
      <div class="card records" aria-busy={pages.loading}>
        <Loaded data={pages}>{({ rows }) => (rows.length === 0 ? nothing : <Table {...table} rows={rows} />)}</Loaded>
      </div>
      <CountedPager page={pages.pageRequest.page} total={pages.value?.total ?? 0} onPage={pages.onPage} />
    </div>
  )
}

export function ListSearch({ label, value, onValue }: { label: string; value: string; onValue: (text: string) => void }): JSX.Element {
  return (
    <label class="input list-search">
      <Icon of={searchIcon} class="i-s" />
      <input
        type="search"
        aria-label={label}
        placeholder={t('choice.search')}
        value={value}
        onInput={(event) => onValue(event.currentTarget.value)}
      />
    </label>
  )
}

export function CountedPager({ page, total, ...pager }: Omit<PagerProps, 'hasMore' | 'shown'> & { total: number }): JSX.Element {
  const last = Math.min(page * PAGE_SIZE, total)
  const shown = total > 0 ? t('paged.range', countText((page - 1) * PAGE_SIZE + 1), countText(last), countText(total)) : ''
  return <Pager page={page} hasMore={last < total} shown={shown} {...pager} />
}
