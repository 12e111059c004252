import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { getPlaylist, savePlaylist, type Playlist, type PlaylistItem } from '../../api/collections'
import { ok, type Result } from '../../api/result'
import { search, tags } from '../../api/search'
import { navigate } from '../../app/router'
import { may } from '../../app/session'
import type { Option } from '../../ui/choiceprops'
import { TextField } from '../../ui/field'
import { countText } from '../../ui/format'
import { FormCard, useRecord } from '../../ui/formcard'
import { t } from '../../ui/i18n'
import { Loaded } from '../../ui/loaded'
import { Picker, SearchPicker } from '../../ui/picker'
import { validationFailure } from '../../ui/saving'
import { Table, type Column } from '../../ui/table'
import { useData } from '../../ui/usedata'
import { actionsColumn, NameField, RowAction } from '../admin/cells'
import { contentFinder } from '../admin/finders'
import type { ValueProps } from '../alerting/forms/fields'
import type { SubpageParams } from '../area'
import { NotPermitted } from '../notpermitted'

const EMPTY: Playlist = { uid: '', name: '', interval: '5m', version: undefined, items: [] }
/** The maximum number of uids that fit into one URL. */
const MAX_UIDS_PER_SEARCH = 100

export function PlaylistPage({ params: { uid } }: SubpageParams): JSX.Element {
  const stored = useData('playlist', (signal) => (uid ? getPlaylist(uid, signal) : Promise.resolve(ok(EMPTY))))
  if (!may('playlists:write')) return <NotPermitted>{t('error.forbiddenDo')}</NotPermitted>
  return <Loaded data={stored}>{(playlist) => <PlaylistForm stored={playlist} />}</Loaded>
}

/** `key` stays with an item when it is moved, which preserves the focus. */
type Item = PlaylistItem & { key: number; title?: string }

function PlaylistForm({ stored }: { stored: Playlist }): JSX.Element {
  const [draft, bind] = useRecord(stored)
  const [items, setItems] = useState<Item[]>(stored.items.map(({ type, value }, key) => ({ type, value, key })))
  const known = useData('tags', (signal) => tags(signal))
  const adding =
    (type: string) =>
    ({ value, text }: Option): void =>
      setItems([...items, { type, value, title: text, key: Math.max(0, ...items.map((one) => one.key)) + 1 }])
  const save = () =>
    items.length === 0
      ? validationFailure(t('collections.noItems'))
      : savePlaylist({ ...draft, items: items.map(({ type, value }) => ({ type, value })) })
  return (
    <FormCard title={stored.name || t('collections.newPlaylist')} value={[draft, items]} save={save} onSaved={() => navigate('playlists')}>
      <NameField {...bind('name')} />
      <TextField
        {...bind('interval')}
        label={t('collections.interval')}
        error={/^(\d+[smhdw])+$/.test(draft.interval) ? undefined : t('datasources.intervalExpected')}
      />
      {items.length > 0 && <Items value={items} onValue={setItems} />}
      <SearchPicker
        label={t('collections.addDashboard')}
        find={contentFinder('dash-db')}
        value={undefined}
        onValue={adding('dashboard_by_uid')}
      />
      <Picker
        label={t('collections.addTag')}
        options={(known.value ?? []).map(({ term, count }) => ({ value: term, text: term, hint: countText(count) }))}
        value={undefined}
        onValue={adding('dashboard_by_tag')}
      />
    </FormCard>
  )
}

async function titlesOf(items: Item[], signal: AbortSignal): Promise<Result<Map<string, string>>> {
  const uids = items.filter((one) => one.type === 'dashboard_by_uid').map((one) => one.value)
  const titles = new Map<string, string>()
  for (let first = 0; first < uids.length; first += MAX_UIDS_PER_SEARCH) {
    const response = await search({ dashboardUIDs: uids.slice(first, first + MAX_UIDS_PER_SEARCH) }, signal)
    if (!response.ok) return response
    for (const hit of response.value) titles.set(hit.uid, hit.title)
  }
  return ok(titles)
}

function Items({ value: items, onValue }: ValueProps<Item[]>): JSX.Element {
  const titles = useData('titles', (signal) => titlesOf(items, signal)).value
  const nameOf = ({ type, value, title }: Item): string => {
    if (type === 'dashboard_by_tag') return t('collections.tagged', value)
    if (type === 'dashboard_by_id') return t('collections.numbered', value)
    return title ?? titles?.get(value) ?? (titles ? t('collections.gone', value) : value)
  }
  const move = (item: Item, step: number): void => {
    const button = document.activeElement
    onValue(items.filter((one) => one !== item).toSpliced(Math.max(0, items.indexOf(item) + step), 0, item))
    requestAnimationFrame(() => button instanceof HTMLElement && document.activeElement === document.body && button.focus())
  }
  const columns: Column<Item>[] = [
    { id: 'name', title: t('nav.dashboards'), cell: nameOf },
    actionsColumn((item) => (
      <>
        <RowAction label={t('collections.up')} of={nameOf(item)} run={() => move(item, -1)} />
        <RowAction label={t('collections.down')} of={nameOf(item)} run={() => move(item, 1)} />
        <RowAction label={t('admin.remove')} of={nameOf(item)} run={() => onValue(items.filter((one) => one !== item))} />
      </>
    )),
  ]
  return (
    <div class="card records">
      <Table label={t('nav.dashboards')} columns={columns} rows={items} keyOf={(item) => String(item.key)} />
    </div>
  )
}
