import type { JSX } from 'preact'
import { useMemo, useRef, useState } from 'preact/hooks'
import { PAGE_SIZE } from '../../api/lists'
import { audienceOf, audiencePath, type AudienceList, type SecuredResource } from '../../api/permissions'
import { url } from '../../app/router'
import { Button } from '../../ui/button'
import { Card } from '../../ui/card'
import { msg, t, type PlainId } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { CountedPager, ListSearch } from '../../ui/pagedlist'
import { Table, type Column } from '../../ui/table'
import { useData } from '../../ui/usedata'
import { NameCell } from './cells'
import { permissionOptions } from './grants'

/** In the order of the list. Users come last, so that thousands of them do not hide a public link. */
const KINDS: Record<string, PlainId> = {
  anonymous: msg('audience.anonymous'),
  publicLink: msg('audience.publicLink'),
  snapshot: msg('audience.snapshot'),
  reportRecipient: msg('audience.recipient'),
  apiKey: msg('audience.apiKey'),
  serviceAccount: msg('admin.account'),
  user: msg('admin.user'),
}

type Row = { key: string; name: string; fullName: string; kind: string; permission: string; reasons: string[]; searched: string }

function rowsOf(audience: AudienceList): Row[] {
  const order = Object.keys(KINDS)
  const permissions = permissionOptions('folders')
  return audience.entries
    .toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind))
    .map(({ name, fullName, ...entry }, index) => {
      const label = KINDS[entry.kind]
      const kind = label ? t(label) : entry.kind
      const permission = permissions.find(({ value }) => value === entry.permission)?.text ?? t('audience.contents')
      const reasons = entry.reasons.map((reason) => audience.reasons[reason] ?? '')
      const searched = [name, fullName, kind, permission, ...reasons].join(' ').toLowerCase()
      return { key: String(index), name, fullName, kind, permission, reasons, searched }
    })
}

const columns = (): Column<Row>[] => [
  {
    id: 'name',
    title: t('audience.name'),
    cell: ({ name, fullName }) => (
      <>
        <NameCell name={name} />
        {fullName !== name && <span class="soft">{fullName}</span>}
      </>
    ),
  },
  { id: 'kind', title: t('datasources.kind'), hide: 'phone', cell: (row) => row.kind },
  { id: 'permission', title: t('permission.level'), cell: (row) => row.permission },
  { id: 'reason', title: t('audience.reason'), cell: (row) => row.reasons.map((reason) => <div key={reason}>{reason}</div>) },
]

function AudienceTable({ audience, csvUrl }: { audience: AudienceList; csvUrl: string }): JSX.Element {
  const [typed, setTyped] = useState('')
  const [wantedPage, setPage] = useState(1)
  const top = useRef<HTMLDivElement>(null)
  const all = useMemo(() => rowsOf(audience), [audience])
  const words = typed.toLowerCase().split(/\s+/)
  const rows = all.filter((row) => words.every((word) => row.searched.includes(word)))
  const page = Math.min(wantedPage, Math.ceil(rows.length / PAGE_SIZE) || 1)
  const search = (text: string): void => {
    setTyped(text)
    setPage(1)
  }
  return (
    <>
      <div class="card-body stack" ref={top}>
        <div class="row wrap">
          <ListSearch label={t('audience.filter')} value={typed} onValue={search} />
          <span class="grow" />
          <a class="btn" download href={csvUrl}>
            {t('audience.csv')}
          </a>
        </div>
        {audience.notes.length > 0 && <p class="help">{audience.notes.join(' ')}</p>}
      </div>
      <Table
        label={t('audience.title')}
        columns={columns()}
        rows={rows.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE)}
        keyOf={(row) => row.key}
      />
      <div class="card-body">
        {rows.length === 0 && <p role="status">{t('choice.nothing')}</p>}
        <CountedPager page={page} total={rows.length} onPage={setPage} top={top} />
      </div>
    </>
  )
}

/** The list is loaded again when `reloadKey` changes. */
type Props = { resource: SecuredResource; reloadKey: string }

function LoadedAudience({ resource, reloadKey }: Props): JSX.Element {
  const data = useData(reloadKey, (signal) => audienceOf(resource, signal))
  return (
    <div aria-busy={data.loading}>
      <Loaded data={data}>
        {(audience) => <AudienceTable audience={audience} csvUrl={url(`${audiencePath(resource)}?format=csv`)} />}
      </Loaded>
    </div>
  )
}

/** Everyone who can see a folder or dashboard. The list can be long, so it is loaded on request. */
export function AudienceCard(props: Props): JSX.Element {
  const [isOpen, setOpen] = useState(false)
  const toggle = (
    <Button small label={isOpen ? t('audience.hide') : t('audience.show')} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)} />
  )
  return (
    <Card title={t('audience.title')} aside={toggle} class="records">
      {isOpen ? <LoadedAudience key={props.resource.uid} {...props} /> : <p class="card-body help">{t('audience.about')}</p>}
    </Card>
  )
}
