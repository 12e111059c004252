import type { JSX } from 'preact'
import { panelUrl } from '../../api/search'
import { navigate, place, url } from '../../app/router'
import { may, mayOpen } from '../../app/session'
import { Button } from '../../ui/button'
import { Icon } from '../../ui/icon'
import { t } from '../../ui/i18n'
import { countText } from '../../ui/format'
import { Pager } from '../../ui/pager'
import { withCurrentFolder } from './currentfolder'
import { Blank, Loading } from '../../ui/states'
import { Table, type Column } from '../../ui/table'
import { Star } from '../star'
import { Tags } from '../tags'
import { addressOf, LIMIT, type Filter, type Listing, type Row } from './listing'
import { ok } from '../../api/result'
import { search } from '../../api/search'
import { useData } from '../../ui/usedata'
import folderIcon from 'icon:folder'
import searchIcon from 'icon:search'

type ResultsProps = { listing: Listing | undefined; loading: boolean; filter: Filter; selected: ReadonlySet<string>; onSelected: (selected: ReadonlySet<string>) => void }

const panelLinks = ({ url: dashboard, panels = [] }: Row): JSX.Element => (
  <span class="row">
    {panels.slice(0, 2).map(({ id, title }, i) => <a key={i} class="clip" href={url(panelUrl(dashboard, id))}>{title}</a>)}
    {panels.length > 2 && <span class="soft">+{countText(panels.length - 2)}</span>}
  </span>
)

const columnsOf = ({ searched: searching, rows }: Listing): Column<Row>[] => [
  {
    id: 'title', title: t('table.name'), sortable: true, cell: (row) => (
      <span class="row">{row.kind === 'folder' ? <span class="browse-kind"><Icon of={folderIcon} /></span> : <Star hit={row} />}<a class="strong clip" href={url(row.url)} title={row.title}>{row.title}</a></span>
    ),
  },
  ...(rows.some((row) => row.panels?.length) ? [{ id: 'panels', title: t('palette.panels'), cell: panelLinks }] : []),
  ...(searching ? [{ id: 'folder', title: t('table.folder'), hide: 'phone' as const, cell: (row: Row) => <span class="soft">{row.kind === 'folder' ? '' : row.folderTitle ?? t('browse.root')}</span> }] : []),
  { id: 'tags', title: t('table.tags'), hide: 'phone', cell: (row) => <Tags tags={row.tags} /> },
]

/** The list, with boxes and acts for those who may change it. */
export function Results({ listing, loading, filter, selected, onSelected }: ResultsProps): JSX.Element {
  if (!listing) return <section class="card"><Loading /></section>
  if (listing.rows.length === 0) return <section class="card"><Nothing searching={listing.searched} folder={listing.folder !== undefined} /></section>
  const pickable = may('dashboards:write') ? { selected, onSelected } : {}
  const before = (listing.page - 1) * LIMIT
  return (
    <>
      <section class="card" aria-busy={loading ? 'true' : undefined}>
        <Table label={listing.folder?.title ?? t('nav.dashboards')} columns={columnsOf(listing)} rows={listing.rows} keyOf={(row) => row.uid} nameOf={(row) => row.title} {...pickable}
          sort={{ column: 'title', descending: filter.descending }} onSort={(sort) => navigate(addressOf(place.peek().path, { ...filter, descending: sort.descending }))} />
      </section>
      {(listing.more || before > 0) && (
        <Pager page={listing.page} hasMore={listing.more} shown={t('paged.rows', countText(before + 1), countText(before + listing.rows.length))}
          onPage={(page) => navigate(addressOf(place.peek().path, filter, page))} />
      )}
    </>
  )
}

function Nothing({ searching, folder }: { searching: boolean; folder: boolean }): JSX.Element {
  const below = useData(`below ${searching || folder}`, async (signal) => (searching || folder ? ok([]) : search({ limit: 1 }, signal))).value
  if (below?.length) return <Blank state="unknown" icon={folderIcon} title={t('browse.noneAtTop')}>{t('browse.noneAtTopDo')}</Blank>
  if (searching) {
    return <Blank state="unknown" icon={searchIcon} title={t('browse.noneFound')} acts={<Button label={t('browse.clearFilter')} onClick={() => navigate(place.peek().path)} />}>{t('browse.noneFoundDo')}</Blank>
  }
  return (
    <Blank state="unknown" icon={folderIcon} title={folder ? t('browse.emptyFolder') : t('home.none')} acts={mayOpen('import') ? <a class="btn" href={url(withCurrentFolder('dashboards/import'))}>{t('browse.import')}</a> : undefined}>
      {mayOpen('import') ? t('home.noneEditor') : t('home.noneViewer')}
    </Blank>
  )
}
